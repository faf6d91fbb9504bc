import type { LogEntry } from '@quorate/contract';
import type { RaftEvent } from '@quorate/raft';
import { type CoreOptions, RaftCore } from '@quorate/raft/internals';
import {
  Journal,
  Network,
  Random,
  type SafetyRule,
  safetyRules,
  SafetyWatch,
  Timeline,
} from '@quorate/raft-sim/parts';
import { logPage, tracedMessage } from '@quorate/services';
import {
  type ClusterAnswer,
  type ClusterRequest,
  type Details,
  entryKey,
  type Intervention,
  type SafetyViolation,
  startTime,
} from '../protocol.js';
import { ClusterRequests, type Fleet } from './cluster-requests.js';
import { Links, type MessageFilter } from './links.js';
import { Machine, type Surroundings } from './machine.js';
import type { Run, Setup } from './run.js';
import type { RunningNode } from './running-node.js';

/** How many lines the journal of the simulator keeps. */
const storyLines = 50;
const maxEvents = 10_000;
/** The longest fault that a node accepts. Here such a fault is renewed until it is healed. */
const longestFaultMs = 3_600_000;

/** `at` is in milliseconds since the start. */
export type NodeEvent = RaftEvent & { readonly node: string };

/** A cluster with its own time, network and disks. Everything in it follows from the setup and the calls from outside. */
export class Simulation implements Run, Surroundings, Fleet {
  isOver = false;
  readonly timeline: Timeline;
  readonly random: Random;
  readonly links: Links;
  readonly network: Network;
  readonly safety: SafetyWatch;
  createCore = (options: CoreOptions): RaftCore => new RaftCore(options);
  /** The latest events of all nodes, oldest first. */
  readonly events: NodeEvent[] = [];
  /** Asked when a message would arrive. */
  loses: MessageFilter | null = null;
  readonly #requests = new ClusterRequests(this);
  readonly #lastEventSeq = new WeakMap<RunningNode, number>();
  readonly #details = new DetailCollector();
  #all: readonly Machine[] = [];
  #groups: readonly (readonly string[])[] = [];
  #machinesAdded = 0;

  /** @param settled see `Timeline` */
  constructor(
    readonly setup: Setup,
    settled?: () => Promise<void>,
  ) {
    const { seed, founders = 3, delayMs = [10, 15] } = setup;
    this.timeline = new Timeline(settled);
    this.safety = new SafetyWatch(this.timeline);
    this.random = new Random(seed);
    const { timeline, random } = this;
    this.links = new Links(
      delayMs,
      timeline,
      random.fork(),
      (sent) => !this.machine(sent.to)?.isUp || this.loses?.(sent) === true,
    );
    this.network = new Network({
      links: this.links,
      checksIncarnation: true,
      isPunctual: true,
      timeline,
      journal: new Journal(timeline, storyLines),
      random: random.fork(),
    });
    const machines = Array.from({ length: founders }, () => this.add());
    const initialMembers = machines.map(({ id, address }) => ({ id, address }));
    for (const machine of machines) machine.initialMembers = initialMembers;
  }

  get machines(): readonly Machine[] {
    return this.#all;
  }

  get violations(): readonly SafetyViolation[] {
    return (Object.keys(safetyRules) as SafetyRule[]).flatMap((rule) => {
      const found = this.safety.violationOf(rule);
      return found === null ? [] : [{ rule, ...found }];
    });
  }

  machine(id: string): Machine | undefined {
    return this.#all.find((machine) => machine.id === id);
  }

