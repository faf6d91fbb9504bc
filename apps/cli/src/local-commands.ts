import { describedOptions } from '@quorate/supervisor/option-list';
import type { Command } from 'commander';

/** The programs that run a node, and a local cluster with its dashboard. */
export type LocalProgram = 'node' | 'supervisor';

type Run = (program: LocalProgram, args: readonly string[]) => Promise<void>;

/**
 * Adds the commands that run another program of Quorate on this machine.
 * @param startsByDefault whether a command line without a command is one of `start`
 */
export function addLocalCommands(program: Command, startsByDefault: boolean, run: Run): void {
  const tokenFile = () => {
    const file = program.getOptionValue('tokenFile') as string | undefined;
    return file === undefined ? [] : [`--token-file=${file}`];
  };
  const start = program
    .command('start', { isDefault: startsByDefault })
    .description('start a local cluster with its dashboard');
  for (const { name, flags, text } of describedOptions) {
    // All commands have these two options already.
    if (name !== 'help' && name !== 'token-file') start.option(flags, text);
  }
  start.action(() => run('supervisor', [...tokenFile(), ...optionsOf(start)]));

  const dashboard = program
    .command('dashboard')
    .description('serve the dashboard for an existing cluster')
    .option('--connect <url>', 'node URLs; one is enough (default: those of --url)')
    .option('--host <address>', 'address to listen on, for a container (default: 127.0.0.1)')
    .option('--port <number>', 'port to listen on (default: 8080)');
  dashboard.action(({ connect }: { connect?: string }) => {
    const { url, lastUrls = url } = program.opts<{ url: string[]; lastUrls?: string[] }>();
    const address = connect === undefined ? [`--connect=${lastUrls.join()}`] : [];
    return run('supervisor', [...address, ...tokenFile(), ...optionsOf(dashboard)]);
  });

  program
    .command('node')
    .description(
      'run one node, configured by --config FILE or environment variables; --help lists them',
    )
    .helpOption(false)
    .allowUnknownOption()
    .argument('[args...]')
    .action((args: string[]) => run('node', args));

  const offline = (usage: string, description: string) => {
    const command = program
      .command(usage)
      .description(description)
      .option('--config <file>', "the node's configuration file")
      .addHelpText('after', offlineHelp);
    return command.action(() => {
      const json = program.getOptionValue('json') === true ? ['--json'] : [];
      const operands = command.args.length > 0 ? ['--', ...command.args] : [];
      return run('node', [command.name(), ...json, ...optionsOf(command), ...operands]);
    });
  };
  const address = ['--address <host:port>', 'peer address of the node in the new cluster'] as const;
  offline('restore <file>', 'create the first node of a new cluster from a backup')
    .option(...address)
    .addHelpText('after', restoreHelp);
  offline('recover', 'create a new single-node cluster after permanent quorum loss')
    .option('--reason <text>', "why the quorum was lost; without it, only print the node's state")
    .option(...address)
    .addHelpText('after', recoverHelp);
  offline(
    'forget-cluster <id>',
    'resume serving after a split brain, once the other cluster is gone or has stopped',
  );
}

const offlineHelp = `
This modifies a stopped node's volume. Select it with --config, or RAFT_NODE_ID and RAFT_VOLUME_DIR, as for \`quorate node\`.
For an application's node, run the command in the application's directory, with its variables.`;

const restoreHelp = `
The file is a backup, or a .snapshot file from a volume's snapshots directory; - is standard input.
The command reads it into memory. If root runs the command, the new files belong to the owner of the
volume's directory. Without RAFT_INITIAL_MEMBERS or --address, the node keeps its old address.

To restore the local cluster, run \`quorate start\` once if it has never run in this directory. Stop
it, and move .quorate/volumes away. Restore with RAFT_VOLUME_DIR=.quorate/volumes/n1, and start the
cluster again.`;

const recoverHelp = `
Before you stop any node, run \`quorate health --url URL\` for each member that is running. If one is
healthy, the cluster still has its majority: do not recover.`;

/** The options that the user has given, for another program. */
function optionsOf(command: Command): string[] {
  return command.options.flatMap((option) => {
    const value = command.getOptionValue(option.attributeName()) as string | true | undefined;
    if (value === undefined) return [];
    return value === true ? [`--${option.name()}`] : [`--${option.name()}=${value}`];
  });
}
