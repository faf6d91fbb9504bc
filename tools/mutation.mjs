#!/usr/bin/env node
// `npm run test:mutation`: runs Stryker over the Raft core, or over a seeded sample of its lines.
import '../apps/cli/bin/check-node.js';
import { fork } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { ended, run } from './lib/child.mjs';
import { install } from './lib/install.mjs';
import { refuseWindows } from './lib/windows.mjs';
import { root, runTool, ToolError } from './lib/workspace.mjs';

const packages = ['@stryker-mutator/core@10.3.0', '@stryker-mutator/vitest-runner@10.3.0'];
const folder = join(root, '.stryker');
const library = join(root, 'libs', 'raft');
const usage =
  'Usage: npm run test:mutation -- [--lines COUNT] [--seed SEED] [--concurrency COUNT] [FILE...]\n' +
  'FILE is a source file in libs/raft/src/core, such as election.ts.';

await runTool(async () => {
  refuseWindows();
  const { files, lines, seed, concurrency } = readArguments();
  await install();
  await installStryker();
  const config = {
    mutate: lines === undefined ? files : sampleLines(files, lines, seed),
    testRunner: 'vitest',
    vitest: { configFile: 'vitest.mutation.config.ts', related: false },
    concurrency,
    // A timeout counts as detected, so a busy machine must not cause one.
    timeoutMS: 15_000,
    disableTypeChecks: false,
    tempDirName: join(folder, 'tmp'),
    reporters: ['progress', 'clear-text', 'html'],
    clearTextReporter: { logTests: false, reportTests: false },
    htmlReporter: { fileName: join(folder, 'report.html') },
  };
  const configFile = join(folder, 'config.json');
  writeFileSync(configFile, JSON.stringify(config));
  const stryker = join(folder, 'node_modules', '@stryker-mutator', 'core', 'bin', 'stryker.js');
  const { code } = await ended(fork(stryker, ['run', configFile], { cwd: library }));
  return code;
});

function readArguments() {
  const sources = readdirSync(join(library, 'src', 'core')).filter((name) =>
    /(?<!\.test)\.ts$/.test(name),
  );
  try {
    const text = { type: 'string' };
    const options = { lines: text, seed: { ...text, default: '1' }, concurrency: text };
    const { values, positionals } = parseArgs({ options, allowPositionals: true });
    const unknown = positionals.find((name) => !sources.includes(name));
    if (unknown !== undefined) throw new Error(`Unknown file '${unknown}'.`);
    const count = (name) => {
      if (values[name] === undefined) return undefined;
      if (!/^[1-9]\d*$/.test(values[name])) throw new Error(`--${name} needs a positive integer.`);
      return Number(values[name]);
    };
    const files = (positionals.length > 0 ? positionals : sources).map(
      (name) => `src/core/${name}`,
    );
    return { files, lines: count('lines'), seed: values.seed, concurrency: count('concurrency') };
  } catch (error) {
    throw new ToolError(`${error.message}\n${usage}`, 2);
  }
}

/** Installed on demand, so that `npm start` does not download it. Its peer, Vitest, comes from the workspace. */
async function installStryker() {
  const flags = [
    '--save-exact',
    '--legacy-peer-deps',
    '--ignore-scripts',
    '--prefer-offline',
    '--no-audit',
    '--no-fund',
  ];
  if ((await run('npm', ['install', '--prefix', folder, ...flags, ...packages])) !== 0) {
    throw new ToolError('Stryker could not be installed. See the output of npm above.');
  }
}

/** Stryker's mutation ranges for `count` random lines. Mutants that span several lines are in no sample. */
function sampleLines(files, count, seed) {
  return files
    .flatMap((file) =>
      readFileSync(join(library, file), 'utf8')
        .split('\n')
        .map((_, index) => `${file}:${index + 1}-${index + 1}`),
    )
    .map((range) => ({ range, rank: createHash('sha256').update(`${seed} ${range}`).digest() }))
    .sort((a, b) => a.rank.compare(b.rank))
    .slice(0, count)
    .map(({ range }) => range);
}
