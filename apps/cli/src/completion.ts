// Not from a library: @bomb.sh/tab never completes file names, and @pnpm/tabtab neither knows commander nor works in a bundle.
import { Argument, type Command, type Option } from 'commander';

/** A word that a shell can complete. */
interface Word {
  readonly name: string;
  readonly description: string;
}

interface OptionWord extends Word {
  readonly takesValue: boolean;
  /** The possible values; empty if there are too many to list, or none. */
  readonly values: readonly string[];
}

interface CommandWord extends Word {
  readonly options: readonly OptionWord[];
  /** The possible arguments; empty if there are too many to list, or none. */
  readonly values: readonly string[];
}

/** All words of a command line. */
interface Vocabulary {
  readonly commands: readonly CommandWord[];
  /** The options that can be given before a command, and after it. */
  readonly globalOptions: readonly OptionWord[];
}

const scripts = { bash: bashScript, zsh: zshScript, fish: fishScript };

/** Adds `quorate completion SHELL`, which prints a script for that shell. */
export function addCompletionCommand(
  program: Command,
  print: (script: string) => Promise<void>,
): void {
  program
    .command('completion')
    .description('print a shell completion script')
    .addArgument(new Argument('<shell>').choices(Object.keys(scripts)))
    .addHelpText(
      'after',
      `
bash: add this line to ~/.bashrc:  source <(quorate completion bash)
zsh:  add this line to ~/.zshrc, after compinit:  source <(quorate completion zsh)
fish: quorate completion fish > ~/.config/fish/completions/quorate.fish`,
    )
    .action((shell: keyof typeof scripts) => print(scripts[shell](vocabularyOf(program))));
}

function vocabularyOf(program: Command): Vocabulary {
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

/** The script completes file names where it knows no words. */
function bashScript({ commands, globalOptions }: Vocabulary): string {
  const options = [...globalOptions, ...commands.flatMap((command) => command.options)];
  const withValue = options.filter(({ takesValue }) => takesValue);
  const cases = commands.map(
    ({ name, options: own, values }) =>
      `    ${name}) options='${namesOf(own)}' arguments='${values.join(' ')}' ;;`,
  );
  return `# Completion of quorate for bash. Load it with: source <(quorate completion bash)
_quorate() {
  local current="\${COMP_WORDS[COMP_CWORD]}" command='' options='' arguments='' word
  for word in "\${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    case "$word" in
      ${namesOf(commands, '|')}) command="$word"; break ;;
    esac
  done
  case "$command" in
${cases.join('\n')}
    *) arguments='${namesOf(commands)}' ;;
  esac
  case "\${COMP_WORDS[COMP_CWORD-1]}" in
${bashValueCases(withValue).join('\n')}
    *) if [[ "$current" == -* ]]; then arguments="$options ${namesOf(globalOptions)}"; fi ;;
  esac
  COMPREPLY=($(compgen -W "$arguments" -- "$current"))
}
complete -o default -F _quorate quorate
`;
}

/** What can follow the name of an option. */
function bashValueCases(options: readonly OptionWord[]): string[] {
  const listed = options.filter(({ values }) => values.length > 0);
  const others = options.filter(({ values }) => values.length === 0);
  return [
    ...listed.map(({ name, values }) => `    ${name}) arguments='${values.join(' ')}' ;;`),
    `    ${namesOf(others, '|')}) arguments='' ;;`,
  ];
}

function namesOf(words: readonly Word[], separator = ' '): string {
  return [...new Set(words.map(({ name }) => name))].join(separator);
}

/** Completes file names where it knows no words. */
function zshScript({ commands, globalOptions }: Vocabulary): string {
  const global = globalOptions.map(zshSpec);
  const cases = commands.map(({ name, options, values }) => {
    const [argument] = values.length > 0 ? [`:argument:(${values.join(' ')})`] : [':file:_files'];
    const specs = [...options.map(zshSpec), ...global, `*${argument}`];
    return `    ${name}) _arguments ${specs.map(zshQuoted).join(' ')} ;;`;
  });
  return `#compdef quorate
# Completion of quorate for zsh. Load it after compinit with: source <(quorate completion zsh)
_quorate() {
  local context state state_descr line
  local -a commands
  typeset -A opt_args
  _arguments -C ${[...global, '1:command:->command', '*::argument:->argument'].map(zshQuoted).join(' ')}
  case $state in
    command)
      commands=(${commands.map((command) => zshQuoted(zshCommand(command))).join(' ')})
      _describe command commands ;;
    argument) case $line[1] in
${cases.join('\n')}
    esac ;;
  esac
}
compdef _quorate quorate
`;
}

/** The option as `_arguments` expects it. */
function zshSpec({ name, description, takesValue, values }: OptionWord): string {
  const text = description.replaceAll(/[[\]\\:]/g, String.raw`\$&`);
  const value = values.length > 0 ? `:value:(${values.join(' ')})` : ':value:_files';
  return `${name}[${text}]${takesValue ? value : ''}`;
}

function zshCommand({ name, description }: Word): string {
  return `${name}:${description}`;
}

function zshQuoted(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

function fishScript({ commands, globalOptions }: Vocabulary): string {
  const names = commands.map(({ name }) => name).join(' ');
  const isFirst = `not __fish_seen_subcommand_from ${names}`;
  const lines = [
    ...globalOptions.map((option) => fishOption(option)),
    ...commands.flatMap(({ name, description, options, values }) => {
      // In `members remove`, the word `remove` is not the command of that name.
      const others = commands.filter((other) => other.name !== name && other.values.includes(name));
      const isChosen = [name, ...others.map((other) => other.name)]
        .map((word) => `__fish_seen_subcommand_from ${word}`)
        .join('; and not ');
      return [
        `complete -c quorate -n '${isFirst}' -f -a ${name} -d ${fishQuoted(description)}`,
        ...(values.length > 0
          ? [`complete -c quorate -n '${isChosen}' -f -a '${values.join(' ')}'`]
          : []),
        ...options.map((option) => fishOption(option, isChosen)),
      ];
    }),
  ];
  return `# Completion of quorate for fish. Save it as ~/.config/fish/completions/quorate.fish\n${lines.join('\n')}\n`;
}

function fishOption(
  { name, description, takesValue, values }: OptionWord,
  condition?: string,
): string {
  const parts = [
    'complete -c quorate',
    ...(condition === undefined ? [] : [`-n '${condition}'`]),
    `-l ${name.slice(2)}`,
    ...(takesValue ? ['-r'] : []),
    ...(values.length > 0 ? [`-f -a '${values.join(' ')}'`] : []),
    `-d ${fishQuoted(description)}`,
  ];
  return parts.join(' ');
}

function fishQuoted(text: string): string {
  return `'${text.replaceAll(/['\\]/g, String.raw`\$&`)}'`;
}
