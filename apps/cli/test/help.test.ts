import { expect, it } from 'vitest';
import { quorateAt } from './quorate.js';

const quorate = (line: string) => quorateAt('unused.invalid', line.split(' '));

it('--help puts every command into a group, and lists the most common commands first', async () => {
  const { output } = await quorate('--help');
  expect(output).not.toContain('\nCommands:');
  const commands = output.match(/(?<=^ {2})\w+/gm)!;
  expect(commands.slice(0, 5)).toEqual(['start', 'status', 'set', 'get', 'remove']);
});

it.each([
  ['join', 'members add'],
  ['--json join n4 host:9003 --learner', 'members add'],
  ['backup file', 'snapshot'],
  ['backup --help', 'snapshot'],
])('`quorate %s` points to `%s`, with the arguments of that command', async (line, command) => {
  const { code, errors } = await quorate(line);
  const [usage] = /quorate .*/.exec((await quorate(`${command} --help`)).output)!;
  expect(errors).toContain(usage.replace(' [options]', ''));
  expect(code).toBe(2);
});
