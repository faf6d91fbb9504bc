export const operations = ['writes', 'reads'] as const;
/** Durable writes or linearizable reads. */
export type Operation = (typeof operations)[number];

/** Each caller makes one call after another at the leader, each for a random key. */
export interface Load {
  readonly operation: Operation;
  readonly callers: number;
  readonly seconds: number;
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

export const keyPrefix = 'bench-';
export const keyOf = (at: number): string => `${keyPrefix}${at}`;
