import { AsyncLocalStorage } from 'node:async_hooks';
import type { Client, QuorateError, WatchEvent } from '@quorate/client';
import { Lifetime, type Random, type Span } from '@quorate/raft-sim/parts';
import { compareRandomCalls } from '../random-calls.js';
import type { Delay } from './findings.js';
import { currentHost, sleep } from './virtual-globals.js';
import type { World } from './world.js';

export type Connect = (urls: string[]) => Client;

interface Write {
  outcome: 'unknown' | 'not-applied' | 'applied';
  acknowledgedAt?: number;
}

const busy: Span = [50, 500];
/** The pause between an application's calls. A router may treat a busy client and an idle one differently. */
const pausesMs: Record<string, Span> = {
  busy,
  occasional: [500, 3000],
  idle: [10_000, 30_000],
};
const command = 'command';
const oneUrl = 'one-url';
const unawaited = 'unawaited';
const delayOf: Record<string, Delay> = { [command]: 'firstCallMs', [oneUrl]: 'oneUrlMs' };
const prefix = 'writes/';

/**
 * Three applications, which use only the client's public API and check its results. Each has a lease and a watch, and two
 * compete for a lock. Each write has a key of its own, so a version above 1 shows that it was applied twice.
 */
export class Applications {
  readonly ids = Object.keys(pausesMs);
  readonly counts = { calls: 0, grants: 0, changes: 0 };
  readonly #writes = new Map<string, Write>();
  #lastAcknowledged: string | undefined;
  /** For each application, the keys that its watch has reported, in their order. */
  readonly #watched = new Map<string, Set<string>>();
  #holder: { readonly id: string; readonly signal: AbortSignal } | null = null;
  #lastToken = 0;
  /** For each application, a function that begins a write in its process. */
  readonly #writers: (() => Promise<void>)[] = [];
  #openCalls = 0;
  #isCalling = true;

  constructor(
    private readonly world: World,
    private readonly connect: Connect,
  ) {}

