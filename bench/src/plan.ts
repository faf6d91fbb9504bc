/** Duration, repetitions and sizes of all measurements. */
export interface Plan {
  readonly rounds: number;
  readonly seconds: number;
  /** How long a single caller uses each client before the rounds of the part `http`. */
  readonly warmUpSeconds: number;
  /** Keys from which the loads choose. */
  readonly loadKeys: number;
  /** Rounds of the part `log`. */
  readonly logRounds: number;
  readonly libraryRounds: number;
  readonly librarySeconds: number;
  /** Failures of a leader for each system and signal, in the parts `failover` and `outage`. */
  readonly failovers: number;
  /** How often the dashboard is opened during one load. Repeated, up to `maxOpenings`, for more accuracy. */
  readonly openings: number;
  readonly maxOpenings: number;
  /** The number of writes in each round of the part `fanout`. */
  readonly watchedWrites: number;
  /** The usual number of streams in the burst of the part `streams`. */
  readonly burstStreams: number;
  readonly entries: number;
  readonly keys: number;
  /** The number of keys in the part `large`, which compares this store with one of a tenth of its size. */
  readonly largeKeys: number;
  readonly largeSeconds: number;
  readonly soakMinutes: number;
  readonly ttl: TtlPlan;
}

/** The usual sizes of the part `ttl`. It also measures ten times as much. */
export interface TtlPlan {
  readonly keysPerSecond: number;
  readonly openWrites: number;
  readonly keys: number;
  readonly seconds: number;
}

/** Entries per write and sync in the part `log`. */
export const logBatch = 128;

export const fullPlan: Plan = {
  rounds: 3,
  seconds: 3,
  warmUpSeconds: 20,
  loadKeys: 100_000,
  logRounds: 7,
  libraryRounds: 5,
  librarySeconds: 2,
  failovers: 5,
  openings: 60,
  maxOpenings: 240,
  watchedWrites: 50,
  burstStreams: 200,
  entries: 1_000_000,
  keys: 1_000_000,
  largeKeys: 2_000_000,
  largeSeconds: 300,
  soakMinutes: 10,
  ttl: { keysPerSecond: 10, openWrites: 400, keys: 100_000, seconds: 5 },
};

export const quickPlan: Plan = {
  ...fullPlan,
  rounds: 1,
  seconds: 1,
  warmUpSeconds: 0,
  loadKeys: 10_000,
  logRounds: 1,
  libraryRounds: 1,
  librarySeconds: 1,
  failovers: 1,
  watchedWrites: 20,
  burstStreams: 5,
  largeKeys: 100_000,
  largeSeconds: 5,
  ttl: { keysPerSecond: 10, openWrites: 20, keys: 1000, seconds: 1 },
};
