import { join } from 'node:path';
import { run } from './child.mjs';
import { CommandOutput } from './command-output.mjs';
import { root, say } from './workspace.mjs';

/**
 * @typedef Check
 * @property {string} name
 * @property {string} command shell command that runs this check from the root folder
 * @property {string} [options] further arguments; not shown when the command is printed
 * @property {boolean} [needsBrowser]
 */

/**
 * Runs the stages one after another until one fails; the checks of a stage run in parallel. Prints a summary at
 * the end: the failures with the commands that repeat only them, and the number of tests.
 * @param {Check[][]} stages
 * @param progress prints the remaining time. With it, all output is printed immediately.
 * @param withoutBrowser the remedy if there is no browser. The checks that need one then fail last.
 * @returns the exit code
 */
export async function runStages(
  stages,
  { env, leftovers, progress = null, withoutBrowser = null },
) {
  const results = [];
  const canRun = ({ needsBrowser }) => !needsBrowser || withoutBrowser === null;
  const waiting = stages.map((stage) => stage.filter(canRun));
  while (waiting.length > 0 && results.every(({ failed }) => failed === 0)) {
    const stage = waiting.shift();
    results.push(...(await Promise.all(stage.map((check) => runCheck(check, env, progress)))));
  }
  results.push(await findLeftovers(leftovers));
  for (const { name, command } of stages.flat().filter((check) => !canRun(check))) {
    results.push({ passed: 0, failed: 1, failures: [[`${name}: ${withoutBrowser}`, command]] });
  }
  return summarize(results, waiting.flat());
}

async function runCheck({ name, command, options = '' }, env, progress) {
  const started = performance.now();
  const show = (line) => say(`  ${line}`);
  const output = new CommandOutput(progress ? () => {} : show);
  const onLine = (line) => {
    if (progress) show(line);
    output.read(line);
  };
  progress?.begin(name);
  const exitCode = await run('sh', ['-c', `exec ${withoutNpx(command)} ${options}`], {
    env: { ...env, PATH: `${join(root, 'node_modules', '.bin')}:${process.env.PATH}` },
    onLine,
  });
  progress?.end(name);
  const result = output.finish(name, command, exitCode);
  const seconds = ((performance.now() - started) / 1000).toFixed(0);
  say(`${result.failed === 0 ? '✓' : '✗'} ${name} (${seconds} s)`);
  return result;
}

/** `npx` is for the person who repeats the command. It takes a second before it starts anything. */
const withoutNpx = (command) => command.replace(/^npx /, '');

/** Counts each process and file that the tests have left behind as a failed test. */
async function findLeftovers(leftovers) {
  const left = await leftovers.find();
  const failures = new Map(left.map((line) => [`left behind by a test: ${line}`, 'npm test']));
  return { passed: left.length === 0 ? 1 : 0, failed: left.length, failures };
}

function summarize(results, notRun) {
  const sum = (what) => results.reduce((total, result) => total + result[what], 0);
  const failures = results.flatMap((result) => [...result.failures]);
  if (failures.length > 0) say('\nFailures, each with the command that repeats only it:');
  for (const [what, command] of failures) say(`  ${what}\n      ${command}`);
  if (notRun.length > 0) say(`\nNot run: ${notRun.map(({ name }) => name).join(', ')}.`);
  say(`\n${sum('passed')} passed, ${sum('failed')} failed`);
  return sum('failed') === 0 ? 0 : 1;
}
