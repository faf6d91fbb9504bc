import type { NodeId } from '../../core/entry.js';
import { failure } from '../failures.js';

/** Direction of a message, seen from this node. */
export type Direction = 'out' | 'in';

/** The effect of a fault on messages. */
export type FaultEffect =
  /** All messages are lost. */
  | { readonly type: 'cut' }
  /** Each message is delayed by `ms`, at most a minute. */
  | { readonly type: 'delay'; readonly ms: number }
  /** Each message is lost with this probability, 0 to 1. */
  | { readonly type: 'loss'; readonly chance: number }
  /**
   * The link is cut for `cutMs`, then works for `wholeMs`, and so on. Each may last from 50 ms to a minute.
   */
  | { readonly type: 'flap'; readonly cutMs: number; readonly wholeMs: number };

/** A request for a fault between this node and one peer. */
export interface FaultRequest {
  readonly peer: NodeId;
  readonly direction: Direction | 'both';
  readonly effect: FaultEffect;
  /** Who injected the fault. It is shown in lists and events. */
  readonly owner: string;
  /** Milliseconds until the fault expires, at most an hour. */
  readonly ttlMs: number;
}

/** An injected fault. */
export interface InjectedFault extends FaultRequest {
  readonly id: string;
}

/** An active fault. */
export interface Fault extends InjectedFault {
  /** Milliseconds until the fault expires. */
  readonly leftMs: number;
}

/** A fault began or ended. `healed`: ended by a call. `expired`: ended after its duration. */
export type FaultEvent =
  | ({ readonly type: 'fault-injected' } & InjectedFault)
  | ({ readonly type: 'fault-healed'; readonly why: 'healed' | 'expired' } & InjectedFault);

const MAX_DELAY_MS = 60_000;
const MIN_PHASE_MS = 50;
const MAX_PHASE_MS = 60_000;
const MAX_TTL_MS = 60 * 60_000;

/** @throws RaftError `invalid-argument` */
export function checkFault({ peer, owner, effect, ttlMs }: FaultRequest): void {
  must(peer !== '' && owner !== '', 'peer and owner must not be empty');
  must(ttlMs > 0 && ttlMs <= MAX_TTL_MS, `ttlMs must be above 0 and at most ${MAX_TTL_MS}`);
  if (effect.type === 'delay') {
    must(
      effect.ms > 0 && effect.ms <= MAX_DELAY_MS,
      `ms must be above 0 and at most ${MAX_DELAY_MS}`,
    );
  }
  if (effect.type === 'loss') {
    must(effect.chance > 0 && effect.chance <= 1, 'chance must be above 0 and at most 1');
  }
  if (effect.type === 'flap') {
    const isPhase = (ms: number) => ms >= MIN_PHASE_MS && ms <= MAX_PHASE_MS;
    must(
      isPhase(effect.cutMs) && isPhase(effect.wholeMs),
      `cutMs and wholeMs must be from ${MIN_PHASE_MS} to ${MAX_PHASE_MS}`,
    );
  }
}

function must(holds: boolean, rule: string): void {
  if (!holds) throw failure('invalid-argument', rule);
}
