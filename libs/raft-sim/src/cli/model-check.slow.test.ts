import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const program = fileURLToPath(new URL('../../dist/cli/model-check.js', import.meta.url));
const run = (...args: string[]) =>
  spawnSync(process.execPath, [program, ...args], { encoding: 'utf8' });

test('a violation prints numbered steps, and a command that prints the same steps again', () => {
  const found = run('crashes', '--planted', 'forgets-its-vote');
  expect(found.status).toBe(1);
  const [summary, ...trace] = found.stdout.trimEnd().split('\n');
  expect(summary).toMatch(/^crashes: VIOLATION after [\d,]+ states, depth 7, \d+ s$/);
  const command = trace.pop()!.replace('Replay: npm run model-check -- ', '');
  expect(trace).toContain('  1. n1 reaches its election timeout');
  expect(found.stdout).toContain('n1: candidate in term 2, votedFor n1,');
  expect(trace.at(-1)).toMatch(/^Violated: election safety/);

  const again = run(...command.split(' '));
  expect(again).toMatchObject({ status: 1, stdout: `${trace.join('\n')}\n` });
});

test('the summary of a complete search says what its bound allows', () => {
  const { status, stdout } = run('two-reads');
  expect(stdout).toContain('Allows only nodes: 3, terms: 1, reads: 2, writes: 1. Start: n1 leads');
  expect(status).toBe(0);
});

test.each([
  [['electons'], "There is no bound 'electons'. Choose from: elections,"],
  [['--planted', 'syncs-once-more'], "There is no bug of the core 'syncs-once-more'"],
  [['--replay', 'n1.timeout'], '--replay needs exactly one bound'],
  [['elections', '--replay', 'n1.timeout,n1.write'], "The step 'n1.write' cannot happen next"],
  [['--lon'], "Unknown option '--lon'"],
])('the options %j are rejected with the reason', (args, reason) => {
  const { status, stderr } = run(...args);
  expect(stderr).toContain(reason);
  expect(status).toBe(2);
});
