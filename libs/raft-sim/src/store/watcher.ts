import {
  type Cursor,
  parseCursor,
  type Selection,
  selects,
  type WatchedChange,
  type WatchEvent,
} from '@quorate/contract';
import type { Watch } from '@quorate/services';
import { rules } from '../oracles/rules.js';
import type { Random, Span } from '../time/random.js';
import { WorkloadLedger } from '../workload/workload-ledger.js';
import type { Cluster } from '../world/cluster.js';
import type { Process } from '../world/world.js';
import {
  type Effect,
  inWords,
  keyGone,
  keySet,
  lockChanged,
  mismatch,
  subjectOf,
} from './effect.js';
import { SimStore } from './sim-store.js';

const connectedMs: Span = [200, 7000];
const pauseMs: Span = [0, 2000];
const openTimeoutMs = 1000;
const cutChance = 0.05;
const fullChance = 0.1;

interface Connection {
  readonly process: Process;
  watch?: Watch;
  /** The start of an incomplete event. */
  text: string;
}

/** A client that watches at any node, reads slowly, loses its connection at any byte, and resumes. It checks each event. */
export class Watcher {
  private cursor: Cursor | null = null;
  private connection: Connection | null = null;
  private readonly random: Random;

  /** @param effects those of each committed entry, by its index */
  constructor(
    private readonly cluster: Cluster,
    private readonly effects: readonly (readonly Effect[])[],
    private readonly selection: Selection,
  ) {
    this.random = cluster.world.random.fork();
    this.connectLater();
  }

  /** Whether it has seen all selected changes. */
  get isCurrent(): boolean {
    return this.between(this.cursor?.index ?? 0, Infinity).length === 0;
  }

  private connectLater(): void {
    this.cluster.world.timeline.after(this.random.early(pauseMs), () => this.connect());
  }

  private connect(): void {
    const { process } = this.random.pick(this.cluster.nodes);
    if (process === null) return this.connectLater();
    const connection = { process, text: '' };
    this.connection = connection;
    const leave = () => this.leave(connection);
    process.lifetime.enter(() => {
      process.raft.read(() => this.open(connection), { timeoutMs: openTimeoutMs }).catch(leave);
    });
    this.cluster.world.timeline.after(this.random.early(connectedMs), leave);
  }

  private open(connection: Connection): void {
    const { ledger, raft } = connection.process;
    const { clusterId } = raft.status;
    const store = ledger instanceof WorkloadLedger ? ledger.machine : null;
    if (connection !== this.connection || clusterId === null || !(store instanceof SimStore)) {
      return;
    }
    store.runsIn(connection.process);
    connection.watch = store.open(
      { selection: this.selection, clusterId, after: this.cursor },
      { write: (text) => this.receive(connection, text), end: () => this.leave(connection) },
    );
  }

  private leave(connection: Connection): void {
    if (connection !== this.connection) return;
    this.connection = null;
    this.later(connection, 0, (watch) => watch.close());
    this.connectLater();
  }

  /** Returns whether there is room for more. */
  private receive(connection: Connection, text: string): boolean {
    const { random } = this;
    if (connection !== this.connection) return false;
    const isCut = random.chance(cutChance);
    const arrived = isCut ? text.slice(0, random.integer([0, text.length])) : text;
    const events = (connection.text + arrived).split('\n\n');
    connection.text = events.pop() ?? '';
    for (const event of events) this.take(connection.process, event);
    if (isCut) this.leave(connection);
    if (!random.chance(fullChance)) return true;
    this.later(connection, random.early(pauseMs), (watch) => watch.drained());
    return false;
  }

  private later(
    { process, watch }: Connection,
    delayMs: number,
    act: (watch: Watch) => void,
  ): void {
    if (watch === undefined) return;
    this.cluster.world.timeline.after(delayMs, () => process.lifetime.enter(() => act(watch)));
  }

  private take({ id }: Process, text: string): void {
    const { journal } = this.cluster.world;
    const event = JSON.parse(fieldOf(text, 'data: ')) as WatchEvent;
    if (event.type === 'end') return;
    journal.counts.watchEvents++;
    const after = this.cursor?.index ?? 0;
    this.cursor = parseCursor(fieldOf(text, 'id: '));
    const name = `the ${event.type} event ${event.index} from ${id}, after ${after}`;
    journal.log('watcher', () => name);
    const problem = this.problemOf(event, after);
    if (problem !== null) journal.violate(rules.watches, `${name}, ${problem}`);
  }

  private problemOf(event: Exclude<WatchEvent, { type: 'end' }>, after: number): string | null {
    const { index } = event;
    if (index !== this.cursor?.index) return 'has another index in its id';
    if (index < after || index >= this.effects.length) return 'goes back, or is not committed';
    if (event.type === 'reset') {
      if (after > 0 && event.reason !== 'history-missing') return `has the reason ${event.reason}`;
      const latest = new Map(this.between(0, index).map((effect) => [subjectOf(effect), effect]));
      const keys = event.items.map((item) => keySet(item.key, item));
      const locks = event.locks.map((holder) => lockChanged(holder.name, holder));
      return mismatch(
        [...keys, ...locks],
        [...latest.values()].filter(({ content }) => content !== null),
      );
    }
    const skipped = this.between(after, index - 1);
    if (skipped.length > 0) return `skips ${inWords(skipped)}`;
    return mismatch(
      event.type === 'change' ? event.changes.map(effectOf) : [],
      this.between(after, index),
    );
  }

  private between(after: number, upTo: number): Effect[] {
    return this.effects
      .slice(after + 1, upTo + 1)
      .flat()
      .filter((effect) => selects(this.selection, effect));
  }
}

function fieldOf(event: string, start: string): string {
  return event
    .split('\n')
    .flatMap((line) => (line.startsWith(start) ? line.slice(start.length) : []))
    .join('\n');
}

function effectOf(change: WatchedChange): Effect {
  if (change.type === 'lock') return lockChanged(change.name, change.holder);
  return change.type === 'set' ? keySet(change.key, change) : keyGone(change.type, change.key);
}
