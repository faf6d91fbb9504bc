import type { Timing } from '../../core/options.js';
import type { LogStore } from '../../storage/log-store.js';
import { memoryLog } from '../../storage/memory-log.js';
import type { InitialMember } from '../../transport/hello-parts.js';
import { memoryNetwork } from '../../transport/memory-transport.js';
import type { RaftEvent } from '../../driver/event.js';
import type { RaftNodeOptions } from '../../driver/options.js';
import { RaftNode } from '../raft-node.js';
import type { RaftStatus } from '../status.js';

const giveUpMs = 50_000;

/** On a busy machine this process can be suspended for a second and more, which must not cause an election. */
const steadyElections = { heartbeatMs: 25, electionMs: [5_000, 10_000] } as const;

/** For tests that wait until a node misses its leader, or a leader its followers. */
export const failoverElections = { heartbeatMs: 25, electionMs: [1_000, 2_000] } as const;

/** For single nodes, and for tests that work with any leader. */
export const quickElections = { heartbeatMs: 25, electionMs: [150, 300] } as const;

/** A replicated list of words. The result of a command is the new length of the list. */
export class Words {
  readonly list: string[] = [];

  apply({ data }: { readonly data: Uint8Array }): number {
    return this.list.push(new TextDecoder().decode(data));
  }
}

export interface TestNode {
  readonly id: string;
  readonly node: RaftNode<number>;
  readonly words: Words;
  readonly log: LogStore;
}

/** A list of initial members. */
export function listOf(...ids: readonly string[]): InitialMember[] {
  return ids.map((id) => ({ id, address: `${id}:1` }));
}

export function word(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

/** A cluster of nodes in this process, in real time, with disks and a network in memory. */
export class TestCluster implements AsyncDisposable {
  readonly network = memoryNetwork();
  private readonly opened: TestNode[] = [];

  /** @param timing of the nodes that are opened from now on */
  constructor(public timing: Partial<Timing> = steadyElections) {}

  /** Opens a node at the address `<id>:1`: a new one, or a restarted one if its log is given. */
  async open(
    id: string,
    { log = memoryLog(), ...options }: Partial<RaftNodeOptions<number>> = {},
  ): Promise<TestNode> {
    const words = new Words();
    const node = await RaftNode.open({
      id,
      log,
      stateMachine: words,
      transport: this.network.transport(`${id}:1`),
      timing: this.timing,
      // The network in memory dials every 20 ms.
      foundingWaitMs: 100,
      ...options,
    });
    const opened = { id, node, words, log };
    this.opened.push(opened);
    return opened;
  }

  /** Forms a cluster of voters. n1 leads. */
  async form(size: number): Promise<[TestNode, ...TestNode[]]> {
    const first = await this.open('n1');
    await first.node.bootstrap();
    const others: TestNode[] = [];
    for (let i = 2; i <= size; i++) others.push(await this.join(await this.open(`n${i}`), first));
    return [first, ...others];
  }

  async join(joining: TestNode, member: TestNode): Promise<TestNode> {
    const { id, node } = joining;
    await member.node.membership.add({ id, address: node.status.address });
    await until(joining, isVoter);
    return joining;
  }

  /** Cuts the connections between a node and all others. */
  isolate({ id }: TestNode): void {
    for (const { id: other } of this.opened) {
      if (other !== id) this.network.cut(`${id}:1`, `${other}:1`);
    }
  }

  /** Waits until one of these nodes leads, and returns it. */
  leaderOf(...nodes: readonly TestNode[]): Promise<TestNode> {
    return Promise.any(nodes.map(async (each) => (await until(each, leads), each)));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.network.heal();
    await Promise.all(this.opened.map(({ node }) => node.close()));
  }
}

export const leads = ({ role }: RaftStatus): boolean => role === 'leader';

export const isVoter = ({ id, configuration }: RaftStatus): boolean => {
  return configuration.members.some((member) => member.id === id && member.role === 'voter');
};

export const hasApplied = (index: number) => {
  return ({ appliedIndex }: RaftStatus): boolean => appliedIndex >= index;
};

/** Waits until a node's status meets the condition, and returns it. */
export async function until(
  { id, node }: TestNode,
  condition: (status: RaftStatus) => boolean,
): Promise<RaftStatus> {
  const signal = AbortSignal.timeout(giveUpMs);
  for await (const status of node.watch({ signal })) if (condition(status)) return status;
  throw new Error(`${id} did not reach the expected status: ${JSON.stringify(node.status)}`);
}

/** The past events of this type. */
export function eventsOf<T extends RaftEvent['type']>(
  { node }: TestNode,
  type: T,
): Extract<RaftEvent, { type: T }>[] {
  const isWanted = (event: RaftEvent): event is Extract<RaftEvent, { type: T }> =>
    event.type === type;
  return node.eventsAfter(0).events.filter(isWanted);
}

/** Returns the first event of this type. Waits until there is one. */
export async function untilEvent({ id, node }: TestNode, type: string): Promise<unknown> {
  const signal = AbortSignal.timeout(giveUpMs);
  for await (const event of node.events({ since: 1, signal })) {
    if (event.type === type) return event;
  }
  throw new Error(`${id} did not report the event ${type}`);
}

/** Returns a copy of a closed volume, with the same identity. */
export async function copyOf(id: string, log: LogStore): Promise<LogStore> {
  const { identity, hardState, base, entries, commitIndex: commit } = await log.open(id);
  await log.close();
  const copy = memoryLog({ newIncarnation: () => identity.incarnation });
  await copy.open(id);
  await copy.adopt(identity.clusterId!);
  await copy.write([{ id: 0, hardState, base, commit, entries }]);
  await copy.close();
  return copy;
}

/** Waits until a node is ready. */
export function untilReady(node: TestNode): Promise<RaftStatus> {
  return until(node, () => node.node.unreadiness === null);
}

/** From now on, these disks complete no write. Returns a function that completes them. */
export function holdWrites(...logs: readonly LogStore[]): () => void {
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  for (const log of logs) {
    const write = log.write.bind(log);
    log.write = (...batch) => released.then(() => write(...batch));
  }
  return release;
}