  async begin(): Promise<void> {
    if (this.setup.fault) {
      const { coreFaults } = await import('@quorate/raft-sim/core-faults');
      const broken = coreFaults.find(({ name }) => name === this.setup.fault);
      if (broken) this.createCore = broken.createCore;
    }
    for (const machine of this.#all) void machine.start();
    await this.runUntil(Infinity, () => this.#all.every(({ node }) => node !== null));
  }

  add(): Machine {
    const machine = new Machine(this, this.#machinesAdded++);
    this.#all = [...this.#all, machine];
    return machine;
  }

  remove(machine: Machine): void {
    this.#all = this.#all.filter((other) => other !== machine);
  }

  /** Cuts all links between the groups until `heal`, also across restarts. Nodes that are not named form one more group. */
  partition(groups: readonly (readonly string[])[]): void {
    this.#groups = groups;
    for (const machine of this.#all) {
      machine.node?.faults.healAll();
      this.cutLinksOf(machine);
    }
  }

  heal(): void {
    this.partition([]);
  }

  cutLinksOf({ id, node }: Machine): void {
    const groupOf = (member: string) => this.#groups.find((group) => group.includes(member));
    for (const { id: peer } of this.#all) {
      if (groupOf(peer) === groupOf(id)) continue;
      const cut = { peer, direction: 'both', effect: { type: 'cut' } } as const;
      node?.faults.inject({ ...cut, owner: 'the playground', ttlMs: longestFaultMs });
    }
  }

  /** Never stops between two events of the same time, so that a time is enough to find the moment again. */
  async runUntil(time: number, isOver: () => boolean = () => false): Promise<void> {
    const { timeline } = this;
    timeline.expectPromises();
    await timeline.runUntil(time, () => {
      for (const machine of this.#all) this.#observe(machine);
      return timeline.nextAt !== timeline.now && isOver();
    });
  }

  prepare(request?: ClusterRequest): Promise<void> {
    return this.#requests.prepare(request);
  }

  answer(request: ClusterRequest): Promise<ClusterAnswer | null> {
    // Otherwise the next restart would bring back a partition that the visitor has healed.
    if (request.method === 'DELETE' && request.path.startsWith('/faults')) this.#groups = [];
    return this.#requests.answer(request);
  }

  intervene(action: Intervention): void {
    if (action.type === 'drop-message') this.links.drop(action.id);
    else this.machine(action.node)?.setElectionTimer(0);
  }

  takeDetails(): Details {
    return this.#details.take(this.links, this.#all);
  }

  #observe({ id, node }: Machine): void {
    if (node === null) return;
    this.#details.readLog(id, node);
    const seq = this.#lastEventSeq.get(node) ?? 0;
    if (seq === node.raft.lastEventSeq) return;
    this.#lastEventSeq.set(node, node.raft.lastEventSeq);
    for (const event of node.raft.eventsAfter(seq).events) {
      this.events.push({ ...event, node: id, at: this.timeline.now });
      renewLongestFault(node, event);
    }
    this.events.splice(0, this.events.length - maxEvents);
  }
}

function renewLongestFault({ faults }: RunningNode, event: RaftEvent): void {
  if (event.type !== 'fault-healed' || event.why !== 'expired') return;
  const { peer, direction, effect, owner, ttlMs } = event;
  if (ttlMs === longestFaultMs) faults.inject({ peer, direction, effect, owner, ttlMs });
}

/** How many of the latest entries are read from each log. A page shows the values of fewer entries. */
const latestEntries = 30;

/** Collects what only a simulation can show to a page. */
class DetailCollector {
  readonly #logEnds = new WeakMap<RunningNode, string>();
  readonly #entries = new Map<string, LogEntry>();

  /** Call this after each event: the only node with an entry may crash at the next one. */
  readLog(id: string, node: RunningNode): void {
    const { last, lastTerm, applied } = node.raft.marks;
    // An entry that is applied has its effect.
    const end = `${last}@${lastTerm} ${applied}`;
    if (this.#logEnds.get(node) === end) return;
    this.#logEnds.set(node, end);
    for (const entry of logPage(node.raft, node.store, { limit: latestEntries }).entries) {
      this.#entries.set(entryKey(id, entry.index, entry.term), entry);
    }
  }

  take(links: Links, machines: readonly Machine[]): Details {
    const entries = [...this.#entries];
    this.#entries.clear();
    return {
      entries,
      electionAt: new Map(machines.map(({ id, electionAt }) => [id, wallTime(electionAt)])),
      messages: links.messages.map((flight) => ({
        ...flight,
        message: tracedMessage(flight.message),
        sentAt: startTime + flight.sentAt,
        arrivesAt: startTime + flight.arrivesAt,
        lostAt: wallTime(flight.lostAt),
      })),
    };
  }
}

const wallTime = (ms: number | null) => (ms === null ? null : startTime + ms);
