import { encodeCommand, quotaAttributes } from '@quorate/kv';
import { inMemory, memoryNetwork, RaftNode } from '@quorate/raft';
import { Replicated } from '@quorate/typed';
import { eventually } from '@quorate/test-kit';
import { expect, onTestFinished } from 'vitest';
import { NodeMachine, type NodeMachineOptions } from '../node-machine.js';

export class Stock extends Replicated(
  { items: new Map<string, string>(), count: 0 },
  {
    add: (state, count: number) => (state.count += count),
    put: (state, name: string, length: number) => void state.items.set(name, 'x'.repeat(length)),
    drop: (state, name: string) => state.items.delete(name),
  },
  { name: 'stock' },
) {}

export class Bookings extends Replicated(
  { seats: [] as number[] },
  { book: (state, seat: number) => state.seats.push(seat) },
) {}

export interface Member {
  readonly node: RaftNode<unknown>;
  readonly machine: NodeMachine;
}

/** Nodes in this process, in real time. Each keeps its volume when it is started again. */
export class Cluster {
  quotaBytes = 1024 * 1024 * 1024;
  readonly #network = memoryNetwork();
  readonly #ids: string[];
  readonly #volumes = new Map<string, ReturnType<typeof inMemory>>();
  readonly #running = new Map<string, RaftNode<unknown>>();

  constructor(...ids: string[]) {
    this.#ids = ids;
  }

  /** Ends the program that runs with this id, and returns the options for the next one. */
  async optionsOf(id: string) {
    await this.#running.get(id)?.close();
    const volume = this.#volumes.get(id) ?? inMemory();
    this.#volumes.set(id, volume);
    const isFounder = this.#ids.includes(id);
    return {
      ...volume,
      id,
      transport: this.#network.transport(`${id}:1`),
      initialMembers: isFounder ? this.#ids.map((one) => ({ id: one, address: `${one}:1` })) : [],
      timing: { heartbeatMs: 25, electionMs: [200, 400] as const },
      limits: { trailingEntries: 0 },
    };
  }

  async restore(id: string, source: AsyncIterable<Uint8Array>): Promise<void> {
    const { log, snapshots } = await this.optionsOf(id);
    await RaftNode.restore({ id, log, snapshots, source });
  }

  track(node: RaftNode<unknown>): RaftNode<unknown> {
    this.#running.set(node.status.id, node);
    onTestFinished(() => node.close());
    return node;
  }

  async start(
    id: string,
    states: Record<string, object> = {},
    options: NodeMachineOptions = {},
  ): Promise<Member> {
    const machine = new NodeMachine(states, options);
    const given = { ...(await this.optionsOf(id)), attributes: quotaAttributes(this.quotaBytes) };
    const node = await RaftNode.open({ ...given, stateMachine: machine });
    machine.attach(node, { timeoutMs: 30_000 });
    return { node: this.track(node), machine };
  }
}

export async function untilReady({ node }: Pick<Member, 'node'>): Promise<void> {
  await eventually(() => expect(node.unreadiness).toBeNull());
}

export async function makeLeader({ node }: Pick<Member, 'node'>): Promise<void> {
  await eventually(async () => {
    if (node.status.role !== 'leader') await node.campaign();
    expect(node.status.role).toBe('leader');
  });
}

export async function set({ node }: Pick<Member, 'node'>, key: string, length = 1, once?: string) {
  const command = encodeCommand({ type: 'set', key, value: Buffer.alloc(length) });
  return (await node.propose(command, { timeoutMs: 30_000, key: once })).result;
}

/** The snapshot of all that was committed before the call. */
export async function contentOf({ node, machine }: Member): Promise<string> {
  await node.barrier({ timeoutMs: 30_000 });
  return Buffer.concat([...machine.snapshot()]).toString('latin1');
}
