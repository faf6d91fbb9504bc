import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { shellWord } from '@quorate/contract';
import type { Member } from '@quorate/contract';
import { meantPath } from '@quorate/system';
import { Option, type Command } from 'commander';
import type { WithClient } from '../client-commands.js';
import { showChange, type Printer } from '../context.js';
import { CommandError, exitCodes, messageOf } from '../errors.js';
import type { FolderChanges } from './cluster-folder.js';
import { findNode, newPlan, peerAddressOf, type Plan, planFile, refuse } from './plan.js';
import { stepsAfterChange, stepsAfterCreation } from './next-steps.js';
import type { PlanUpdate } from './node-folder.js';

interface InitOptions extends FolderChanges {
  readonly members?: string;
  readonly names?: string;
  readonly dir: string;
}

const example = 'n1=host1,n2=host2,n3=host3';

export function addInitCommand(
  program: Command,
  printer: () => Printer,
  withClient: WithClient,
): void {
  const command = program
    .command('init')
    .description('generate certificates, tokens and configuration files for a cluster')
    .option(
      '--members <list>',
      `the nodes of a new cluster: ${example}; host:port sets a peer port`,
    )
    .option('--names <hosts>', 'additional host names for a new cluster, such as a load balancer')
    .option('--ipv6', 'listen on IPv6 as well as IPv4, for host names with IPv6 addresses');
  for (const option of [
    new Option('--add <list>', 'generate files for additional nodes'),
    new Option(
      '--retire <ids>',
      "delete these nodes' files and their RAFT_INITIAL_MEMBERS entries",
    ),
    new Option('--move <list>', 'change the host or peer port of nodes: n2=host'),
    new Option(
      '--cluster-is-gone',
      'with --retire or --move: the old cluster will never run again',
    ),
    new Option('--add-names <hosts>', 'add host names that clients use'),
    new Option('--remove-names <hosts>', 'remove host names that clients use'),
    new Option('--renew', 'issue new certificates'),
    new Option(
      '--replace-tokens <list>',
      'rotate tokens: add a new token for each name, or for "all"',
    ),
    new Option('--withdraw-tokens', 'remove the replaced tokens').conflicts('replaceTokens'),
    new Option(
      '--replace-authority <step>',
      'run one step of rotating the certificate authority (CA)',
    ).choices(['1', '2', '3']),
    new Option('--update', 'repair a directory that was moved, or written by an earlier version'),
  ]) {
    command.addOption(option.conflicts(['members', 'names']));
  }
  command
    .option('--dir <folder>', 'directory for the generated files', 'quorate-cluster')
    .addHelpText('after', initHelp)
    .action((options: InitOptions) => init(printer(), options, withClient));
}

const initHelp = `
If the command is interrupted, run it again. --ipv6 also changes an existing directory, and applies
to nodes that you add later.

Before init replaces or deletes certificates of your own CA, or a private key that it does not
recognize, it copies them to .old-certificates, with mode 600. The target of a symbolic link stays
unchanged. --renew needs the ca.pem that init wrote. Without that file, return to a CA from init
with the three steps of --replace-authority.`;

async function init(printer: Printer, options: InitOptions, withClient: WithClient): Promise<void> {
  // The other commands start faster without the certificate library.
  const { changeFolder, createFolder } = await import('./cluster-folder.js');
  const { members, names, dir: typedDir, ...changes } = options;
  const dir = resolve(meantPath(typedDir));

  if (members !== undefined) {
    const { nodes } = (await createFolder(dir, newPlan(members, names ?? '', changes.ipv6))).after;
    return showChange(printer, { dir, nodes }, stepsAfterCreation(dir, nodes).join('\n'));
  }
  if (names !== undefined) refuse('--names needs --members. Use --add-names for a present cluster');
  if (!existsSync(dir) && existsSync(join(dirname(dir), planFile))) {
    refuse(`There is no folder ${dir}. Use --dir ${shellWord(dirname(dir))}, which has a cluster`);
  }
  if (Object.keys(changes).length === 0) {
    const message = existsSync(join(dir, planFile))
      ? `${dir} has a cluster. Name a change, such as --add or --update. quorate init --help lists them.`
      : `Name the nodes: quorate init --members ${example}`;
    throw new CommandError(exitCodes.usage, message);
  }

  const askMembers = withClient(async ({ client }) => (await client.members()).members);
  const outcome = await changeFolder(dir, changes, async (change) => {
    if (!changes.clusterIsGone) await checkKeepsMember(change, askMembers);
  });
  const { before, after, files, warnings } = outcome;
  for (const text of warnings) printer.printError(`quorate: warning: ${text}\n`);
  const added = after.nodes.filter(({ id }) => findNode(before, id) === undefined);
  const nodes = changes.add === undefined ? after.nodes : added;
  const result = { dir, nodes, files: Object.fromEntries(files) };
  return showChange(printer, result, stepsAfterChange(dir, outcome, changes).join('\n'));
}

/**
 * Empty nodes that list only each other found a cluster, beside the retired nodes that still run. So the list must keep a
 * node that has the data. Only the cluster knows whether an added or moved node has the data.
 * @param members asks the running cluster
 */
export async function checkKeepsMember(
  { before, after }: PlanUpdate,
  members: () => Promise<readonly Member[]>,
): Promise<void> {
  if (after.retired.length === 0 || after.nodes.some(({ initial }) => initial)) return;
  if (before.nodes.every((node) => lists(after, node.id, peerAddressOf(node)))) return;
  const ids = after.nodes.map(({ id }) => id).join(', ');
  const danger = `Only added or moved nodes would remain (${ids}). Unless one of them is a voter, they could bootstrap a second cluster`;
  const present = await members().catch((cause: unknown) => {
    throw new Error(
      `${danger}, and the cluster cannot be queried, so no file was written: ${messageOf(cause)} If the cluster runs, load client.sh. If it is permanently lost and you restore a backup, add --cluster-is-gone.`,
      { cause },
    );
  });
  const keepsVoter = present.some(
    ({ id, address, role }) => role === 'voter' && lists(after, id, address),
  );
  const keepsAll = present.every(
    ({ id, address }) => lists(before, id, address) && findNode(after, id) !== undefined,
  );
  if (keepsVoter || (present.length > 0 && keepsAll)) return;
  throw new Error(
    `${danger}. Nothing was changed. First start a remaining node at its new address, and make it a voter. Then retire or move the others. If this cluster will never run again, stop its nodes and add --cluster-is-gone.`,
  );
}

function lists({ nodes }: Plan, id: string, address: string): boolean {
  return nodes.some((node) => node.id === id && peerAddressOf(node) === address);
}
