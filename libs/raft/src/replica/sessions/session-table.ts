import type { Entry } from '../../core/entry.js';
import { synchronous } from '../async-methods.js';
import type { Proposed } from '../proposed.js';
import type { Command, LogPlace, RaftExtensions } from '../state-machine.js';
import { AppliedList, type Applied } from './applied.js';
import { OnceClaims } from './claims.js';
import { Jobs, runKey } from './jobs.js';
import {
  copyOf,
  fingerprintOf,
  LargeResults,
  opened,
  renew,
  withResult,
  type KeptResult,
  type LargeResult,
  type SessionState,
} from './kept-result.js';
import { KeyedResults } from './keyed-results.js';
import { decodeSessionEntry, type SessionEntry } from './session-entry.js';
import type { SessionEvent, SessionsStatus } from './session-event.js';
import type { SessionSnapshot } from './session-snapshot.js';
import { maxKeptBytes, sessionRules, type SessionRules } from './session-rules.js';

export interface SessionTablePorts<Result> {
  apply(command: Command): Result;
  /** Returns a result that can be kept, because later commands do not change it. */
  detach(answer: Proposed<Result>): Proposed<Result>;
  readonly extensions: Pick<
    RaftExtensions,
    'commandSkipped' | 'listApplied' | 'maxKeptResultBytes' | 'otherEncoding' | 'sessionEnded'
  >;
  tell(event: SessionEvent): void;
  timePassed(at: LogPlace): void;
  resultBytes(result: Result): number;
  /** Replaces a result that is dropped for its size. */
  readonly droppedResult: Result;
}

type EntryOf<Type extends SessionEntry['type']> = Extract<SessionEntry, { type: Type }>;
type Place = Pick<Entry, 'index' | 'term'>;
type CommandDraft = Command & { isInList?: true };

/** Cluster time stops here, so that it can always be encoded. Real clusters never reach it. */
const maxClusterTime = 2 ** 47;

/**
 * Applies each command to the state machine once, however often it is in the log (thesis §6.3). The table is
 * a replicated state machine itself: its content depends only on the entries. Sessions expire by a time that
 * only entries advance.
 */
export class SessionTable<Result> {
  private clusterTime = 0;
  private sessions = new Map<number, SessionState<Result>>();
  private keys = new KeyedResults<Result>();
  private claims = new OnceClaims();
  private jobs = new Jobs();
  private large = new LargeResults();
  /** The shortest TTL of all sessions. null if it has to be found again. */
  private sessionTtlMs: number | null = null;
  private ownerBytes = 0;

  constructor(
    private readonly ports: SessionTablePorts<Result>,
    private readonly rules: SessionRules = sessionRules,
  ) {}

  apply({ index, term, data }: Entry): Applied<Result> {
    const entry = decodeSessionEntry(data);
    if (entry === null) return 'malformed';
    const place = { index, term };
    switch (entry.type) {
      case 'register':
        return this.register(place, entry);
      case 'command':
        return this.command(place, entry);
      case 'list':
        return this.list(place, entry);
      case 'keep-alive':
        return this.keepAlive(place, entry);
      case 'close':
        return this.close(place, entry);
      case 'time':
        return this.advance(place, entry);
      case 'claim':
        return this.claim(place, entry);
      case 'run':
        return this.run(place, entry);
      case 'keyed':
        return this.keyed(place, entry);
    }
  }

  get clusterTimeMs(): number {
    return this.clusterTime;
  }

  /** Leaves out the small results of sessions, which their clients acknowledge soon. */
  get keptBytes(): number {
    return this.large.bytes + this.keys.bytes + this.ownerBytes;
  }

  get status(): SessionsStatus {
    const { sessions, keys, clusterTime } = this;
    return { count: sessions.size, keys: keys.size, clusterTimeMs: clusterTime };
  }

  /** The shortest TTL of all sessions and keys. null if there are none, so cluster time need not advance. */
  shortestTtlMs(): number | null {
    this.sessionTtlMs ??= Math.min(...Array.from(this.sessions.values(), ({ ttlMs }) => ttlMs));
    const keyTtlMs = this.keys.size + this.claims.size === 0 ? Infinity : this.rules.keyTtlMs;
    const shortest = Math.min(this.sessionTtlMs, keyTtlMs);
    return shortest === Infinity ? null : shortest;
  }

  findSession(id: number): Pick<SessionState<Result>, 'owner'> | undefined {
    return this.sessions.get(id);
  }

  findKey(key: string): KeptResult<Result> | undefined {
    return this.keys.find(key);
  }

  keepKey(key: string, fingerprint: number, answer: Proposed<Result>, owner?: string): void {
    this.keys.keep({ key, owner, since: this.clusterTime, fingerprint, answer }, this.large);
    if (this.countBytes(key, answer)) this.dropOldest();
    if (this.keys.size > this.rules.maxKeys) this.keys.evict(this.large);
  }

