import type { NodeProcess } from '@quorate/contract';
import {
  memoryLog,
  memoryNetwork,
  memorySnapshots,
  RaftNode,
  type RaftNodeOptions,
} from '@quorate/raft';
import { type FaultyTransport, faultyTransport } from '@quorate/raft/internals';
import { eventBatch, nodeStatus, TraceService } from '@quorate/services';
import * as fc from 'fast-check';
import { vi } from 'vitest';
import type { ClusterView } from '../src/history/cluster/cluster-view.js';
import type { LinkDirection } from '../src/history/faults/link-directions.js';
import { History } from '../src/history/history.js';
import { killed, process } from './fixtures.js';

interface Machine {
  readonly node: RaftNode<null>;
  readonly run: string;
  readonly transport: FaultyTransport;
  readonly trace: ReturnType<TraceService['open']>;
}

interface Setup {
  readonly voters: number;
  readonly seed?: number;
  readonly limits?: RaftNodeOptions<null>['limits'];
  readonly elections?: RaftNodeOptions<null>['elections'];
}

const stepMs = 100;
/** Long enough for many elections. */
const settleMs = 4_000;

/** Real nodes in simulated time, and the history of a page that watches them. */
export class SimulatedCluster {
  readonly history = new History();
  /** Reports cuts as TCP reports a real partition: by closed connections, without any injected fault. */
  hidesFaults = false;
  latencyMs = 2;
  /** Messages for which this returns true are lost, while the connections stay open. */
  loses: (from: string, message: { readonly type: string }) => boolean = () => false;
  readonly #starters = new Map<string, () => Promise<void>>();
  readonly #states = new Map<string, Partial<NodeProcess>>();
  readonly #running = new Map<string, Machine>();
  readonly #cuts: LinkDirection[] = [];

  private constructor(readonly ids: readonly string[]) {}

  /** Runs a test on a cluster that has elected its first leader. */
  static async run(
    setup: Setup,
    test: (cluster: SimulatedCluster) => Promise<void>,
  ): Promise<void> {
    vi.useFakeTimers({ now: 1_700_000_000_000 });
    const cluster = new SimulatedCluster(
      Array.from({ length: setup.voters }, (_, at) => `n${at + 1}`),
    );
    try {
      await cluster.#start(setup);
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
      const machine = this.#running.get(id);
      void machine?.transport.close();
      void machine?.node.close();
      this.#end(id, killed);
      this.history.take({ t: Date.now(), kind: 'link', node: id, link: 'closed', problem: null });
    }
  }

  /** The node sends nothing more, and its connections stay open. */
  pause(id: string): void {
    this.#end(id, { state: 'paused' });
  }

  /** Starts a killed node. It takes part in Raft for this long before the page connects to it. */
  async restart(id: string, unseenMs: number): Promise<void> {
    const others = this.running;
    this.#states.set(id, { state: 'starting' });
    this.#listProcesses();
    await this.advance(stepMs);
    await this.#starters.get(id)?.();
    this.#states.delete(id);
    this.#listProcesses();
    await this.advance(unseenMs, others);
    this.#connect(id);
  }

  async #start({ seed = 1, limits = {}, elections = {} }: Setup): Promise<void> {
    const numbers = await fc.sample(fc.noBias(fc.nat(999)), { seed, numRuns: 499 });
    let drawn = 0;
    const network = memoryNetwork();
    const initialMembers = this.ids.map((id) => ({ id, address: `${id}:9000` }));
    for (const { id, address } of initialMembers) {
      const disk = { log: memoryLog(), snapshots: memorySnapshots() };
      const start = async () => {
        const transport = faultyTransport(network.transport(address));
        const send = transport.send.bind(transport);
        transport.send = (to, message, ...rest) => {
          const isLost = this.#states.get(id)?.state === 'paused' || this.loses(id, message);
          if (!isLost) setTimeout(send, this.latencyMs, to, message, ...rest);
        };
        const opening = RaftNode.open<null>({
          ...{ id, transport, initialMembers, limits, elections, foundingWaitMs: 0, ...disk },
          stateMachine: {
            apply: () => null,
            snapshot: () => [Uint8Array.of(1)],
            restore: () => ({ write: () => undefined, finish: () => undefined }),
          },
          random: () => numbers[drawn++ % numbers.length]! / 1_000,
        });
        await vi.advanceTimersByTimeAsync(20);
        const node = await opening;
        const run = `${id} ${Date.now()}`;
        this.#running.set(id, { node, run, transport, trace: new TraceService(node, run).open() });
      };
      this.#starters.set(id, start);
      await start();
      this.#connect(id);
    }
    this.history.take({ t: Date.now(), kind: 'supervisor', link: 'open' });
    this.#listProcesses();
    await this.advance(2_000);
  }

  #connect(id: string): void {
    this.history.take({ t: Date.now(), kind: 'link', node: id, link: 'open', problem: null });
  }

  #end(id: string, state: Partial<NodeProcess>): void {
    this.#running.delete(id);
    this.#states.set(id, state);
    this.#listProcesses();
  }

  #leaders(): RaftNode<null>[] {
    return [...this.#running.values()]
      .map(({ node }) => node)
      .filter(({ status }) => status.role === 'leader');
  }

  #listProcesses(): void {
    const processes = this.ids.map((id) => process(id, this.#states.get(id)));
    this.history.take({ t: Date.now(), kind: 'processes', list: { processes } });
  }

  #report(id: string): void {
    const machine = this.#running.get(id);
    if (!machine) return;
    const { node, run, transport, trace } = machine;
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
      run,
      frame: 1,
      at: performance.now(),
      time: t,
      clock: { machine: 'm', origin: 0 },
      status,
    };
    this.history.take({ t, kind: 'frame', node: id, frame });
    const cursor = this.history.cursor(id);
    const events = eventBatch(node, run, cursor.run === run ? cursor.seq : 0, Infinity);
    this.history.take({ t, kind: 'events', node: id, batch: events });
    const batch = trace.next(Infinity);
    if (batch) this.history.take({ t, kind: 'trace', node: id, batch });
  }
}