  start(): void {
    for (const [id, pauseMs] of Object.entries(pausesMs)) {
      const random = this.world.random.fork();
      this.#inProcess(id, (db) => {
        this.#writers.push(AsyncLocalStorage.bind(() => this.#write(id, db, false)));
        const tasks = [
          this.#keepLease(id, db),
          this.#watch(id, db),
          this.#call(id, db, random.fork(), pauseMs, () => this.#isCalling),
        ];
        if (id !== 'idle') tasks.push(this.#compete(id, db, random.fork()));
        return Promise.all(tasks);
      }).catch((error: unknown) => this.world.findings.add('an unexpected error', String(error)));
    }
    const random = this.world.random.fork();
    void this.#inProcess(unawaited, (db) => this.#callUnawaited(db, random));
  }

  /** Resolves while writes are in flight, so that a fault can hit them at any stage. */
  async beginWrites(random: Random): Promise<void> {
    for (const write of random.some(this.#writers, 0.6)) void write();
    await sleep(random.between([1, 12]));
  }

  /**
   * Starts a busy client with a lease, which has only this URL and has just discovered the others.
   * @returns a function that closes the client
   */
  async startWithOneUrl(url: string): Promise<() => Promise<void>> {
    const { findings } = this.world;
    const random = this.world.random.fork();
    const start = async (db: Client) => {
      let isCalling = true;
      const { signal } = await db.lease();
      await this.#write(oneUrl, db, false);
      const calling = this.#call(oneUrl, db, random, busy, () => isCalling);
      return AsyncLocalStorage.bind(async () => {
        isCalling = false;
        await calling;
        if (signal.aborted) findings.addInEpisode('a minority ends a lease', oneUrl);
        await db.close();
      });
    };
    const close = await this.#inProcess(oneUrl, start, [url]);
    await sleep(random.between([1, 3000]));
    return close;
  }

  /** A new client writes once, and closes. */
  runCommand(): Promise<void> {
    return this.#inProcess(command, async (db) => {
      await this.#write(command, db, false);
      await db.close();
    });
  }

  /** Resolves when all watches have the latest write that is acknowledged now. */
  untilWatched(): Promise<void> {
    const key = this.#lastAcknowledged;
    const hasKey = (keys: Set<string>) => key === undefined || keys.has(key);
    return this.world.until(`all watches have ${key}`, () =>
      [...this.#watched.values()].every(hasKey),
    );
  }

  /** Call this after the last fault. Compares the store with what the applications were told. */
  async finish(): Promise<void> {
    const { world } = this;
    const { findings } = world;
    const { grants } = this.counts;
    await world.until('the lock is granted again', () => this.counts.grants > grants);
    this.#isCalling = false;
    await world.until('all calls have ended', () => this.#openCalls === 0);
    const entries = await this.#inProcess('checker', async (db) => {
      await this.#write('checker', db, false);
      const found = [];
      for await (const entry of db.list(prefix)) found.push(entry);
      return found;
    });
    await this.untilWatched();
    const indexes = new Map(entries.map(({ key, createdIndex }) => [key, createdIndex]));
    for (const { key, version } of entries) {
      if (version > 1) findings.add('a write is applied twice', key);
    }
    for (const [key, { outcome }] of this.#writes) {
      if (outcome !== (indexes.has(key) ? 'not-applied' : 'applied')) continue;
      findings.add('a write has the wrong outcome', `${key} was reported as ${outcome}`);
    }
    for (const [id, keys] of this.#watched) {
      const missing = entries.find(({ key }) => !keys.has(key));
      if (missing !== undefined) findings.add('a watch has a gap', `${id} lacks ${missing.key}`);
    }
  }

  #inProcess<T>(id: string, task: (db: Client) => Promise<T>, given?: string[]): Promise<T> {
    const { timeline, random, machines } = this.world;
    const urls = given ?? random.shuffled(machines.map(({ url }) => url));
    return currentHost.run({ id, lifetime: new Lifetime(timeline) }, () =>
      task(this.connect(urls)),
    );
  }

  /** Calls do not wait for each other, so that some begin at each stage of a fault. */
  async #call(
    id: string,
    db: Client,
    random: Random,
    pauseMs: Span,
    isCalling: () => boolean,
  ): Promise<void> {
    for (let burst = 0; isCalling(); burst--) {
      if (burst < 0 && id === 'busy' && random.chance(0.01)) burst = 30;
      void (random.chance(0.4) ? this.#read(id, db) : this.#write(id, db, random.chance(0.3)));
      await sleep(random.between(burst > 0 ? [5, 40] : pauseMs));
    }
  }

  /** Each burst has keys of its own, and its results must be those of a Map. */
  async #callUnawaited(db: Client, random: Random): Promise<void> {
    const { findings } = this.world;
    const pause = () => (random.chance(0.3) ? sleep(random.early([1, 400])) : undefined);
    for (let burst = 0; this.#isCalling; burst++) {
      const keys = db.withPrefix(`${unawaited}/${burst}/`);
      this.#openCalls++;
      const { difference, errors } = await compareRandomCalls(keys, 20, () => random.next(), pause);
      this.#openCalls--;
      if (difference !== null) findings.add('calls lose their order', `${burst}: ${difference}`);
      for (const { code } of errors.map((error) => this.#expected(error))) {
        findings.addInEpisode('a minority fails a call', `${unawaited}, ${burst}: ${code}`);
      }
      await sleep(random.between([1, 1500]));
    }
  }

  async #write(id: string, db: Client, isIncrement: boolean): Promise<void> {
    const key = `${prefix}${this.#writes.size}`;
    const write: Write = { outcome: 'unknown' };
    this.#writes.set(key, write);
    const error = await this.#timed(id, `the write of ${key}`, async () => {
      await (isIncrement ? db.increment(key) : db.set(key, id));
      write.acknowledgedAt = performance.now();
      this.#lastAcknowledged = key;
    });
    write.outcome = error?.outcome ?? 'applied';
  }

  async #read(id: string, db: Client): Promise<void> {
    const key = this.#lastAcknowledged;
    if (key === undefined) return;
    await this.#timed(id, `the read of ${key}`, async () => {
      if ((await db.get(key)) === null) this.world.findings.add('a read is stale', `${id}, ${key}`);
    });
  }

  async #timed(id: string, what: string, call: () => Promise<void>): Promise<QuorateError | null> {
    const { findings, journal } = this.world;
    const began = journal.now;
    this.counts.calls++;
    this.#openCalls++;
    journal.log(id, () => `begins ${what}`);
    const error = await call().then(
      () => null,
      (cause: unknown) => this.#expected(cause),
    );
    this.#openCalls--;
    const ms = Math.round(journal.now - began);
    journal.log(id, () => `ends ${what} after ${ms} ms: ${error?.message ?? 'done'}`);
    findings.measure(delayOf[id] ?? 'callMs', began);
    if (error !== null) {
      findings.addInEpisode('a minority fails a call', `${id}, ${what}: ${error.code}`);
    }
    return error;
  }

  /** The client of another release has its own class of errors. */
  #expected(cause: unknown): QuorateError {
    const { name, stack } = cause as Error;
    if (name !== 'QuorateError') this.world.findings.add('an unexpected error', String(stack));
    return cause as QuorateError;
  }

  async #keepLease(id: string, db: Client): Promise<void> {
    for (;;) {
      try {
        await aborted((await db.lease()).signal);
      } catch (error) {
        this.#expected(error);
      }
      this.world.findings.addInEpisode('a minority ends a lease', id);
      await sleep(100);
    }
  }

  async #compete(id: string, db: Client, random: Random): Promise<void> {
    const { findings, journal } = this.world;
    for (;;) {
      try {
        await db.lock('lock', async ({ signal, token }) => {
          journal.log(id, () => `holds the lock with the token ${token}`);
          this.counts.grants++;
          if (this.#holder?.signal.aborted === false || token <= this.#lastToken) {
            findings.add('locks overlap', `${id} got the token ${token} after ${this.#lastToken}`);
          }
          const holder = (this.#holder = { id, signal });
          this.#lastToken = token;
          await Promise.race([sleep(random.early([50, 4000])), aborted(signal)]);
          // A holder that is cut off keeps working until the client stops it.
          while (!signal.aborted && !this.world.links.passes(id, 'any')) await sleep(100);
          if (this.#holder === holder) this.#holder = null;
        });
      } catch (error) {
        const { code } = this.#expected(error);
        findings.addInEpisode('a minority fails a call', `${id}, the lock: ${code}`);
      }
      await sleep(random.between([1, 500]));
    }
  }

  /** The id of the application that holds the lock, if any does. */
  get holder(): string | undefined {
    return this.#holder?.id;
  }

  async #watch(id: string, db: Client): Promise<void> {
    const { findings, journal } = this.world;
    const keys = new Set<string>();
    this.#watched.set(id, keys);
    let last: WatchEvent | undefined;
    for await (const event of db.watch(prefix)) {
      // The nodes keep the history of the whole run, so only the first event may be a reset.
      if (last !== undefined && (event.type === 'reset' || event.index <= last.index)) {
        findings.add(
          'a watch has a gap',
          `${id} got a ${event.type} at ${event.index} after ${last.index}`,
        );
      }
      last = event;
      if (event.type === 'progress') continue;
      for (const change of event.type === 'reset' ? event.items : event.changes) {
        if (!('key' in change)) continue;
        keys.add(change.key);
        this.counts.changes++;
        journal.log(id, () => `sees ${change.key}`);
        findings.measure('watchMs', this.#writes.get(change.key)?.acknowledgedAt ?? journal.now);
      }
    }
  }
}

function aborted(signal: AbortSignal): Promise<unknown> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => signal.addEventListener('abort', resolve));
}
