import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readTextFile } from '@quorate/http';
import { z } from 'zod';
import { CommandError, exitCodes, messageOf } from '../errors.js';
import { createAuthority, type Identity, issue } from './authority.js';
import { hostsOf, Plan, type PlannedNode, withNodes } from './plan.js';
import { clientSettings, nodeSettings } from './settings.js';

interface Cluster {
  readonly plan: Plan;
  readonly authority: Identity;
  /** The text of the tokens file. */
  readonly tokens: string;
}

type File = readonly [path: string, text: string];

const tokenNames = { operator: 'admin', writer: 'app', reader: 'monitoring' };

/** Writes an authority, tokens, and a folder for each node. Returns the nodes. */
export async function createFolder(dir: string, plan: Plan): Promise<PlannedNode[]> {
  if (existsSync(dir) && readdirSync(dir).length > 0) {
    throw new Error(
      `${dir} is not empty. Nothing was changed. Use --add or --renew for its cluster, or --dir for another one.`,
    );
  }
  const authority = await createAuthority();
  const files: File[] = [
    ['.gitignore', '*\n'],
    ['ca.pem', authority.cert],
    ['ca.key', authority.key],
  ];
  let tokens = '';
  for (const [role, name] of Object.entries(tokenNames)) {
    const token = randomBytes(24).toString('hex');
    tokens += `${role} ${token} ${name}\n`;
    files.push([`${role}.token`, `${token}\n`]);
  }
  const forNodes = await newNodeFiles(dir, { plan, authority, tokens }, plan.nodes);
  write(dir, [...files, ['tokens', tokens], ...forNodes]);
  return plan.nodes;
}

/** Writes a folder for each node of the list. Returns these nodes. */
export async function addNodes(dir: string, list: string): Promise<PlannedNode[]> {
  const cluster = read(dir);
  const plan = withNodes(cluster.plan, list);
  const added = plan.nodes.slice(cluster.plan.nodes.length);
  write(dir, await newNodeFiles(dir, { ...cluster, plan }, added));
  return added;
}

/** Gives each node a new key and certificate, and leaves its settings. Returns the nodes. */
export async function renewCertificates(dir: string): Promise<PlannedNode[]> {
  const cluster = read(dir);
  write(dir, await credentials(cluster, cluster.plan.nodes));
  return cluster.plan.nodes;
}

async function newNodeFiles(dir: string, cluster: Cluster, nodes: PlannedNode[]): Promise<File[]> {
  const { plan } = cluster;
  return [
    ...(await credentials(cluster, nodes)),
    ...nodes.map((node): File => [`${node.id}/node.env`, nodeSettings(node, plan)]),
    ['client.sh', clientSettings(dir, plan)],
    // Last, so that --add can be repeated after a failure.
    ['cluster.json', `${JSON.stringify(plan, null, 2)}\n`],
  ];
}

async function credentials({ plan, authority, tokens }: Cluster, nodes: PlannedNode[]) {
  const files: File[] = [];
  for (const node of nodes) {
    const { id } = node;
    const { cert, key } = await issue(authority, id, hostsOf(node, plan));
    files.push(
      [`${id}/${id}.pem`, cert],
      [`${id}/${id}.key`, key],
      [`${id}/ca.pem`, authority.cert],
      [`${id}/tokens`, tokens],
    );
  }
  return files;
}

function read(dir: string): Cluster {
  const textOf = (name: string) => readTextFile(join(dir, name));
  try {
    return {
      plan: Plan.parse(JSON.parse(textOf('cluster.json'))),
      authority: { cert: textOf('ca.pem'), key: textOf('ca.key') },
      tokens: textOf('tokens'),
    };
  } catch (cause) {
    const reason = cause instanceof z.ZodError ? z.prettifyError(cause) : messageOf(cause);
    throw new Error(
      `Cannot read the cluster of ${join(dir, 'cluster.json')}: ${reason}. Nothing was changed. --dir names the folder that --members has written.`,
      { cause },
    );
  }
}

/** Existing files keep the owner and the mode that the user has given them. */
function write(dir: string, files: readonly File[]): void {
  mkdirSync(dir, { recursive: true, mode: 0o700 });
  try {
    for (const [name, text] of files) {
      const path = join(dir, name);
      mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
      writeFileSync(path, text, { mode: 0o600, flush: true });
    }
  } catch (cause) {
    const message = `${messageOf(cause)}. ${dir} may have only some of the new files. Remove the cause, and repeat the command.`;
    throw new CommandError(exitCodes.unknownOutcome, message, { cause });
  }
}
