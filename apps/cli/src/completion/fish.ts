import type { OptionWord, Vocabulary } from './vocabulary.js';

export function fishScript({ commands, globalOptions }: Vocabulary): string {
  const names = commands.map(({ name }) => name).join(' ');
  const isFirst = `not __fish_seen_subcommand_from ${names}`;
  const lines = [
    ...globalOptions.map((option) => optionLine(option)),
    ...commands.flatMap(({ name, description, options, values }) => {
      // In `members remove`, the word `remove` is not the command of that name.
      const others = commands.filter((other) => other.name !== name && other.values.includes(name));
      const isChosen = [name, ...others.map((other) => other.name)]
        .map((word) => `__fish_seen_subcommand_from ${word}`)
        .join('; and not ');
      return [
        `complete -c quorate -n '${isFirst}' -f -a ${name} -d ${quoted(description)}`,
        ...(values.length > 0
          ? [`complete -c quorate -n '${isChosen}' -f -a '${values.join(' ')}'`]
          : []),
        ...options.map((option) => optionLine(option, isChosen)),
      ];
    }),
  ];
  return `# Completion of quorate for fish. Save it as ~/.config/fish/completions/quorate.fish\n${lines.join('\n')}\n`;
}

function optionLine(
  { name, description, takesValue, values }: OptionWord,
  condition?: string,
): string {
  const parts = [
    'complete -c quorate',
    ...(condition === undefined ? [] : [`-n '${condition}'`]),
    `-l ${name.slice(2)}`,
    ...(takesValue ? ['-r'] : []),
    ...(values.length > 0 ? [`-f -a '${values.join(' ')}'`] : []),
    `-d ${quoted(description)}`,
  ];
  return parts.join(' ');
}

function quoted(text: string): string {
  return `'${text.replaceAll(/['\\]/g, String.raw`\$&`)}'`;
}
