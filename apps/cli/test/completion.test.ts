import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { quorateAt } from './quorate.js';

async function outputOf(...args: string[]): Promise<string> {
  const { code, output } = await quorateAt('localhost:1', args);
  expect(code).toBe(0);
  return output;
}

it.each([
  ['quorate sta', 'status start'],
  ['quorate --json get --c', '--consistency'],
  ['quorate get a --consistency l', 'linearizable lease local'],
  ['quorate start --fresh --raft', '--raft-port'],
  ['quorate list --ur', '--url'],
  ['quorate completion ', 'bash zsh fish'],
  ['quorate snapshot ', ''],
  ['quorate snapshot --s', '--stale'],
  ['quorate set a --if', '--if-index --if-absent'],
  ['quorate leases ', 'grant renew revoke show'],
  ['quorate limit ', 'set list remove'],
  ['quorate lock a --w', '--wait'],
  ['quorate members ', 'add remove promote demote'],
  ['quorate members add n4 --l', '--learner'],
])('bash completes `%s` with: %s', async (line, expected) => {
  const script = `${await outputOf('completion', 'bash')}
    COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _quorate; echo "\${COMPREPLY[*]}"`;
  const words = execFileSync('bash', ['-c', script, 'bash', ...line.split(' ')], {
    encoding: 'utf8',
  });
  expect(words.trim()).toBe(expected);
});

it.each(['bash', 'zsh', 'fish'])(
  'the script for %s has all commands of the help',
  async (shell) => {
    const help = await outputOf('--help');
    const commands = [...help.matchAll(/^ {2}(\w+)/gm)].map(([, name]) => name);
    expect(commands.length).toBeGreaterThan(10);
    const script = await outputOf('completion', shell);
    expect(commands.filter((name) => !script.includes(` ${name}`))).toEqual([]);
  },
);
