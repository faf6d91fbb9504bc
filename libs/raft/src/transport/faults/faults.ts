import type { NodeId } from '../../core/entry.js';
import { failure, transportClosed } from '../failures.js';
import { checkFault } from './fault.js';
import type { Direction, Fault, FaultEvent, FaultRequest, InjectedFault } from './fault.js';

const MAX_FAULTS = 64;

/** An active fault and its start time. */
interface ActiveFault {
  readonly fault: InjectedFault;
  readonly since: number;
  readonly expiry: NodeJS.Timeout;
}

/** The effect of all active faults on one message. */
export interface Effect {
  /** The fault that loses the message; null if none does. */
  readonly lostBy: InjectedFault | null;
  readonly delayMs: number;
}

const unaffected: Effect = { lostBy: null, delayMs: 0 };

/** The injected faults of one transport. They lose or delay messages, and do not affect connections. */
export class Faults {
  private active: readonly ActiveFault[] = [];
  private lastId = 0;
  private closed = false;

  /**
   * @param report called when a fault begins or ends
   * @param random numbers in [0, 1) that decide which messages are lost
   */
  constructor(
    private readonly report: (event: FaultEvent) => void,
    private readonly random: () => number,
  ) {}

  /**
   * Begins a fault. If several faults affect a message, their effects add up.
   * @throws RaftError `invalid-argument` if the request is invalid or 64 faults are active; `stopped` if the
   *   transport is closed
   */
  inject(request: FaultRequest): Fault {
    checkFault(request);
    if (this.closed) throw transportClosed();
    if (this.active.length >= MAX_FAULTS) {
      throw failure(
        'invalid-argument',
        `${MAX_FAULTS} faults are active, which is the limit: end some first`,
      );
    }
    const fault = { ...request, id: `f${++this.lastId}` };
    const expiry = setTimeout(() => this.end(one, 'expired'), fault.ttlMs);
    const one: ActiveFault = { fault, since: performance.now(), expiry };
    this.active = [...this.active, one];
    this.report({ type: 'fault-injected', ...fault });
    return asSeen(one);
  }

  /** The active faults. */
  list(): readonly Fault[] {
    return this.active.map(asSeen);
  }

  /** Ends one fault. @returns false if it is not active */
  heal(id: string): boolean {
    const one = this.active.find(({ fault }) => fault.id === id);
    if (one === undefined) return false;
    this.end(one, 'healed');
    return true;
  }

  /** Ends all faults, of all owners. */
  healAll(): void {
    for (const one of this.active) this.end(one, 'healed');
  }

  /** Drops all faults without events, and rejects new ones. @internal */
  close(): void {
    this.closed = true;
    for (const { expiry } of this.active) clearTimeout(expiry);
    this.active = [];
  }

  /** The effect of the active faults on a message that is sent or received now. @internal */
  effectOn(peer: NodeId, direction: Direction): Effect {
    if (this.active.length === 0) return unaffected;
    let lostBy: InjectedFault | null = null;
    let delayMs = 0;
    for (const one of this.between(peer, direction)) {
      const { effect } = one.fault;
      if (effect.type === 'delay') delayMs += effect.ms;
      else if (lostBy === null && this.takes(one)) lostBy = one.fault;
    }
    return { lostBy, delayMs };
  }

  /** A fault that loses all messages now; null if there is none. @internal */
  cutBy(peer: NodeId, direction: Direction): InjectedFault | null {
    return this.between(peer, direction).find(cuts)?.fault ?? null;
  }

  private takes(one: ActiveFault): boolean {
    const { effect } = one.fault;
    return effect.type === 'loss' ? this.random() < effect.chance : cuts(one);
  }

  private between(peer: NodeId, direction: Direction): readonly ActiveFault[] {
    return this.active.filter(
      ({ fault }) =>
        fault.peer === peer && (fault.direction === 'both' || fault.direction === direction),
    );
  }

  private end(one: ActiveFault, why: 'healed' | 'expired'): void {
    clearTimeout(one.expiry);
    this.active = this.active.filter((other) => other !== one);
    this.report({ type: 'fault-healed', why, ...one.fault });
  }
}

/** Whether a fault loses all messages now. */
function cuts({ fault: { effect }, since }: ActiveFault): boolean {
  if (effect.type !== 'flap') return effect.type === 'cut';
  const { cutMs, wholeMs } = effect;
  return (performance.now() - since) % (cutMs + wholeMs) < cutMs;
}

function asSeen({ fault, since }: ActiveFault): Fault {
  return { ...fault, leftMs: Math.max(0, since + fault.ttlMs - performance.now()) };
}
