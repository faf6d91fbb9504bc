import { isIP } from 'node:net';
import { nodeIdPattern } from '@quorate/contract';
import { z } from 'zod';
import { CommandError, exitCodes } from '../errors.js';

export const planFile = 'cluster.json';
export const firstHttpPort = 8000;
const firstRaftPort = 9000;

/** A node's id names its folder, beside the other files of the cluster. */
const fileName = /^[.-]|^(ca|tokens)$|\.(json|key|pem|sh|token)$/i;

const Host = z
  .string()
  .refine(
    (host) =>
      /^[\w.:-]{1,253}$/.test(host) &&
      URL.canParse(`https://${addressOf(host, 1)}`) &&
      !['0.0.0.0', '::'].includes(host),
    'the host must be a name or an IP address at which others reach the node',
  );
export const Port = z
  .number()
  .refine((port) => port >= 1 && port <= 65_535, 'a port is 1 to 65535');

const PlannedNode = z.object({
  id: z
    .string()
    .regex(nodeIdPattern, 'an id is 1 to 63 characters of A-Z a-z 0-9 . _ -')
    .refine((id) => !fileName.test(id), 'this id cannot be the name of its folder'),
  host: Host,
  raftPort: Port,
  httpPort: Port,
  /** Whether the node has bootstrapped the cluster, and has not moved since. */
  initial: z.boolean(),
});
export type PlannedNode = z.infer<typeof PlannedNode>;

const Current = z.object({
  version: z.literal(2),
  /** The present members. */
  nodes: z.array(PlannedNode),
  /** Further host names of all nodes, such as that of a load balancer. */
  names: z.array(Host),
  /** The ids of former members. */
  retired: z.array(PlannedNode.shape.id),
  /** Whether the nodes also listen on IPv6. It is opt-in, because a firewall may cover only IPv4. */
  ipv6: z.boolean().optional(),
});
export type Plan = z.infer<typeof Current>;

/** The content of `cluster.json`, in any version. */
export const Plan = z
  .discriminatedUnion(
    'version',
    [Current, Current.omit({ retired: true }).extend({ version: z.literal(1) })],
    'unknown version: a newer release may have written it',
  )
  .transform((plan): Plan => (plan.version === 1 ? { ...plan, version: 2, retired: [] } : plan));

export const noPlan: Plan = { version: 2, nodes: [], names: [], retired: [] };

/** Lists as they were typed. A change that the plan has already is no error, so a command can be repeated. */
export interface PlanChanges {
  readonly add?: string;
  readonly move?: string;
  readonly retire?: string;
  readonly addNames?: string;
  readonly removeNames?: string;
  readonly ipv6?: true;
}

export function newPlan(members: string, names: string, ipv6?: true): Plan {
  const named = hostsIn(names).reduce(withName, { ...noPlan, ...(ipv6 && { ipv6 }) });
  const plan = nodesIn(members).reduce((each, node) => withNode(each, node, true), named);
  checkDistinct(plan);
  return plan;
}

export function changedPlan(before: Plan, changes: PlanChanges): Plan {
  const { add, move, retire, addNames, removeNames, ipv6 } = changes;
  const namesIn = (list: string) => someItemsOf(list, 'host').flatMap(hostsIn);
  let plan = ipv6 ? { ...before, ipv6 } : before;
  // Before --retire: until it is removed, the old node may still use its ports and its volume.
  if (add !== undefined) plan = nodesIn(add).reduce(withAdded, plan);
  if (retire !== undefined) plan = idsIn(retire).reduce(withRetired, plan);
  if (move !== undefined) plan = nodesIn(move).reduce(withMoved, plan);
  if (removeNames !== undefined) plan = namesIn(removeNames).reduce(withoutName, plan);
  if (addNames !== undefined) plan = namesIn(addNames).reduce(withName, plan);
  if (plan.nodes.length === 0) refuse('The cluster would have no node');
  checkDistinct(plan);
  return plan;
}

export function findNode({ nodes }: Plan, id: string): PlannedNode | undefined {
  return nodes.find((node) => isSameId(node.id, id));
}

/** The hosts in a node's certificate. The local names serve tunnels and published ports. */
export function hostsOf({ host }: PlannedNode, { names }: Plan): string[] {
  return [...new Set([host, ...names, 'localhost', '127.0.0.1'])];
}

/** The names that peers and clients check in a node's certificate, as text for a message. */
export function requiredNames({ id, host }: PlannedNode, { names }: Plan): string {
  return [...new Set([id, host, ...names])].join(', ');
}

export function addressOf(host: string, port: number): string {
  return `${isIP(host) === 6 ? `[${host}]` : host}:${port}`;
}

export function peerAddressOf({ host, raftPort }: PlannedNode): string {
  return addressOf(host, raftPort);
}

/** Nodes on one host get consecutive ports. */
function withNode(plan: Plan, { id, host, port, typed }: ListedNode, initial: boolean): Plan {
  const neighbours = plan.nodes.filter((node) => node.host === host);
  let place = 0;
  while (neighbours.some(({ httpPort }) => httpPort === firstHttpPort + place)) place++;
  const ports = { raftPort: port ?? firstRaftPort + place, httpPort: firstHttpPort + place };
  const node = checked(PlannedNode, { id, host, ...ports, initial }, typed);
  return { ...plan, nodes: [...plan.nodes, node] };
}

