import { join, resolve } from 'node:path';
import { meantPath } from '@quorate/http';
import { type Command, Option } from 'commander';
import { type Printer, showChange } from '../context.js';
import { CommandError, exitCodes } from '../errors.js';
import { addressOf, newPlan, type PlannedNode } from './plan.js';
import { shellWord } from './settings.js';

interface InitOptions {
  readonly members?: string;
  readonly names?: string;
  readonly add?: string;
  readonly renew?: true;
  readonly dir: string;
}

const example = 'n1=host1,n2=host2,n3=host3';

export function addInitCommand(program: Command, printer: () => Printer): void {
  program
    .command('init')
    .description('write certificates, tokens and settings for the nodes of a cluster')
    .option(
      '--members <list>',
      `the nodes of a new cluster: ${example}; host:port sets a peer port`,
    )
    .option('--names <hosts>', 'further host names that clients use, such as a load balancer')
    .addOption(
      new Option('--add <list>', 'write the files of more nodes').conflicts(['members', 'names']),
    )
    .addOption(
      new Option('--renew', 'issue new certificates').conflicts(['members', 'names', 'add']),
    )
    .option('--dir <folder>', 'where the files are', 'quorate-cluster')
    .action((options: InitOptions) => init(printer(), options));
}

async function init(printer: Printer, options: InitOptions): Promise<void> {
  // The other commands start faster without the certificate library.
  const { addNodes, createFolder, renewCertificates } = await import('./cluster-folder.js');
  const dir = resolve(meantPath(options.dir));
  const report = (nodes: PlannedNode[], lines: string[]) =>
    showChange(printer, { dir, nodes }, lines.join('\n'));

  if (options.members !== undefined) {
    const nodes = await createFolder(dir, newPlan(options.members, options.names ?? ''));
    return report(nodes, [
      `Wrote ${dir}. Keep it secret: it has the tokens and the key of the authority.`,
      ...startSteps(nodes),
      'When all nodes run:',
      `  . ${shellWord(join(dir, 'client.sh'))}`,
      '  quorate status',
    ]);
  }
  if (options.add !== undefined) {
    const nodes = await addNodes(dir, options.add);
    return report(nodes, [
      `Added to ${dir}.`,
      ...startSteps(nodes),
      'Then:',
      ...nodes.map(
        ({ id, host, raftPort }) =>
          `  quorate members add ${id} ${shellWord(addressOf(host, raftPort))}`,
      ),
    ]);
  }
  if (options.renew) {
    const nodes = await renewCertificates(dir);
    return report(nodes, [
      `Renewed the certificates in ${dir}. Copy them to the nodes, which need no restart:`,
      ...nodes.map(({ id, host }) => `  ${id}/${id}.pem and ${id}/${id}.key to ${host}`),
    ]);
  }
  throw new CommandError(exitCodes.usage, `Name the nodes: quorate init --members ${example}`);
}

function startSteps(nodes: readonly PlannedNode[]): string[] {
  return [
    "Copy each node's folder to its machine, and start it:",
    ...nodes.map(({ id, host }) => `  quorate node --config ${id}/node.env    # on ${host}`),
  ];
}
