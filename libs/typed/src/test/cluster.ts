import { expect, onTestFinished } from 'vitest';
import { inMemory, memoryNetwork } from '@quorate/raft';
import { eventually } from '@quorate/test-kit';
import { replicate, type ReplicatedState, type ReplicateOptions } from '../replicated.js';

/** Long enough that a busy machine starts no election by itself. */
const failoverElections = { heartbeatMs: 25, electionMs: [1_000, 2_000] } as const;

type AnyState = Pick<ReplicatedState, 'read'>;

export async function open<T extends AnyState>(state: T, options: ReplicateOptions = inMemory()) {
  const node = await replicate(state, options);
  onTestFinished(() => node.close());
  return { state, node, options };
}

export type TestReplica<T extends AnyState = AnyState> = Awaited<ReturnType<typeof open<T>>>;

/** Replicas in this process, in real time. Each keeps its volume when it is started again. */
export class Cluster {
  readonly network = memoryNetwork();
  private readonly ids: string[];
  private readonly running = new Map<string, TestReplica>();
  private readonly volumes = new Map<string, ReplicateOptions>();

  constructor(...ids: string[]) {
    this.ids = ids;
  }

  optionsOf(id: string): ReplicateOptions {
    if (!this.volumes.has(id)) this.volumes.set(id, inMemory());
    return {
      ...this.volumes.get(id)!,
      id,
      transport: this.network.transport(`${id}:1`),
      initialMembers: this.ids.map((each) => ({ id: each, address: `${each}:1` })),
      timing: failoverElections,
      timeoutMs: 30_000,
    };
  }

  /** Replaces the program that runs with this id, if there is one. */
  async start<T extends AnyState>(id: string, state: T): Promise<TestReplica<T>> {
    await this.running.get(id)?.node.close();
    const replica = await open(state, this.optionsOf(id));
    this.running.set(id, replica);
    return replica;
  }

  async startAll<T extends AnyState>(Class: new () => T): Promise<TestReplica<T>[]> {
    const all = await Promise.all(this.ids.map((id) => this.start(id, new Class())));
    for (const replica of all) await untilReady(replica);
    return all;
  }

  /** Replaces one replica after the other. */
  async roll<T extends AnyState>(Class: new () => T): Promise<TestReplica<T>[]> {
    const all = [];
    for (const id of this.ids) all.push(await untilReady(await this.start(id, new Class())));
    return all;
  }

  async emptyVolume(id: string): Promise<void> {
    await this.running.get(id)?.node.close();
    this.volumes.delete(id);
  }
}

export async function untilReady<T extends TestReplica>(replica: T): Promise<T> {
  await eventually(() => expect(replica.node.unreadiness).toBeNull());
  return replica;
}

export function statesOf(all: readonly TestReplica[]): Promise<unknown[]> {
  return Promise.all(all.map(({ state }) => state.read((whole) => whole)));
}