function withAdded(plan: Plan, listed: ListedNode): Plan {
  const { id, host, port } = listed;
  if (isRetired(plan, id)) {
    refuse(
      `${id} is retired. Give a new node a new id. If ${id} was retired by mistake, first take it out of "retired" in cluster.json`,
    );
  }
  const node = findNode(plan, id);
  if (node === undefined) return withNode(plan, listed, false);
  if (node.host === host && node.raftPort === (port ?? node.raftPort)) return plan;
  refuse(`${node.id} exists already, at ${peerAddressOf(node)}. --move changes its address`);
}

function withRetired(plan: Plan, id: string): Plan {
  if (isRetired(plan, id)) return plan;
  const node = presentNode(plan, id);
  const nodes = plan.nodes.filter((each) => each !== node);
  return { ...plan, nodes, retired: [...plan.retired, node.id] };
}

function withMoved(plan: Plan, { id, host, port, typed }: ListedNode): Plan {
  const node = presentNode(plan, id);
  const moved = checked(PlannedNode, { ...node, host, raftPort: port ?? node.raftPort }, typed);
  const initial = node.initial && peerAddressOf(moved) === peerAddressOf(node);
  return {
    ...plan,
    nodes: plan.nodes.map((each) => (each === node ? { ...moved, initial } : each)),
  };
}

function withName(plan: Plan, name: string): Plan {
  return { ...plan, names: [...new Set([...plan.names, checked(Host, name, name)])] };
}

function withoutName(plan: Plan, name: string): Plan {
  return { ...plan, names: plan.names.filter((each) => each !== name) };
}

function presentNode(plan: Plan, id: string): PlannedNode {
  const ids = plan.nodes.map((node) => node.id).join(', ');
  return findNode(plan, id) ?? refuse(`There is no node ${id}. The nodes are ${ids}`);
}

function isRetired({ retired }: Plan, id: string): boolean {
  return retired.some((each) => isSameId(each, id));
}

/** Some file systems do not tell `n1` from `N1`. */
function isSameId(one: string, other: string): boolean {
  return one.toLowerCase() === other.toLowerCase();
}

function checkDistinct(plan: Plan): void {
  const addresses = new Set<string>();
  for (const node of plan.nodes) {
    const name = node.id.toLowerCase();
    for (const other of plan.nodes.filter((each) => each !== node)) {
      if (isSameId(other.id, name)) refuse(`Two nodes would have the id ${node.id}`);
      if (hostsOf(other, plan).includes(name)) {
        refuse(`${node.id} is also a host name of ${other.id}, which could then act as that node`);
      }
    }
    for (const port of [node.httpPort, node.raftPort]) {
      const address = addressOf(node.host, port);
      if (addresses.has(address)) {
        refuse(`${address} would be used twice. A port in the list is for peers, not for HTTP`);
      }
      addresses.add(address);
    }
  }
}

function checked<T>(schema: z.ZodType<T>, value: T, typed: string): T {
  const [issue] = schema.safeParse(value).error?.issues ?? [];
  return issue === undefined ? value : refuse(`'${typed}': ${issue.message}`);
}

/** A node as a list names it. */
export interface ListedNode {
  readonly id: string;
  readonly host: string;
  readonly port: number | null;
  /** Its text in the list. */
  readonly typed: string;
}

/** Reads a list such as `n1=host1,n2=host2:9001`. */
function nodesIn(list: string): ListedNode[] {
  return someItemsOf(list, 'node').map((typed) => {
    const [, id, address] = /^([^=]+)=(.+)$/.exec(typed) ?? [];
    if (id === undefined || address === undefined) {
      refuse(`'${typed}' is not like n1=host1 or n1=host1:9000`);
    }
    return { id, ...partsOf(address), typed };
  });
}

/** Also accepts the form of `nodesIn`. */
function idsIn(list: string): string[] {
  return someItemsOf(list, 'node').map((item) => item.replace(/=.*/, ''));
}

/** Leaves out ports, which a certificate does not have. */
export function hostsIn(list: string): string[] {
  return itemsOf(list).map((item) => partsOf(item).host);
}

/** An empty list is an error, because it may come from a shell variable that is not set. */
function someItemsOf(list: string, kind: string): string[] {
  const items = itemsOf(list);
  return items.length > 0 ? items : refuse(`The list names no ${kind}`);
}

export function refuse(reason: string): never {
  throw new CommandError(exitCodes.usage, `${reason}. Nothing was changed.`);
}

function itemsOf(list: string): string[] {
  return list.replaceAll(/\s*=\s*/g, '=').match(/[^\s,;"']+/g) ?? [];
}

function partsOf(typed: string) {
  const address = typed.replaceAll(/^\w+:\/\/|\/$/g, '');
  const [, host = address, port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(address) ?? [];
  return {
    host: host.toLowerCase().replaceAll(/^\[|[\].]$/g, ''),
    port: port === undefined ? null : Number(port),
  };
}
