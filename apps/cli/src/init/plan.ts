import { isIP } from 'node:net';
import { nodeIdPattern } from '@quorate/contract';
import { z } from 'zod';
import { CommandError, exitCodes } from '../errors.js';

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
const Port = z.number().refine((port) => port >= 1 && port <= 65_535, 'a port is 1 to 65535');

const PlannedNode = z.object({
  id: z
    .string()
    .regex(nodeIdPattern, 'an id is 1 to 63 characters of A-Z a-z 0-9 . _ -')
    .refine((id) => !fileName.test(id), 'this id cannot be the name of its folder'),
  host: Host,
  raftPort: Port,
  httpPort: Port,
  /** Whether the node is in RAFT_INITIAL_MEMBERS. */
  initial: z.boolean(),
});
export type PlannedNode = z.infer<typeof PlannedNode>;

/** What `cluster.json` keeps for later nodes and certificates. */
export const Plan = z.object({
  version: z.literal(1),
  nodes: z.array(PlannedNode),
  /** Further host names of all nodes, such as that of a load balancer. */
  names: z.array(Host),
});
export type Plan = z.infer<typeof Plan>;

export function newPlan(members: string, names: string): Plan {
  const hosts = itemsOf(names).map((name) => checked(Host, plainHost(name), name));
  return withNodes({ version: 1, nodes: [], names: hosts }, members);
}

/** Adds the nodes of a list such as `n1=host1,n2=host2:9001`. Nodes on one host get consecutive ports. */
export function withNodes(plan: Plan, list: string): Plan {
  const items = itemsOf(list);
  if (items.length === 0) refuse('The list names no node');
  const nodes = [...plan.nodes];
  for (const item of items) {
    const { id, host, port } = partsOf(item);
    const earlier = nodes.filter((node) => node.host === host).length;
    const ports = { raftPort: port ?? 9000 + earlier, httpPort: 8000 + earlier };
    nodes.push(
      checked(PlannedNode, { id, host, ...ports, initial: plan.nodes.length === 0 }, item),
    );
  }
  const result = { ...plan, nodes };
  checkDistinct(result);
  return result;
}

/** The hosts in a node's certificate. The local ones serve tunnels and published ports. */
export function hostsOf({ host }: PlannedNode, { names }: Plan): string[] {
  return [...new Set([host, ...names, 'localhost', '127.0.0.1'])];
}

export function addressOf(host: string, port: number): string {
  return `${isIP(host) === 6 ? `[${host}]` : host}:${port}`;
}

function itemsOf(list: string): string[] {
  return list.replaceAll(/\s*=\s*/g, '=').match(/[^\s,;"']+/g) ?? [];
}

function partsOf(item: string) {
  const [, id, address = ''] = /^([^=]+)=(?:\w+:\/\/)?(.+?)\/?$/.exec(item) ?? [];
  if (id === undefined) refuse(`'${item}' is not like n1=host1 or n1=host1:9000`);
  const [, host = address, port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(address) ?? [];
  return { id, host: plainHost(host), port: port === undefined ? null : Number(port) };
}

function plainHost(text: string): string {
  return text.toLowerCase().replaceAll(/^\[|[\].]$/g, '');
}

function checkDistinct(plan: Plan): void {
  const addresses = new Set<string>();
  for (const node of plan.nodes) {
    const name = node.id.toLowerCase();
    for (const other of plan.nodes.filter((each) => each !== node)) {
      if (other.id.toLowerCase() === name) refuse(`Two nodes would have the id ${node.id}`);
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

function refuse(reason: string): never {
  throw new CommandError(exitCodes.usage, `${reason}. Nothing was changed.`);
}
