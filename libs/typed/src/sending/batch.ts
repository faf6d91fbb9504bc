import { RaftError, type SteadyClock } from '@quorate/raft';
import { CommandFailure, fingerprintOf, type NodeInternals } from '@quorate/raft/typed-support';
import type { Fence } from '../action-options.js';
import {
  actionFailed,
  argumentsOf,
  type Call,
  callsText,
  errorAnswer,
  final,
  isObject,
  resultAnswer,
} from '../calls.js';
import { emptyChange, encodeChange, type KeptAnswer, tooLarge } from '../changes/change.js';
import { Workspace } from '../changes/workspace.js';
import { BuiltIns } from '../drafts/built-ins.js';
import { synchronous } from '../drafts/transaction.js';
import { isLarge } from '../named/quota.js';
import type { TypedMachine } from '../typed-machine.js';
import { warnOfLargeResult } from './large-result.js';
import { type CallReply, keptReply, type Waiting } from './waiting-calls.js';

/** A batch takes no further calls after this time, so that it fits into a turn, or with this many characters of results. */
const limit = { runMs: 100, characters: 1024 * 1024 };

/** One run of the first waiting calls. Their replies hold only if the log accepts the change. */
export interface BatchRun {
  /** The calls that have run, in their order. */
  readonly replies: readonly (readonly [Waiting, CallReply])[];
  readonly change: Uint8Array;
}

export interface BatchParts {
  readonly machine: TypedMachine;
  readonly clock: Pick<SteadyClock, 'now'>;
  readonly failures: NodeInternals['failures'];
}

/** Runs at least the first of the calls on the applied state, which it leaves as it is. */
export function runBatch(calls: readonly Waiting[], parts: BatchParts): BatchRun {
  if (!calls[0]?.metFullStore) return runTogether(calls, parts);
  // Each call runs alone, so that one that fits does not fail with the others. The first with a change ends the batch.
  const end = parts.clock.now() + limit.runMs;
  const replies: BatchRun['replies'][number][] = [];
  for (const call of calls) {
    if (!call.metFullStore) break;
    const run = runTogether([call], parts);
    replies.push(...run.replies);
    if (run.change.length > 0 || parts.clock.now() >= end) return { replies, change: run.change };
  }
  return { replies, change: emptyChange };
}

function runTogether(calls: readonly Waiting[], parts: BatchParts): BatchRun {
  const { machine } = parts;
  const { replies, change } = BuiltIns.during((builtIns) => runAll(calls, parts, builtIns));
  const mayNotFit =
    change !== null && (calls[0]?.metFullStore === true || isLarge(change, machine.shared));
  const refusal = mayNotFit ? machine.quotaRefusalOf(change) : null;
  if (change !== null && refusal === null) return { replies, change };
  if (replies.length > 1) return runTogether(calls.slice(0, replies.length >> 1), parts);
  return {
    replies: replies.map(([call]) => [
      call,
      { error: refusal ?? actionFailed(call.action, tooLarge()) },
    ]),
    change: emptyChange,
  };
}

/** Its drafts can be collected when it returns, before the change is measured. */
function runAll(calls: readonly Waiting[], parts: BatchParts, builtIns: BuiltIns) {
  const batch = new Batch(parts, builtIns);
  const end = parts.clock.now() + limit.runMs;
  const replies: [Waiting, CallReply][] = [];
  for (const call of calls) {
    replies.push([call, batch.add(call)]);
    if (batch.characters >= limit.characters || parts.clock.now() >= end) break;
  }
  return { replies, change: batch.change() };
}

class Batch {
  characters = 0;
  private readonly workspace: Workspace;
  private readonly reports: string[] = [];
  private readonly keys = new Map<string, KeptAnswer>();
  private readonly fences: Fence[] = [];

  constructor(
    private readonly parts: BatchParts,
    private readonly builtIns: BuiltIns,
  ) {
    this.workspace = new Workspace(parts.machine.stored.root);
  }

  add(waiting: Waiting): CallReply {
    const { abandoned, key } = waiting;
    if (abandoned !== undefined) return { error: abandoned };
    if (key !== undefined) return this.runOnce(waiting, key);
    return this.lostLock(waiting) ?? this.run(waiting);
  }

  private run({ action, act, call, args: scalars }: Waiting): CallReply {
    try {
      const {
        result: { answer, isView },
        hasChanged,
      } = this.workspace.run(
        (state, transaction) => {
          const marked = transaction.run?.markedCall;
          const args =
            marked === undefined && scalars
              ? scalars
              : argumentsOf(JSON.parse(marked ?? call) as Call);
          const result = synchronous(act(state, ...args));
          return {
            answer: resultAnswer(result),
            isView: isObject(result) && transaction.baseOf(result) !== result,
          };
        },
        call,
        this.builtIns,
      );
      if (hasChanged && isView) warnOfLargeResult(action, answer);
      if (typeof answer === 'string') this.characters += answer.length;
      if (hasChanged) this.reports.push(call, JSON.stringify(answer));
      return { answer };
    } catch (error) {
      return { error: actionFailed(action, error) };
    }
  }

  private runOnce(waiting: Waiting, key: string): CallReply {
    const fingerprint = fingerprintOf(Buffer.from(callsText([waiting.call])));
    const earlier = this.earlierReply(key);
    if (earlier !== null) {
      if (earlier.fingerprint === fingerprint) return earlier.reply;
      return { error: this.parts.failures.refusedBySessions('key-reused', false) };
    }
    const lost = this.lostLock(waiting);
    if (lost !== null) return lost;
    const reply = this.run(waiting);
    const answer = 'error' in reply ? errorAnswer(reply.error.cause) : reply.answer;
    this.keys.set(key, [key, fingerprint, answer]);
    return reply;
  }

  /** null if it is too large. */
  change(): Uint8Array | null {
    const { reports, keys, fences, workspace } = this;
    if (reports.length + keys.size + fences.length === 0) return emptyChange;
    const change = {
      patch: workspace.patch(),
      ...(keys.size > 0 && { keys: [...keys.values()] }),
      ...(fences.length > 0 && { fences }),
    };
    return encodeChange(change, reports);
  }

  /** Only the log judges the first run, because this replica may not have applied the grant yet. After that run, it has. */
  private lostLock({ action, fence, hasRun }: Waiting): CallReply | null {
    if (fence === undefined) return null;
    if (!hasRun || this.parts.machine.holds(fence)) {
      this.fences.push(fence);
      return null;
    }
    const message = `the fence of ${action} no longer holds the lock '${fence.lock}'. Nothing was changed. Take the lock again.`;
    return { error: new RaftError('lock-lost', message, final) };
  }

  private earlierReply(key: string): { fingerprint: number; reply: CallReply } | null {
    const own = this.keys.get(key);
    if (own !== undefined) return { fingerprint: own[1], reply: { answer: own[2] } };
    const kept = this.parts.machine.keys?.find(key);
    if (kept === undefined) return null;
    const { fingerprint, answer } = kept;
    const { result } = answer;
    // A logged call that came after the end of its call log was rejected, and has not used its key.
    if (typeof result === 'boolean') return null;
    if (!(result instanceof CommandFailure)) {
      return { fingerprint, reply: keptReply(result) };
    }
    return {
      fingerprint,
      reply: { error: this.parts.failures.commandFailed(answer, result) },
    };
  }
}
