import { createHistogram } from 'node:perf_hooks';

/** Size of the values that are written. */
export const valueBytes = 256;
export const value = 'v'.repeat(valueBytes);
export const keyPrefix = 'bench-';
export const keyOf = (at: number): string => `${keyPrefix}${at}`;

export const operations = ['writes', 'reads'] as const;
/** Durable writes or linearizable reads. */
export type Operation = (typeof operations)[number];

/** Each caller makes one call after another at the leader, each for a random key. */
export interface Load {
  readonly operation: Operation;
  readonly callers: number;
  readonly seconds: number;
  /** Ends the load before its time, after this many calls. Only the clients in Node.js know this limit. */
  readonly calls?: number;
  /** Number of keys to choose from. */
  readonly keys: number;
}

/** Result of a load. Latencies are in milliseconds. */
export interface Outcome {
  /** Successful calls per second. */
  readonly rate: number;
  readonly p50: number;
  readonly p99: number;
  /** Number of failed calls. */
  readonly errors: number;
}

export interface OutcomeWithLongest extends Outcome {
  readonly longest: number;
}

export interface KeyClient {
  set(key: string, value: string): Promise<unknown>;
  get(key: string): Promise<string | null>;
}

/** All callers share the client, as in an application. A read counts only if it returns the stored value. */
export async function measureCalls(
  client: KeyClient,
  { operation, callers, seconds, calls = Infinity, keys }: Load,
): Promise<OutcomeWithLongest> {
  const succeeds = async () => {
    const key = keyOf(Math.floor(Math.random() * keys));
    try {
      if (operation === 'reads') return (await client.get(key)) === value;
      await client.set(key, value);
      return true;
    } catch {
      return false;
    }
  };
  // The first call connects, and is not counted.
  await succeeds();

  const nanoseconds = createHistogram();
  let errors = 0;
  let started = 0;
  const startedAt = performance.now();
  const endsAt = startedAt + seconds * 1000;
  const caller = async () => {
    for (let sentAt = performance.now(); sentAt < endsAt; sentAt = performance.now()) {
      if (++started > calls) return;
      if (await succeeds()) {
        nanoseconds.record(1 + Math.floor((performance.now() - sentAt) * 1e6));
      } else errors++;
    }
  };
  await Promise.all(Array.from({ length: callers }, caller));
  return {
    rate: (nanoseconds.count * 1000) / (performance.now() - startedAt),
    p50: nanoseconds.percentile(50) / 1e6,
    p99: nanoseconds.percentile(99) / 1e6,
    longest: nanoseconds.max / 1e6,
    errors,
  };
}

/** The most that etcd accepts in a transaction. */
const groupKeys = 128;
const groupWriters = 4;

/** Passes each key from `first` on to `write` once, in groups. */
export async function writeEachKey(
  write: (group: readonly string[]) => Promise<unknown>,
  keys: number,
  first = 0,
): Promise<void> {
  let next = first;
  const writeGroups = async () => {
    while (next < keys) {
      await write(Array.from({ length: Math.min(groupKeys, keys - next) }, () => keyOf(next++)));
    }
  };
  await Promise.all(Array.from({ length: groupWriters }, writeGroups));
}