  /** The current content, for a snapshot. */
  image(): SessionSnapshot<Result> {
    const { clusterTime, sessions, keys } = this;
    return {
      clusterTime,
      sessions: Array.from(sessions.values(), copyOf),
      keys: keys.all(),
      claims: this.claims.all(),
      jobs: this.jobs.all(),
    };
  }

  replaceBy({ clusterTime, sessions, keys, claims, jobs }: SessionSnapshot<Result>): void {
    this.clusterTime = clusterTime;
    this.sessions = new Map(sessions.map((session) => [session.id, copyOf(session)]));
    this.keys = new KeyedResults(keys);
    this.claims = new OnceClaims(claims);
    this.jobs = new Jobs(jobs);
    this.sessionTtlMs = null;
    this.ownerBytes = sessions.reduce((sum, { owner = '' }) => sum + owner.length, 0);
    this.large = new LargeResults();
    // Results with the same index have the same session, or are all keyed. The sort is stable, so they keep their order.
    const results = [
      ...sessions.flatMap(({ id, kept }) => kept.map(({ answer }) => ({ owner: id, answer }))),
      ...keys.map(({ key, answer }) => ({ owner: key, answer })),
    ].sort((one, other) => one.answer.index - other.answer.index);
    for (const { owner, answer } of results) this.countBytes(owner, answer);
  }

  // --- one method for each kind of entry -----------------------------------------------------------

  /** Rejects a session over the limit instead of removing another one, because clients rely on theirs. */
  private register(place: Place, { ttlMs, owner }: EntryOf<'register'>): Applied<Result> {
    if (this.sessions.size >= this.rules.maxSessions) return 'overloaded';
    this.sessions.set(place.index, opened(place.index, ttlMs, owner));
    this.ownerBytes += owner?.length ?? 0;
    this.sessionTtlMs &&= Math.min(this.sessionTtlMs, ttlMs);
    this.ports.tell({ type: 'session-opened', session: place.index, open: this.sessions.size });
    return done(place);
  }

  private command(place: Place, entry: EntryOf<'command'>): Applied<Result> {
    const session = this.sessions.get(entry.session);
    if (session === undefined) return this.skip(place, 'session-expired');
    renew(session, this.large, entry.acknowledgedBelow);
    return this.once(session, entry.sequence, this.commandAt(place, entry.data, session.id));
  }

  private list(place: Place, entry: EntryOf<'list'>): Applied<Result> {
    const session = this.sessions.get(entry.session);
    if (session !== undefined) renew(session, this.large, entry.acknowledgedBelow);
    else if (entry.session !== 0) return this.skip(place, 'session-expired', entry.commands.length);
    const outcomes = entry.commands.map(({ sequence, data }) => {
      const command = this.commandAt(place, data, session?.id);
      command.isInList = true;
      return session === undefined ? this.perform(command) : this.once(session, sequence, command);
    });
    this.ports.extensions.listApplied?.(place.index);
    return { ...place, result: new AppliedList(outcomes) };
  }

  private once(session: SessionState<Result>, sequence: number, command: Command): Applied<Result> {
    const { kept } = session;
    if (sequence < session.acknowledgedBelow) return this.skip(command, 'session-sequence');
    const earlier = kept.find((result) => result.sequence === sequence);
    if (earlier !== undefined) {
      return this.skip(command, this.repeated(earlier, command.data) ?? 'session-sequence');
    }
    if (kept.length >= this.rules.maxKeptResults) return this.skip(command, 'overloaded');
    const answer = this.perform(command);
    kept.push({ sequence, fingerprint: fingerprintOf(command.data), answer });
    if (this.countBytes(session.id, answer)) this.dropOldest();
    return answer;
  }

  private keyed(place: Place, { key, owner, data }: EntryOf<'keyed'>): Applied<Result> {
    const earlier = this.keys.find(key);
    if (earlier !== undefined) {
      return this.skip(place, this.repeated(earlier, data) ?? 'key-reused');
    }
    const answer = this.perform(this.commandAt(place, data));
    this.keepKey(key, fingerprintOf(data), answer, owner);
    return answer;
  }

  /** Responds without the state machine: with a rejection, or with the result of the first attempt. */
  private skip({ index }: Place, answer: Applied<Result>, commands = 1): Applied<Result> {
    const reason = typeof answer === 'string' ? answer : 'repeat';
    for (let one = 0; one < commands; one++) this.ports.extensions.commandSkipped?.(index, reason);
    return answer;
  }

  /** The first result; null if it belongs to another command. */
  private repeated(earlier: KeptResult<Result>, data: Uint8Array): Proposed<Result> | null {
    const { fingerprint, answer } = earlier;
    if (fingerprint === fingerprintOf(data)) return answer;
    // An upgrade between two attempts may have changed the encoding.
    const other = this.ports.extensions.otherEncoding?.(data) ?? null;
    return other !== null && fingerprint === fingerprintOf(other) ? answer : null;
  }

