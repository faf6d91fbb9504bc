import { History } from '../src/history/history.js';
import type { HistoryRecord } from '../src/history/record.js';
import { frame, status } from './fixtures.js';

export interface Machine {
  readonly name: string;
  /** How far its wall clock is ahead of the browser's. */
  errorMs: number;
  /** The least delay in each direction. */
  linkMs: number;
  /** What congestion adds to the delay of its reports. */
  lateMs: number;
  /** Page time minus its monotonic clock. */
  offset: number;
}

interface Conditions {
  readonly isBusy?: boolean;
  readonly paused?: Machine;
  readonly reportEveryMs?: number;
}

export const jitterMs = 30;

/** Machines with clocks of their own. Each has two nodes, which report a status and an event to a page at intervals. */
export class Machines {
  readonly history = new History();
  readonly machines: Machine[];
  /** How much faster the page's clock runs than all others. */
  driftPpm = 0;
  #now = 1_800_000_000_000;
  #inFlight: HistoryRecord[] = [];
  /** The last arrival on each open socket. A socket keeps its order. */
  readonly #sockets = new Map<string, number>();
  /** The true page time of each event, by its sequence number. */
  readonly #happened: number[] = [];

  constructor(
    machines: readonly Partial<Machine>[],
    private seed = 1,
  ) {
    this.machines = machines.map((one, at) => this.#boot({ name: `m${at}`, ...one }));
  }

  /** A busy page takes all reports at the end. The first node of a paused machine sends its last report at the end. */
  run(ms: number, { isBusy, paused, reportEveryMs = 250 }: Conditions = {}): this {
    const [start, end] = [this.#now, this.#now + ms];
    const gainedMs = (reportEveryMs * this.driftPpm) / 1e6;
    for (; this.#now < end; this.#now += reportEveryMs) {
      for (const machine of this.machines) {
        if (machine !== paused) this.#report(machine, 'a', 0);
        else if (this.#now === start) this.#report(machine, 'a', 0, end);
        this.#report(machine, 'b', 1);
        machine.offset += gainedMs;
        machine.errorMs -= gainedMs;
      }
    }
    const arrived = this.#inFlight.filter(({ t }) => t <= this.#now).sort((a, b) => a.t - b.t);
    this.#inFlight = this.#inFlight.filter(({ t }) => t > this.#now);
    for (const record of arrived) this.history.take(isBusy ? { ...record, t: this.#now } : record);
    return this;
  }

  /** A machine's reports are late for a while. */
  congest(machine: Machine, lateMs: number, ms: number): this {
    machine.lateMs = lateMs;
    this.run(ms, { reportEveryMs: 2_000 });
    machine.lateMs = 0;
    return this.run(lateMs);
  }

  /** The machine's nodes get new connections, and so new round trips. */
  restart({ name }: Machine): this {
    for (const letter of ['a', 'b']) this.#sockets.delete(name + letter);
    return this;
  }

  /** For the page, the machine falls silent, and another one with the same wall clock appears. */
  reboot(machine: Machine): this {
    const { name, errorMs, linkMs } = machine;
    Object.assign(machine, this.#boot({ name: `r${name}`, errorMs, linkMs }));
    return this;
  }

  /** Time passes, but not on the monotonic clocks of these machines. */
  suspend(ms: number, machines: readonly Machine[]): this {
    this.#now += ms;
    for (const machine of machines) machine.offset += ms;
    return this;
  }

  /** The browser sleeps with these machines, and then reconnects. */
  sleep(ms: number, machines: readonly Machine[]): this {
    this.#sockets.clear();
    return this.suspend(ms, machines);
  }

  setBrowserClock(aheadMs: number): this {
    for (const machine of this.machines) machine.errorMs -= aheadMs;
    return this.sleep(aheadMs, this.machines);
  }

  /** The stored events of a machine in their true order, each with the error of its page time. */
  eventsOf({ name }: Machine) {
    return this.history.events
      .between(-Infinity, Infinity)
      .flatMap((entry) => (entry.kind === 'event' && entry.node.startsWith(name) ? entry : []))
      .sort((one, other) => one.event.seq - other.event.seq)
      .map((entry) => ({ ...entry, errorMs: entry.t - this.#happened[entry.event.seq - 1]! }));
  }

  get lastErrors(): number[] {
    return this.machines.map((machine) => this.eventsOf(machine).at(-1)!.errorMs);
  }

  #boot(machine: Partial<Machine> & Pick<Machine, 'name'>): Machine {
    return { errorMs: 0, linkMs: 2, lateMs: 0, offset: this.#now - 50_000, ...machine };
  }

  #report(machine: Machine, letter: string, afterMs: number, notBefore = 0): void {
    const { name, errorMs, linkMs, lateMs, offset } = machine;
    const [node, sentAt, origin] = [name + letter, this.#now + afterMs, afterMs * 7_000];
    const times = { at: sentAt - offset - origin, time: sentAt + errorMs };
    const before = this.#sockets.get(node);
    this.seed = (this.seed * 48_271 + 1) % 2_147_483_647;
    const t = Math.max(sentAt + linkMs + lateMs + (this.seed % jitterMs), before ?? 0, notBefore);
    this.#sockets.set(node, t);
    const sent = { ...frame(status(node), node), ...times, clock: { machine: name, origin } };
    const sentAfter = before === undefined ? sentAt - linkMs : -Infinity;
    const events = [{ seq: this.#happened.push(sentAt), ...times, type: 'x', text: '' }];
    this.#inFlight.push(
      { t, kind: 'frame', node, frame: sent, sentAfter },
      { t, kind: 'events', node, batch: { run: node, dropped: 0, events } },
    );
  }
}
