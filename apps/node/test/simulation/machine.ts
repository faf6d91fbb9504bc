import { settingsOf, startServices } from '@quorate/embed/internals';
import { type KvResult, KvStateMachine } from '@quorate/kv';
import { RaftNode, type Transport } from '@quorate/raft';
import { FileLog, FileSnapshots, type SimulatedNodeOptions } from '@quorate/raft/internals';
import {
  type CrashKind,
  type Journal,
  type Network,
  type Random,
  SimMachine,
  type Timeline,
  volumePlace,
} from '@quorate/raft-sim/parts';
import { History } from '@quorate/services';
import { type Config, readConfig } from '@quorate/settings';
import type { Connections } from './connections.js';
import type { Findings } from './findings.js';
import { Server } from './server.js';
import { addressOf, type Transport as ClientTransport } from './simulated-fetch.js';
import { currentHost, sleep, startDate } from './virtual-globals.js';

/** Holds all changes of a run, so that no watch needs a reset. */
const historyBytes = 2 ** 24;

/** What all machines of a run share. */
interface Surroundings {
  readonly timeline: Timeline;
  readonly random: Random;
  readonly journal: Journal;
  readonly findings: Findings;
  readonly network: Network;
  readonly connections: Connections;
  readonly machines: readonly Machine[];
  readonly requests: Record<ClientTransport, number>;
}

/** A machine that runs a node with the default settings. */
export class Machine extends SimMachine<Server> {
  readonly url: string;
  readonly #config: Config;

  constructor(
    id: string,
    private readonly world: Surroundings,
  ) {
    super(id, `${addressOf(id)}:9000`, [0.3, 3], world);
    this.url = `http://${addressOf(id)}:8000`;
    const config = readConfig({ RAFT_NODE_ID: id }, false);
    this.#config = { ...config, http: { ...config.http, advertise: addressOf(id), port: 8000 } };
  }

  get node(): RaftNode<KvResult> | undefined {
    return this.process?.services.node;
  }

  start(): void {
    if (this.lifetime !== null) return;
    const { id, world } = this;
    world.journal.log(id, () => 'starts');
    this.launch({
      open: (lifetime, transport) => currentHost.run({ id, lifetime }, () => this.#open(transport)),
      opened: (server) => world.connections.listeners.set(id, server),
      failed: (error) => world.findings.add('a node fails', `${id}: ${String(error)}`),
    });
  }

  /** Like SIGTERM. */
  async stop(): Promise<void> {
    const { process: server } = this;
    if (server === null) return;
    await currentHost.run(server.host, () => server.stop());
    await sleep(1);
    if (this.process === server) this.crash('kill');
  }

  /** After a power loss, the clients get no FIN. */
  crash(kind: CrashKind): void {
    if (this.lifetime === null) return;
    const { connections, journal } = this.world;
    journal.log(this.id, () => `ends (${kind})`);
    connections.listeners.delete(this.id);
    for (const end of connections.openAt(this.id)) {
      if (kind === 'kill') end.close();
      end.isOpen = false;
    }
    this.endProcess(kind);
  }

  protected crashInDisk(): void {
    this.crash('kill');
  }

  async #open(transport: Transport): Promise<Server> {
    const { id, random, world } = this;
    const host = currentHost.getStore()!;
    const files = this.disk.filesFor(host.lifetime);
    const sizes = { segmentBytes: 128 * 1024, largeBytes: 32 * 1024 };
    const store = new KvStateMachine();
    const history = new History(store, historyBytes);
    const options: SimulatedNodeOptions<KvResult> = {
      ...settingsOf(this.#config, true),
      id,
      stateMachine: store,
      log: new FileLog({ ...volumePlace, ...sizes, files, newIncarnation: () => `${id}-volume` }),
      snapshots: new FileSnapshots({ dir: `${volumePlace.dir}/snapshots`, files, retain: 2 }),
      transport,
      initialMembers: world.machines.map((each) => ({ id: each.id, address: each.address })),
      foundingWaitMs: 0,
      clock: host.lifetime.clock(startDate),
      random: () => random.next(),
    };
    const node = await RaftNode.open(options);
    history.startAt(node.status.snapshotIndex);
    const status = () => ({ unreadiness: node.unreadiness });
    const services = startServices(node, store, history, this.#config.memory, { status });
    return new Server(host, services, (kind, what) => {
      world.requests[kind]++;
      world.journal.log(id, () => `receives by ${kind}: ${what()}`);
    });
  }
}