  private claim(place: Place, { key, claimant }: Omit<EntryOf<'claim'>, 'type'>): Applied<Result> {
    const isFirst = this.claims.add({ key, claimant, since: this.clusterTime });
    this.claims.forget(this.clusterTime, this.rules);
    return isFirst ? done(place) : 'key-reused';
  }

  /** A run that is rejected because another is in progress leaves its period free. */
  private run(place: Place, entry: EntryOf<'run'>): Applied<Result> {
    const { job, start, olderKey, claimant, session } = entry;
    const key = runKey(job, start);
    const first = this.claims.claimantOf(key);
    if (first !== undefined) return first === claimant ? done(place) : 'key-reused';
    const before = this.jobs.get(job);
    const hasOlderClaim = (this.claims.claimantOf(olderKey) ?? claimant) !== claimant;
    if (hasOlderClaim || before.starts.includes(start)) return 'key-reused';
    if (session !== 0 && this.sessions.has(before.session)) return 'key-reused';
    if (session !== 0 && !this.sessions.has(session)) return 'session-expired';
    this.jobs.addRun(job, start, session, this.rules);
    return this.claim(place, { key, claimant });
  }

  private keepAlive(place: Place, entry: EntryOf<'keep-alive'>): Applied<Result> {
    const session = this.sessions.get(entry.session);
    if (session === undefined) return 'session-expired';
    renew(session, this.large);
    return done(place);
  }

  private close(place: Place, { session }: EntryOf<'close'>): Applied<Result> {
    // Closing is idempotent: a repeated close succeeds too.
    if (this.end(place, session)) {
      this.ports.tell({ type: 'session-closed', session, open: this.sessions.size });
    }
    return done(place);
  }

  /**
   * Sessions expire only here, so they expire at the same entry on every node. The client's last entry was
   * applied at an unknown time before this entry, so its idle time is counted from this entry.
   */
  private advance(place: Place, { elapsedMs }: EntryOf<'time'>): Applied<Result> {
    const now = Math.min(this.clusterTime + elapsedMs, maxClusterTime);
    this.clusterTime = now;
    let expired = 0;
    for (const session of this.sessions.values()) {
      const { id, idleSince, ttlMs } = session;
      if (idleSince === null) session.idleSince = now;
      else if (now - idleSince >= ttlMs && this.end(place, id)) expired++;
    }
    this.keys.expire(now - this.rules.keyTtlMs, this.large);
    this.claims.forget(now, this.rules);
    if (expired > 0) {
      this.ports.tell({ type: 'sessions-expired', expired, open: this.sessions.size });
    }
    this.ports.timePassed({ ...place, clusterTimeMs: now });
    return done(place);
  }

  /** Returns whether the session was open. */
  private end(place: Place, id: number): boolean {
    const session = this.sessions.get(id);
    if (session === undefined) return false;
    this.sessions.delete(id);
    this.ownerBytes -= session.owner?.length ?? 0;
    this.sessionTtlMs = null;
    for (const { answer } of session.kept) this.large.release(answer);
    synchronous(
      'raftExtensions.sessionEnded',
      this.ports.extensions.sessionEnded?.(id, { ...place, clusterTimeMs: this.clusterTime }),
    );
    return true;
  }

  /** Returns whether the result has a size. */
  private countBytes(owner: LargeResult['owner'], answer: Proposed<Result>): boolean {
    const bytes = this.ports.resultBytes(answer.result);
    if (bytes > 0) this.large.add({ answer, bytes: Math.ceil(bytes), owner });
    return bytes > 0;
  }

  /** Drops only the content of old results. Their commands are still known, so they are not applied again. */
  private dropOldest(): void {
    const maxBytes = this.ports.extensions.maxKeptResultBytes ?? maxKeptBytes;
    for (const oldest of this.large.takeBeyond(maxBytes)) this.drop(oldest);
  }

  private drop({ owner, answer }: LargeResult): void {
    const { droppedResult } = this.ports;
    if (typeof owner === 'string') return this.keys.replaceResult(owner, droppedResult);
    const kept = this.sessions.get(owner)?.kept ?? [];
    for (const [position, one] of kept.entries()) {
      if (one.answer === answer) kept[position] = withResult(one, droppedResult);
    }
  }

  private commandAt({ index, term }: Place, data: Uint8Array, session?: number): CommandDraft {
    const { clusterTimeMs } = this;
    // Without a spread, because V8 is slow at adding properties to a copy.
    return session === undefined
      ? { index, term, data, clusterTimeMs }
      : { index, term, data, clusterTimeMs, session };
  }

  private perform(command: Command): Proposed<Result> {
    const { index, term } = command;
    return this.ports.detach({ index, term, result: this.ports.apply(command) });
  }
}

function done(place: Place): Proposed<undefined> {
  return { ...place, result: undefined };
}
