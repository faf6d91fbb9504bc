import {
  type FaultyTransport,
  faultyTransport,
  memoryLog,
  memoryNetwork,
  memorySnapshots,
  RaftNode,
  type RaftNodeOptions,
} from '@quorate/raft';
import { eventBatch, nodeStatus, TraceService } from '@quorate/services';
import * as fc from 'fast-check';
import { vi } from 'vitest';
import type { ClusterView } from '../src/history/cluster/cluster-view.js';
import type { LinkDirection } from '../src/history/faults/link-directions.js';
import { History } from '../src/history/history.js';
import { killed, process } from './fixtures.js';

interface Machine {
  readonly node: RaftNode<null>;
  readonly transport: FaultyTransport;
  readonly trace: ReturnType<TraceService['open']>;
}

interface Setup {
  readonly voters: number;
  readonly seed?: number;
  readonly limits?: RaftNodeOptions<null>['limits'];
}

const latencyMs = 2;
const stepMs = 100;
/** Long enough for many elections. */
const settleMs = 4_000;

/** Real nodes in simulated time, and the history of a page that watches them. */
export class SimulatedCluster {
  readonly history = new History();
  /** Reports cuts as TCP reports a real partition: by closed connections, without any injected fault. */
  hidesFaults = false;
  readonly #running = new Map<string, Machine>();
  readonly #cuts: LinkDirection[] = [];

  private constructor(readonly ids: readonly string[]) {}

  /** Runs a test on a cluster that has elected its first leader. */
  static async run(
    { voters, seed = 1, limits = {} }: Setup,
    test: (cluster: SimulatedCluster) => Promise<void>,
  ): Promise<void> {
    vi.useFakeTimers({ now: 1_700_000_000_000 });
    const cluster = new SimulatedCluster(Array.from({ length: voters }, (_, at) => `n${at + 1}`));
    try {
      await cluster.#start(seed, limits);
      await test(cluster);
    } finally {
      vi.useRealTimers();
    }
  }

  get view(): ClusterView {
    return this.history.viewAt(Date.now());
  }

  get running(): string[] {
    return [...this.#running.keys()];
  }

  get leader(): RaftNode<null> {
    const leader = this.#leaders()[0];
    if (!leader) throw new Error('no node leads');
    return leader;
  }

  /** Lets time pass. After each step, these nodes report to the page. */
  async advance(ms: number, reporting = this.running): Promise<void> {
    for (let left = ms; left > 0; left -= stepMs) {
      await vi.advanceTimersByTimeAsync(Math.min(left, stepMs));
      for (const id of reporting) this.#report(id);
    }
  }

  async settle(): Promise<void> {
    await vi.advanceTimersByTimeAsync(settleMs);
    await this.advance(1);
  }

  /** Sends a write to each node that claims to lead. Resolves to whether one of them has committed it. */
  async write(waitMs = stepMs, reporting = this.running): Promise<boolean> {
    const results: unknown[] = [];
    for (const node of this.#leaders()) {
      node.propose(Uint8Array.of(1), { forward: false }).then(
        (result) => results.push(result),
        () => undefined,
      );
    }
    await this.advance(waitMs, reporting);
    return results.length > 0;
  }

  /** Resolves when the leader has appended the change, and no follower has received it, or when the call has ended. */
  async beginDemotion(ids: string[]): Promise<void> {
    const { leader } = this;
    const { index } = leader.status.configuration;
    const call = { isOpen: true };
    const end = () => (call.isOpen = false);
    leader.membership.change({ demote: ids }).then(end, end);
    while (leader.status.configuration.index === index && call.isOpen) {
      await vi.advanceTimersByTimeAsync(1);
    }
  }

  cut(links: readonly LinkDirection[]): void {
    this.#cuts.push(...links);
    for (const { from, to } of links) {
      const fault = {
        peer: to,
        direction: 'out',
        effect: { type: 'cut' },
        ttlMs: 600_000,
      } as const;
      this.#running.get(from)?.transport.faults.inject({ ...fault, owner: 'the dashboard' });
    }
  }

  /** Cuts these nodes off from all others. */
  isolate(...ids: string[]): void {
    const others = this.ids.filter((id) => !ids.includes(id));
    this.cut(
      ids.flatMap((from) =>
        others.flatMap((to) => [
          { from, to },
          { from: to, to: from },
        ]),
      ),
    );
  }

  heal(): void {
    this.#cuts.length = 0;
    for (const { transport } of this.#running.values()) transport.faults.healAll();
  }

  /** The node sends nothing more, and its connections close. */
  kill(...ids: string[]): void {
    for (const id of ids) {
      void this.#running.get(id)?.transport.close();
      this.#running.delete(id);
    }
    this.#listProcesses();
  }

  async #start(seed: number, limits: NonNullable<Setup['limits']>): Promise<void> {
    const numbers = fc.sample(fc.noBias(fc.nat(999)), { seed, numRuns: 499 });
    let drawn = 0;
    const network = memoryNetwork();
    const initialMembers = this.ids.map((id) => ({ id, address: `${id}:9000` }));
    for (const { id, address } of initialMembers) {
      const transport = faultyTransport(network.transport(address));
      const send = transport.send.bind(transport);
      transport.send = (...message) => void setTimeout(send, latencyMs, ...message);
      const opening = RaftNode.open<null>({
        ...{ id, transport, initialMembers, limits, foundingWaitMs: 0 },
        stateMachine: {
          apply: () => null,
          snapshot: () => [Uint8Array.of(1)],
          restore: () => ({ write: () => undefined, finish: () => undefined }),
        },
        log: memoryLog(),
        snapshots: memorySnapshots(),
        random: () => numbers[drawn++ % numbers.length]! / 1_000,
      });
      await vi.advanceTimersByTimeAsync(20);
      const node = await opening;
      this.#running.set(id, { node, transport, trace: new TraceService(node, id).open() });
      this.history.take({ t: Date.now(), kind: 'link', node: id, link: 'open', problem: null });
    }
    this.history.take({ t: Date.now(), kind: 'supervisor', link: 'open' });
    this.#listProcesses();
    await this.advance(2_000);
  }

  #leaders(): RaftNode<null>[] {
    return [...this.#running.values()]
      .map(({ node }) => node)
      .filter(({ status }) => status.role === 'leader');
  }

  #listProcesses(): void {
    const processes = this.ids.map((id) => process(id, this.#running.has(id) ? {} : killed));
    this.history.take({ t: Date.now(), kind: 'processes', list: { processes } });
  }

  #report(id: string): void {
    const machine = this.#running.get(id);
    if (!machine) return;
    const { node, transport, trace } = machine;
    const status = nodeStatus(node.status, 0, this.hidesFaults ? null : transport.faults.list());
    const isCut = (peer: string) =>
      this.#cuts.some(({ from, to }) => [id, peer].every((end) => end === from || end === to));
    status.connections = status.connections.map((connection) =>
      this.hidesFaults && isCut(connection.id)
        ? { ...connection, connected: false, error: 'timed out' }
        : connection,
    );
    const t = Date.now();
    const frame = {
      run: id,
      frame: 1,
      at: performance.now(),
      time: t,
      clock: { machine: 'm', origin: 0 },
      status,
    };
    this.history.take({ t, kind: 'frame', node: id, frame });
    const events = eventBatch(node, id, this.history.cursor(id).seq, Infinity);
    this.history.take({ t, kind: 'events', node: id, batch: events });
    const batch = trace.next(Infinity);
    if (batch) this.history.take({ t, kind: 'trace', node: id, batch });
  }
}
