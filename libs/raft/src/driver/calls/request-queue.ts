import type { NodeId } from '../../core/entry.js';
import type { Input } from '../../core/input.js';
import type { Refusal } from '../../core/message.js';
import type { NodeContext } from '../context.js';
import type { CallOwner, Read, Single } from './call.js';

/** Calls that were sent to the core as one request. */
export interface SubmittedCalls<C> {
  readonly id: number;
  readonly calls: readonly C[];
  /** The leader when the request was sent. It has to answer. */
  readonly leader: NodeId | null;
}

/**
 * Requests that the core has not answered yet, in the order in which they were sent. Answers usually arrive in the
 * same order. An array and not a Map, for the reason given at `OpenCalls`.
 */
export class Unanswered<H extends SubmittedCalls<unknown>> {
  private requests: H[] = [];

  get size(): number {
    return this.requests.length;
  }

  get all(): readonly H[] {
    return this.requests;
  }

  add(handed: H): void {
    this.requests.push(handed);
  }

  /** Removes and returns the request with this id. undefined if it was removed because its calls had ended. */
  take(id: number): H | undefined {
    const at = this.requests.findIndex((handed) => handed.id === id);
    return at === -1 ? undefined : this.requests.splice(at, 1)[0];
  }

  /** Removes and returns all requests for which the condition holds. */
  takeWhere(isWanted: (handed: H) => boolean): readonly H[] {
    const taken: H[] = [];
    const left: H[] = [];
    for (const handed of this.requests) (isWanted(handed) ? taken : left).push(handed);
    this.requests = left;
    return taken;
  }

  clear(): void {
    this.requests = [];
  }
}

type RequestInput = Extract<Input, { readonly id: number }>;

/** Calls of one kind that wait to be sent to the core, or for its answer. */
export abstract class RequestQueue<C extends Read | Single> {
  /** Calls for the next `flush`. */
  private queue: C[] = [];
  /** Calls that were refused for a temporary reason. They are sent again when the reason may have ended. */
  private refused: C[] = [];
  private readonly handed = new Unanswered<SubmittedCalls<C>>();

  constructor(
    protected readonly driver: Pick<
      NodeContext,
      'leaderId' | 'isLeaderCutOff' | 'replica' | 'staleness' | 'step'
    >,
    protected readonly calls: Pick<CallOwner<unknown>, 'newId' | 'flushSoon' | 'refuse' | 'serve'>,
  ) {}

  /** Whether the core still has to answer a call. */
  get hasUnanswered(): boolean {
    return this.handed.size > 0;
  }

  awaitsAnswerFrom(leader: NodeId): boolean {
    return this.handed.all.some((request) => request.leader === leader);
  }

  add(call: C): void {
    this.queue.push(call);
    this.calls.flushSoon();
  }

  /** Sends all waiting calls to the core. */
  abstract flush(): void;

  /** The core has answered this request. Returns its calls, or none if all of them had already ended. */
  answered(id: number): readonly C[] {
    return this.handed.take(id)?.calls ?? [];
  }

  putBack(call: C, refusal: Refusal): void {
    call.refusal = refusal;
    this.refused.push(call);
  }

  /** Sends calls again that were refused for a temporary reason. */
  retry(): void {
    const { refused } = this;
    this.refused = [];
    for (const call of refused) this.add(call);
  }

  /** Removes and returns unanswered calls. `isLost` gets the leader that they were sent to. */
  takeLost(isLost: (leader: NodeId | null) => boolean): readonly C[] {
    return this.handed.takeWhere(({ leader }) => isLost(leader)).flatMap(({ calls }) => calls);
  }

  /** Removes calls that have already ended. */
  tidy(): void {
    this.handed.takeWhere(({ calls }) => calls.every(({ open }) => !open));
    this.refused = this.refused.filter(({ open }) => open);
  }

  clear(): void {
    this.queue = [];
    this.refused = [];
    this.handed.clear();
  }

  /** Returns the waiting calls that are still open. The caller sends them. */
  protected takeWaiting(): readonly C[] {
    const waiting = this.queue.filter(({ open }) => open);
    this.queue = [];
    return waiting;
  }

  /** Sends one request for these calls. */
  protected hand(calls: readonly C[], input: RequestInput, forward: boolean): void {
    if (forward && this.driver.isLeaderCutOff) {
      for (const call of calls) this.calls.refuse(call, 'no-leader');
      return;
    }
    for (const call of calls) {
      call.refusal = null;
      // From now on it may reach a leader.
      if (call.kind === 'single') call.outcome = 'unknown';
    }
    this.handed.add({ id: input.id, calls, leader: this.driver.leaderId });
    this.driver.step(input);
  }
}

/** Calls that are sent to the core one by one: bootstrap, membership change, leadership transfer, campaign. */
export class AdminRequestQueue extends RequestQueue<Single> {
  flush(): void {
    for (const call of this.takeWaiting()) {
      this.hand([call], { ...call.order, id: this.calls.newId() }, call.forward);
    }
  }
}
