import {
  calm,
  Journal,
  Lifetime,
  LinkConditions,
  Network,
  Random,
  Timeline,
} from '@quorate/raft-sim/parts';
import { Connections } from './connections.js';
import { Findings } from './findings.js';
import { Machine } from './machine.js';
import { replaceFetch, type Transport } from './simulated-fetch.js';
import { realImmediate, sleep, useRun } from './virtual-globals.js';

const storyLines = 100_000;

/** The time, the network and the machines of one run. Creating it takes over the globals of this process. */
export class World {
  // Streams alternate between promises and ticks, so only the next turn is sure to come after them.
  readonly timeline = new Timeline(() => new Promise((resolve) => realImmediate(resolve)));
  readonly journal = new Journal(this.timeline, storyLines);
  readonly findings = new Findings(this.journal);
  readonly requests = { channel: 0, fetch: 0 };
  readonly random: Random;
  readonly links: LinkConditions;
  readonly network: Network;
  readonly connections: Connections;
  readonly machines: readonly Machine[];

  constructor(seed: number, transport: Transport) {
    const { timeline, journal } = this;
    const random = (this.random = new Random(seed));
    const links = (this.links = new LinkConditions(calm, timeline, random.fork()));
    const options = { links, timeline, journal, checksIncarnation: true, isPunctual: true };
    this.network = new Network({ ...options, random: random.fork() });
    this.connections = new Connections(links);
    useRun({ timeline, random: random.fork(), lifetime: new Lifetime(timeline) });
    replaceFetch(this.connections, transport);
    this.machines = ['n1', 'n2', 'n3'].map((id) => new Machine(id, this));
  }

  /** The leader with the highest term. */
  get leader(): Machine | undefined {
    const termOf = ({ node }: Machine) => node?.status.term ?? 0;
    const leaders = this.machines.filter(({ node }) => node?.status.role === 'leader');
    return leaders.sort((a, b) => termOf(b) - termOf(a))[0];
  }

  get term(): number {
    return this.leader?.node?.status.term ?? 0;
  }

  /** Reports a condition that is still false after a minute. */
  async until(what: string, condition: () => boolean): Promise<void> {
    const end = this.timeline.now + 60_000;
    while (!condition() && this.timeline.now < end) await sleep(100);
    if (!condition()) this.findings.add('no progress', `waited until ${what}`);
  }

  untilReady(): Promise<void> {
    const isReady = ({ node }: Machine) => node?.unreadiness === null;
    return this.until('all nodes are ready', () => this.machines.every(isReady));
  }
}
