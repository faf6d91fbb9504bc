import type { Command } from 'commander';
import { CommandError, exitCodes } from '../errors.js';

/** A negative number is an argument. */
const optionPattern = /^-(?![\d.]+$)./;

/**
 * Refuses `quorate lock NAME COMMAND --option`. Commander would take the option from the command, and act on `--help`
 * before any hook, so this reads the arguments first.
 */
export function checkSeparator(
  program: Command,
  args: readonly string[],
  warn: (text: string) => void,
): void {
  const lockOptions = program.commands.find((each) => each.name() === 'lock')?.options ?? [];
  const withValue = [...program.options, ...lockOptions].filter(({ required }) => required);
  const words: string[] = [];
  let isValue = false;
  for (const arg of args) {
    const [subcommand, name, command] = words;
    const isInCommand = subcommand === 'lock' && command !== undefined;
    const advice = `Put -- before the command: quorate lock [options] ${name} -- ${command} …`;
    if (isValue) isValue = false;
    else if (arg === '--') {
      const warning = `quorate: warning: '${command}' does not get the argument --. ${advice}\n`;
      if (isInCommand) warn(warning);
      return;
    } else if (!optionPattern.test(arg)) words.push(arg);
    else if (isInCommand) {
      const message = `The option ${arg} could be meant for quorate or for '${command}'. Nothing was started. ${advice}`;
      throw new CommandError(exitCodes.usage, message);
    } else isValue = withValue.some(({ long, short }) => arg === long || arg === short);
  }
}
