import { type Command, Help } from 'commander';

/** In the order of `--help`: the most common commands come first. */
const groups = {
  'Getting started:': ['start', 'status', 'set', 'get', 'remove'],
  'Keys:': ['list', 'watch', 'increment', 'txn', 'export', 'import', 'usage', 'limit'],
  'Cluster:': ['members', 'dashboard', 'health', 'node', 'init', 'transfer'],
  'Locks, leases and queues:': ['lock', 'locks', 'unlock', 'leases', 'queues'],
  'Backup and recovery:': ['snapshot', 'verify', 'restore', 'recover', 'forget-cluster'],
  'Other:': ['completion', 'help'],
};

/** Commander suggests only commands with a similar spelling. */
const synonyms = {
  join: 'To join a node to the cluster, run: quorate members add <node> <address>',
  backup: 'To save a backup, run: quorate snapshot <file>',
};

/** Call this when the program has all of its commands. */
export function groupCommands(program: Command): void {
  const help = new Help();
  for (const command of help.visibleCommands(program)) {
    const group = Object.entries(groups).find(([, names]) => names.includes(command.name()));
    if (group) command.helpGroup(group[0]);
  }
  const order = Object.values(groups).flat();
  program.configureHelp({
    ...program.configureHelp(),
    // By default, Commander lists groups and commands in the order in which they were added.
    groupItems: (_all, visible, groupOf) => {
      const sorted = visible.toSorted((a, b) => order.indexOf(a.name()) - order.indexOf(b.name()));
      return help.groupItems(sorted, sorted, groupOf);
    },
  });
}

/** Makes the error for a commonly guessed command name the real command. */
export function addSynonymHints(program: Command): void {
  for (const [name, hint] of Object.entries(synonyms)) {
    program
      .command(`${name} [args...]`, { hidden: true })
      .description(hint)
      .helpOption(false)
      .allowUnknownOption()
      .action(() => program.error(`error: unknown command '${name}'\n${hint}`));
  }
}

/** The next step after one of Commander's errors: a whole line, or empty. */
export function usageHint(error: string, args: readonly string[]): string {
  if (/unknown option '--token['=]/.test(error)) {
    return 'Pass the token with --token-file or QUORATE_TOKEN. Other users can read arguments.\n';
  }
  const hasSecondUrl = /--(url|connect)[= ]\S+ (https?:|\S+:\d)/.test(args.join(' '));
  return hasSecondUrl ? 'Separate several URLs with commas, and without spaces.\n' : '';
}
