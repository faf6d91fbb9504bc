import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@quorate/client';
import { until } from '../../../tools/test-kit/index.mjs';
import { value } from '../clusters/cluster.js';
import type { QuorateCluster } from '../clusters/quorate.js';
import { fill } from '../load/fill.js';
import { keyOf, keyPrefix } from '../load/load.js';
import type { Plan } from '../plan.js';

export const keysOfStream = 100;
export const writesPerStream = 100;
export const writesPerSecond = 1000;
const writers = 256;
const limitMs = 120_000;

export interface WatchRun {
  readonly streams: number;
  /** Until every stream is current. */
  readonly ms: number;
}

/** Each case at a usual size, and at ten times that. */
export interface WatchScale {
  readonly burst: readonly [WatchRun, WatchRun];
  readonly resets: readonly [WatchRun, WatchRun];
}

export async function watchScale(cluster: QuorateCluster, plan: Plan): Promise<WatchScale> {
  const url = await cluster.leaderUrl();
  await fill(cluster, plan.loadKeys);
  const atBothSizes = async (streams: number, measure: (count: number) => Promise<number>) => {
    // Warms up.
    await measure(streams);
    const run = async (count: number) => ({ streams: count, ms: await measure(count) });
    return [await run(streams), await run(10 * streams)] as const;
  };
  return {
    burst: await atBothSizes(plan.burstStreams, (count) => burstMs(url, count)),
    resets: await atBothSizes(2, (count) => resetsMs(url, count, plan.loadKeys)),
  };
}

/** From the first write until all have arrived. Each write has exactly one watcher. */
async function burstMs(url: string, count: number): Promise<number> {
  const keyAt = (at: number) => `burst/${at}`;
  const streams: Stream[] = [];
  for (let first = 0; streams.length < count; first += keysOfStream) {
    const names = Array.from({ length: keysOfStream }, (_, at) => `key=${keyAt(first + at)}`);
    streams.push(await Stream.open(url, names.join('&')));
  }
  await until('the resets', () => streams.every(({ events }) => events > 0));
  const db = connect(url);
  const writes = count * writesPerStream;
  const start = performance.now();
  let started = 0;
  const write = async () => {
    while (started++ < writes) await db.set(keyAt(randomBelow(count * keysOfStream)), value);
  };
  await Promise.all(Array.from({ length: writers }, write));
  const arrived = () => streams.reduce((sum, { changes }) => sum + changes, 0) === writes;
  await until('all changes', arrived, { withinMs: limitMs });
  const ms = Math.max(...streams.map(({ changedAt }) => changedAt)) - start;
  for (const stream of streams) stream.close();
  await db.close();
  return ms;
}

/** From their start until all have got a write that came after their resets. The writes change the watched keys. */
async function resetsMs(url: string, count: number, keys: number): Promise<number> {
  const db = connect(url);
  const start = performance.now();
  const streams = await Promise.all(
    Array.from({ length: count }, () => Stream.open(url, `prefix=${keyPrefix}`)),
  );
  let written = 0;
  while (streams.some(({ events }) => events === 0)) {
    if (performance.now() - start > limitMs) throw new Error('the resets have not finished');
    const due = Math.floor(((performance.now() - start) * writesPerSecond) / 1000) - written;
    written += due;
    const writes = Array.from({ length: due }, () => db.set(keyOf(randomBelow(keys)), value));
    await Promise.all([...writes, sleep(10)]);
  }
  const { index: latest } = await db.set(keyOf(0), value);
  const isCurrent = () => streams.every(({ index }) => index >= latest);
  await until('the changes', isCurrent, { withinMs: limitMs });
  const ms = Math.max(...streams.map(({ changedAt }) => changedAt)) - start;
  for (const stream of streams) stream.close();
  await db.close();
  return ms;
}

const randomBelow = (limit: number) => Math.floor(Math.random() * limit);

/** Reads only the first and last line of each event, so that the node is measured, and not its readers. */
class Stream {
  events = 0;
  changes = 0;
  /** The index of the latest complete event. */
  index = 0;
  changedAt = 0;
  #rest = '';
  #isChange = false;

  static async open(url: string, query: string): Promise<Stream> {
    const request = get(`${url}/watch?${query}`, { agent: false });
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    if (response.statusCode !== 200) throw new Error(`a watch was refused: ${response.statusCode}`);
    return new Stream(response);
  }

  private constructor(private readonly response: IncomingMessage) {
    response.setEncoding('latin1').on('data', (text: string) => this.#read(text));
  }

  close(): void {
    this.response.destroy();
  }

  #read(text: string): void {
    const lines = (this.#rest + text).split('\n');
    this.#rest = lines.pop() ?? '';
    for (const line of lines) {
      if (line.startsWith('event: ')) this.#isChange = line === 'event: change';
      else if (line.startsWith('id: ')) this.#completed(Number(line.split(':').at(-1)));
    }
  }

  #completed(index: number): void {
    this.events++;
    this.index = index;
    if (!this.#isChange) return;
    this.changes++;
    this.changedAt = performance.now();
  }
}
