import { MalformedMessageError } from '../../codec/malformed.js';
import { Reader } from '../../codec/reader.js';
import { StorageError } from '../../errors.js';
import type { Proposed } from '../../node/proposed.js';
import type { Deadline } from '../time/deadline-records.js';
import type { SavedDeadlines } from '../time/deadline-table.js';
import type { Claim } from './claims.js';
import { CommandFailure } from './command-failure.js';
import type { Job } from './jobs.js';
import type { KeyedResult } from './keyed-results.js';
import type { KeptResult, ResultCodec } from './kept-result.js';
import { pack, packKey, viewOf } from './packing.js';
import type { SessionState } from './session-state.js';

/** The complete content of a session table at one moment. */
export interface SessionImage<Result> {
  readonly clusterTime: number;
  readonly sessions: readonly SessionState<Result>[];
  readonly keys: readonly KeyedResult<Result>[];
  readonly claims?: readonly Claim[];
  readonly jobs?: readonly Job[];
  /** Those of the state machine. */
  readonly deadlines?: SavedDeadlines;
}

/** Each version adds to the previous one. The oldest that can hold an image is written, so that older members can read it. */
const versions = {
  plain: 1,
  withFailures: 2,
  withDeadlines: 3,
  withClaims: 4,
  withJobs: 5,
  withOwners: 6,
  withKeyOwners: 7,
} as const;
const chunkBytes = 64 * 1024;
const moreFollow = Buffer.of(1);
const noneFollow = Buffer.of(0);
const kinds = { head: 1, session: 2, result: 3, keyed: 4, deadline: 5, claim: 6, job: 7 } as const;

/**
 * Encodes the image as chunks. Each one starts with a u8 that says whether more follow, then has items of a
 * length u32 and their bytes. Results are encoded only when their chunk is requested.
 */
export function* encodeImage<Result>(
  image: SessionImage<Result | CommandFailure>,
  results: ResultCodec<Result>,
): Generator<Uint8Array> {
  let items: Buffer[] = [];
  let bytes = 0;
  for (const item of itemsOf(image, results)) {
    if (bytes + 4 + item.length > chunkBytes) {
      yield Buffer.concat([moreFollow, ...items]);
      items = [];
      bytes = 0;
    }
    const length = Buffer.allocUnsafe(4);
    length.writeUInt32LE(item.length);
    items.push(length, item);
    bytes += 4 + item.length;
  }
  yield Buffer.concat([noneFollow, ...items]);
}

/** The header, then each session followed by its results, then the keys, the claims, the jobs, then the deadlines. */
function* itemsOf<Result>(
  image: SessionImage<Result | CommandFailure>,
  codec: ResultCodec<Result>,
): Generator<Buffer> {
  const { clusterTime, sessions, keys, claims = [], jobs = [], deadlines = [] } = image;
  const version = versionOf(image);
  const results = codecOf(version, codec);
  yield pack(kinds.head, [version, clusterTime]);
  for (const { id, ttlMs, owner = '', idleSince, acknowledgedBelow, kept } of sessions) {
    const idle = idleSince === null ? 0 : idleSince + 1;
    yield pack(kinds.session, [id, ttlMs, idle, acknowledgedBelow], Buffer.from(owner));
    for (const { sequence, fingerprint, answer } of kept) {
      const { index, term, result } = answer;
      const numbers = [sequence, fingerprint, index, term];
      yield pack(kinds.result, numbers, results.encode(result));
    }
  }
  for (const { key, owner = '', since, fingerprint, answer } of keys) {
    const { index, term, result } = answer;
    const numbers = [since, fingerprint, index, term];
    const names = version >= versions.withKeyOwners ? [key, owner] : [key];
    yield pack(kinds.keyed, numbers, ...names.map(packKey), results.encode(result));
  }
  for (const { key, claimant, since } of claims) {
    yield pack(kinds.claim, [claimant, since], packKey(key));
  }
  for (const { name, starts, session } of jobs) {
    yield pack(kinds.job, [session, starts.length, ...starts], packKey(name));
  }
  for (const { name, afterMs, at } of deadlines) {
    // UTF-16 keeps every string as it is, also one with half of a surrogate pair.
    yield pack(kinds.deadline, [afterMs, at === Infinity ? 0 : at], Buffer.from(name, 'utf16le'));
  }
}

function versionOf(image: SessionImage<unknown>): number {
  const { sessions, keys, claims = [], jobs = [], deadlines = [] } = image;
  if (keys.some(({ owner }) => owner !== undefined)) return versions.withKeyOwners;
  if (sessions.some(({ owner }) => owner !== undefined)) return versions.withOwners;
  if (jobs.length > 0) return versions.withJobs;
  if (claims.length > 0) return versions.withClaims;
  if (deadlines.length > 0) return versions.withDeadlines;
  const isFailure = ({ answer }: KeptResult<unknown>) => answer.result instanceof CommandFailure;
  const hasFailure = keys.some(isFailure) || sessions.some(({ kept }) => kept.some(isFailure));
  return hasFailure ? versions.withFailures : versions.plain;
}

/** The codec of results in an image of this version. */
function codecOf<Result>(
  version: number,
  results: ResultCodec<Result>,
): ResultCodec<Result | CommandFailure> {
  return version >= versions.withFailures
    ? withFailures(results)
    : {
        encode: (result) => results.encode(result as Result),
        decode: (bytes) => results.decode(bytes),
      };
}

