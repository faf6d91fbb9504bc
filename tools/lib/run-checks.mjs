import { mkdirSync, rmSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { findBrowser } from './browser.mjs';
import { run } from './child.mjs';
import { exclusively } from './exclusively.mjs';
import { install } from './install.mjs';
import { LeftoverWatch } from './leftovers.mjs';
import { testsIn } from './reports.mjs';
import { root, say, ToolError } from './workspace.mjs';

/**
 * @typedef Check
 * @property {string} name
 * @property {string} command shell command that runs this check from the root folder
 * @property {string} [reports] the folder into which it writes JUnit reports. Without one, it counts as one test.
 * @property {(test) => string} [repeat] the command that repeats only a test of these reports
 * @property {boolean} [needsBrowser]
 */

/**
 * Installs missing dependencies, and runs the stages one after another until one fails. The checks of a stage run in
 * parallel. Removes processes and files that they leave behind. Returns the exit code.
 * @param {Check[][]} stages
 */
export async function runChecks(stages) {
  await exclusively(install);
  const { chromium, remedy } = await browserOrRemedy();
  const canRun = ({ needsBrowser }) => !needsBrowser || chromium !== '';
  const waiting = stages.map((stage) => stage.filter(canRun));
  const results = [];
  const leftovers = new LeftoverWatch();
  try {
    const env = { ...environment(), ...leftovers.env, CHROMIUM: chromium };
    while (waiting.length > 0 && results.every(({ failure }) => failure === undefined)) {
      const stage = waiting.shift();
      results.push(...(await Promise.all(stage.map((check) => runCheck(check, env)))).flat());
    }
    const left = (await leftovers.find()).join('\n') || undefined;
    results.push({ name: 'The tests leave no process or file behind', failure: left });
  } finally {
    leftovers.clear();
  }
  for (const check of stages.flat()) {
    if (!canRun(check)) results.push({ name: check.name, failure: remedy });
  }
  return summarize(results, waiting.flat());
}

/** Returns the tests of a check, and one more failure if its reports do not explain how it has ended. */
async function runCheck({ name, command, reports, repeat }, env) {
  const started = performance.now();
  const folder = reports && join(root, reports);
  if (folder) {
    // Nx restores the reports of a cached result, so none of an earlier run is needed.
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
  }
  say(`Started: ${name}`);
  // `npx` is for the person who repeats the command. It takes a second before it starts anything.
  const code = await run('sh', ['-c', `exec ${command.replace(/^npx /, '')}`], { env });
  say(`${code === 0 ? '✓' : '✗'} ${name} (${Math.round((performance.now() - started) / 1000)} s)`);

  const tests = folder ? testsIn(folder) : [];
  const results = tests.map((test) => ({ ...test, command: repeat?.(test) ?? command }));
  if (code !== 0 && tests.every(({ failure }) => failure === undefined)) {
    results.push({
      name,
      command,
      failure: `The exit code is ${code}. The cause is in the output above.`,
    });
  } else if (tests.length === 0) {
    results.push({ name, command, failure: folder && `${reports} has no report of a test.` });
  }
  return results;
}

function summarize(results, notRun) {
  const failed = results.filter(({ failure }) => failure !== undefined);
  for (const { name, failure, command } of failed) {
    say(`\n✗ ${name}`);
    for (const line of failure.split('\n').slice(0, 12)) say(`    ${line}`);
    if (command) say(`  To repeat it: ${command}`);
  }
  if (notRun.length > 0) say(`\nNot run: ${notRun.map(({ name }) => name).join(', ')}.`);
  say(`\n${results.length - failed.length} passed, ${failed.length} failed`);
  return failed.length === 0 ? 0 : 1;
}

async function browserOrRemedy() {
  try {
    const chromium = await findBrowser();
    say(`Browser for the tests: ${chromium}`);
    return { chromium };
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    say('There is no browser. All other tests run.');
    return { chromium: '', remedy: error.message };
  }
}

function environment() {
  return {
    PATH: [join(root, 'node_modules', '.bin'), process.env.PATH].join(delimiter),
    // Every process of Node.js reads these certificates when it starts, which can take longer than everything else.
    // The tests start hundreds of processes, and only `npm install` needs the certificates.
    NODE_EXTRA_CA_CERTS: '',
    QUORATE_NPM_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS ?? '',
    NX_DAEMON: 'false',
    // Several runners share the terminal, so none may redraw it.
    NX_TUI: 'false',
    PLAYWRIGHT_FORCE_TTY: '0',
  };
}
