import { checkOptions } from '../../check-options.js';
import { synchronous } from '../../replica/async-methods.js';
import type { Proposed } from '../../replica/proposed.js';
import { retryKeyOf } from './appended-commands.js';
import { bounded } from './bounded.js';
import {
  type CallTerms,
  type Order,
  type Placed,
  Proposal,
  Read,
  type ReadNeeds,
  type Settle,
  Single,
} from './call.js';
import type { RaftError } from '../../errors.js';
import type { Failures } from './failures.js';
import type { Driver } from '../driver.js';
import { proposeOptions } from '../validate-options.js';
import type { CallOptions, Clock, ListOptions, ProposeOptions } from '../options.js';
import type { CommandList, ListOutcomes } from '../../replica/sessions/command-list.js';
import { encodeSessionEntry, type SessionEntry } from '../../replica/sessions/session-entry.js';
import { checkCommand, checkCounter, checkKey, checkTimeout, must } from '../settings.js';
import type { RaftExtensions } from '../../replica/state-machine.js';

export const defaultTimeoutMs = 5000;

/** Offers the calls of a node as promises. Each one ends with its response, its deadline or its abort signal. */
export class Caller<Result> {
  private closed = false;

  constructor(
    private readonly driver: Pick<Driver<Result>, 'calls' | 'failures'>,
    private readonly clock: Clock,
    private readonly extensions?: Pick<RaftExtensions, 'checkProposal' | 'delayProposal'>,
  ) {}

  get failures(): Failures {
    return this.driver.failures;
  }

  /** Rejects all further calls. Calls in flight continue. */
  close(): void {
    this.closed = true;
  }

  /** Checks the options and sets the deadline, which applies to all steps of the call together. @throws RaftError */
  begin(options: CallOptions): CallTerms {
    if (this.closed) throw this.driver.failures.stopped({ outcome: 'not-applied' });
    const { timeoutMs = defaultTimeoutMs, forward = true, signal } = options;
    checkTimeout(timeoutMs);
    return { timeoutMs, deadline: this.clock.now() + timeoutMs, forward, signal };
  }

  /** @throws if this command must not be proposed */
  check(command: Uint8Array): void {
    checkCommand(command);
    this.checkProposal(command);
  }

  private checkProposal(command: Uint8Array): void {
    synchronous('raftExtensions.checkProposal', this.extensions?.checkProposal?.(command));
  }

  /** Not `async`, because that creates two more promises for each of the many proposals. */
  propose(command: Uint8Array, options: ProposeOptions): Promise<Proposed<Result>> {
    return new Promise((resolve, reject) => {
      checkOptions('propose', options, proposeOptions);
      checkCommand(command);
      const entry = sessionEntryOf(command, options);
      const placed = options.placed && orElse(reject, options.placed);
      const terms = this.begin(options);
      const settle = { resolve, reject };
      const proposal = entry
        ? sessionProposal(entry, terms, settle, placed)
        : new Proposal({ type: 'command', data: command }, terms, settle, { placed });
      const send = () => {
        this.checkProposal(command);
        options.chain?.add(proposal);
        this.driver.calls.submit(proposal);
      };
      const delay = this.extensions?.delayProposal?.(command);
      if (delay) this.prepare(delay, terms).then(send).catch(reject);
      else send();
    });
  }

  async proposeList(list: CommandList, options: ListOptions): Promise<ListOutcomes<Result>> {
    const terms = this.begin(options);
    const [first] = list.commands;
    const delay = first && this.extensions?.delayProposal?.(first.data);
    if (delay) await this.prepare(delay, terms);
    for (const { data } of list.commands) this.check(data);
    const { result } = await new Promise<Proposed<unknown>>((resolve, reject) => {
      const proposal = sessionProposal<Result>({ type: 'list', ...list }, terms, {
        resolve,
        reject,
      });
      checkCommand(proposal.command.data);
      options.chain?.add(proposal);
      this.driver.calls.submit(proposal);
    });
    // `Calls.endList` gives a list this result.
    return result as ListOutcomes<Result>;
  }

  /** Proposes a command that is applied once. It is sent again after an unknown outcome, until the deadline. */
  appendOnce(entry: SessionEntry, terms: CallTerms): Promise<Proposed<Result>> {
    return new Promise((resolve, reject) => {
      this.driver.calls.submit(sessionProposal(entry, terms, { resolve, reject }));
    });
  }

  read<T>(query: () => T, needs: ReadNeeds, terms: CallTerms, settle: Settle<T>): void {
    this.driver.calls.submit(new Read(query, needs, terms, settle));
  }

  /** Sends a request of the kind `single`. Resolves with its log entry, or null if it has none. */
  order(order: Order, terms: CallTerms): Promise<Placed | null> {
    return new Promise((resolve, reject) => {
      this.driver.calls.submit(new Single(order, terms, { resolve, reject }));
    });
  }

  /** Waits for work outside of the core. @param outcome of the call if it ends first, while the work continues */
  prepare<T>(
    work: Promise<T>,
    terms: CallTerms,
    outcome: RaftError['outcome'] = 'not-applied',
  ): Promise<T> {
    const { failures } = this.driver;
    const call = { timeoutMs: terms.timeoutMs, outcome };
    return bounded(work, {
      clock: this.clock,
      timeoutMs: terms.deadline - this.clock.now(),
      signal: terms.signal,
      timedOut: () => failures.deadline(call),
      aborted: (reason) => failures.aborted(call, reason),
    });
  }
}

function sessionProposal<Result>(
  entry: SessionEntry,
  terms: CallTerms,
  settle: Settle<Proposed<Result>>,
  placed?: ProposeOptions['placed'],
): Proposal<Result> {
  const isList = entry.type === 'list';
  return new Proposal({ type: 'session', data: encodeSessionEntry(entry) }, terms, settle, {
    repeatable: !isList || entry.session !== 0,
    retryKey: retryKeyOf(entry),
    commands: isList ? entry.commands.length : 1,
    placed,
  });
}

/** null for a command without a key or a session. @throws RaftError `invalid-argument` */
function sessionEntryOf(
  data: Uint8Array,
  { key, keyOwner: owner, session }: ProposeOptions,
): SessionEntry | null {
  if (key !== undefined) {
    checkKey(key);
    must(session === undefined, 'key', 'left out for a command of a session');
    return { type: 'keyed', key, owner, data };
  }
  if (session === undefined) return null;
  const { id, sequence, acknowledgedBelow } = session;
  checkCounter('session.id', id);
  checkCounter('session.sequence', sequence);
  checkCounter('session.acknowledgedBelow', acknowledgedBelow);
  must(acknowledgedBelow <= sequence, 'session.acknowledgedBelow', 'at most session.sequence');
  return { type: 'command', session: id, sequence, acknowledgedBelow, data };
}

/** Passes errors of `call` to `failed`. So an error in the caller's own callback is reported to the caller. */
function orElse<A extends unknown[]>(
  failed: (error: unknown) => void,
  call: (...args: A) => void,
): (...args: A) => void {
  return (...args) => {
    try {
      call(...args);
    } catch (error) {
      failed(error);
    }
  };
}
