import type { Command, Option } from 'commander';

/** A word that a shell can complete. */
export interface Word {
  readonly name: string;
  readonly description: string;
}

export interface OptionWord extends Word {
  readonly takesValue: boolean;
  /** The possible values; empty if there are too many to list, or none. */
  readonly values: readonly string[];
}

export interface CommandWord extends Word {
  readonly options: readonly OptionWord[];
  /** The possible arguments; empty if there are too many to list, or none. */
  readonly values: readonly string[];
}

/** All words of a command line. */
export interface Vocabulary {
  readonly commands: readonly CommandWord[];
  /** The options that can be given before a command, and after it. */
  readonly globalOptions: readonly OptionWord[];
}

export function vocabularyOf(program: Command): Vocabulary {
  const help = program.createHelp();
  const all = help.visibleCommands(program);
  const names = all.map((command) => command.name());
  const globalOptions = help.visibleOptions(program).map(optionWord);
  const isGlobal = (option: OptionWord) => globalOptions.some(({ name }) => name === option.name);
  const commands = all.map((command) => ({
    name: command.name(),
    description: command.description(),
    options: [command, ...command.commands]
      .flatMap((each) => help.visibleOptions(each))
      .map(optionWord)
      .filter((option) => !isGlobal(option)),
    values: command.name() === 'help' ? names : argumentsOf(command),
  }));
  return { commands, globalOptions };
}

/** Subcommands are completed like arguments. */
function argumentsOf({ commands, registeredArguments }: Command): string[] {
  return [
    ...commands.map((command) => command.name()),
    ...registeredArguments.flatMap(({ argChoices }) => argChoices ?? []),
  ];
}

function optionWord(option: Option): OptionWord {
  return {
    name: `--${option.name()}`,
    description: option.description,
    takesValue: option.required,
    values: option.argChoices ?? [],
  };
}
