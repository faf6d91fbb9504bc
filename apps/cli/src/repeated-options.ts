import type { Command, Option } from 'commander';

/** An option whose value has one of these names takes a list with commas. */
const takesList = /<(list|urls|hosts|ids)>$/;

/**
 * The rule for an option that is given more than once: lists add up, and otherwise the last value counts, with a warning.
 * Call this when the program has all of its commands.
 */
export function handleRepeatedOptions(command: Command, warn: (text: string) => void): void {
  for (const option of command.options) {
    const values = new Set<string | undefined>();
    command.on(`option:${option.name()}`, (value?: string) => {
      values.add(value);
      if (values.size === 1) return;
      if (takesList.test(option.flags)) setList(command, option, [...values].join(','));
      else warn(`--${option.name()} is given more than once. Only its last value counts.`);
    });
  }
  for (const subcommand of command.commands) handleRepeatedOptions(subcommand, warn);
}

function setList(command: Command, option: Option, list: string): void {
  const value = option.parseArg?.<unknown>(list, undefined) ?? list;
  command.setOptionValueWithSource(option.attributeName(), value, 'cli');
}