/** Format: u8, 1 for a failure; then the result, or the failure's name (with a length u8) and its message. */
function withFailures<Result>(results: ResultCodec<Result>): ResultCodec<Result | CommandFailure> {
  return {
    encode: (result) =>
      result instanceof CommandFailure
        ? pack(1, [], packKey(result.name), Buffer.from(result.message))
        : pack(0, [], results.encode(result)),
    decode: (bytes) => {
      const reader = new Reader(viewOf(bytes));
      if (reader.u8() === 0) return results.decode(reader.rest());
      const name = reader.bytes(reader.u8()).toString();
      return new CommandFailure(name, reader.rest().toString());
    },
  };
}

/** Decodes an image from its chunks. */
export class ImageReader<Result> {
  private codec: ResultCodec<Result | CommandFailure>;
  private hasKeyOwners = false;
  private clusterTime: number | null = null;
  private readonly sessions: SessionState<Result | CommandFailure>[] = [];
  private readonly keys: KeyedResult<Result | CommandFailure>[] = [];
  private readonly claims: Claim[] = [];
  private readonly jobs: Job[] = [];
  private more = true;

  /** @param onDeadline receives each deadline as it is read, because there may be millions */
  constructor(
    private readonly results: ResultCodec<Result>,
    private readonly onDeadline?: (deadline: Deadline) => void,
  ) {
    this.codec = codecOf(versions.plain, results);
  }

  /** Whether the image has more chunks than those written so far. */
  get wantsMore(): boolean {
    return this.more;
  }

  /** @throws StorageError `corrupt` */
  write(chunk: Uint8Array): void {
    try {
      const reader = new Reader(viewOf(chunk));
      this.more = reader.u8() === 1;
      while (!reader.isAtEnd) this.take(new Reader(reader.bytes(reader.u32())));
    } catch (error) {
      if (!(error instanceof MalformedMessageError)) throw error;
      throw new StorageError('corrupt', `sessions in a snapshot: ${error.message}`, error);
    }
  }

  /** @throws StorageError `corrupt` when chunks are missing */
  finish(): SessionImage<Result | CommandFailure> {
    const { clusterTime, sessions, keys, claims, jobs } = this;
    if (this.more || clusterTime === null) {
      throw new StorageError('corrupt', 'sessions in a snapshot: cut short');
    }
    return { clusterTime, sessions, keys, claims, jobs };
  }

  private take(item: Reader): void {
    const kind = item.u8();
    if ((this.clusterTime === null) !== (kind === kinds.head)) {
      throw new MalformedMessageError('they do not begin with their head');
    }
    switch (kind) {
      case kinds.head:
        this.clusterTime = this.head(item);
        return;
      case kinds.session:
        this.sessions.push(this.session(item));
        return;
      case kinds.result: {
        const session = this.sessions.at(-1);
        if (session === undefined) throw new MalformedMessageError('a result without a session');
        const sequence = item.u48();
        session.kept.push({ sequence, ...this.kept(item, item.u48(), placeOf(item)) });
        return;
      }
      case kinds.keyed: {
        const since = item.u48();
        const fingerprint = item.u48();
        const place = placeOf(item);
        const key = item.bytes(item.u8()).toString();
        const owner = this.hasKeyOwners ? item.bytes(item.u8()).toString() || undefined : undefined;
        this.keys.push({ key, owner, since, ...this.kept(item, fingerprint, place) });
        return;
      }
      case kinds.claim: {
        const [claimant, since] = [item.u48(), item.u48()];
        this.claims.push({ key: item.bytes(item.u8()).toString(), claimant, since });
        return;
      }
      case kinds.job:
        this.jobs.push(this.job(item));
        return;
      case kinds.deadline: {
        const [afterMs, at] = [item.u48(), item.u48()];
        const name = item.rest().toString('utf16le');
        this.onDeadline?.({ name, afterMs, at: at === 0 ? Infinity : at });
        return;
      }
      default:
        throw new MalformedMessageError(`unknown item ${kind}`);
    }
  }

  private head(item: Reader): number {
    const written = item.u48();
    if (written < versions.plain || written > versions.withKeyOwners) {
      const reason = `they are of version ${written}, and this program reads versions 1 to ${versions.withKeyOwners}`;
      throw new MalformedMessageError(reason);
    }
    this.codec = codecOf(written, this.results);
    this.hasKeyOwners = written >= versions.withKeyOwners;
    return item.u48();
  }

  private session(item: Reader) {
    const [id, ttlMs, idle, acknowledgedBelow] = [item.u48(), item.u48(), item.u48(), item.u48()];
    const idleSince = idle === 0 ? null : idle - 1;
    const owner = item.rest().toString() || undefined;
    return { id, ttlMs, owner, idleSince, acknowledgedBelow, kept: [] };
  }

  private job(item: Reader): Job {
    const session = item.u48();
    const starts: number[] = [];
    for (let left = item.u48(); left > 0; left--) starts.push(item.u48());
    return { name: item.bytes(item.u8()).toString(), starts, session };
  }

  private kept(
    item: Reader,
    fingerprint: number,
    place: Omit<Proposed<Result>, 'result'>,
  ): KeptResult<Result | CommandFailure> {
    const result = this.codec.decode(item.rest());
    return { fingerprint, answer: { ...place, result } };
  }
}

function placeOf(item: Reader) {
  return { index: item.u48(), term: item.u48() };
}
