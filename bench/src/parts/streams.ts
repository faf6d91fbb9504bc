import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@quorate/client';
import { until } from '@quorate/test-kit';
import { QuorateCluster } from '../clusters/quorate.js';
import { keyOf, keyPrefix, value } from '../load/load.js';
import { fill } from '../load/npm-clients.js';
import { type Row, type Run, whole } from '../part.js';

/** How much longer ten times as many streams may take. */
const maxTimes = 15;
const keysOfStream = 100;
const writesPerStream = 100;
const writesPerSecond = 1000;
const writers = 256;
const limitMs = 120_000;

/** Measures how the time until every stream is current grows with the number of streams. */
export async function streams({ dir, quick, keys, progress }: Run): Promise<Row[]> {
  progress('many streams with a burst of writes, and many large resets');
  await using cluster = await QuorateCluster.start(dir);
  const url = await cluster.leaderUrl();
  await fill(cluster, keys);
  const bursts = `streams of ${keysOfStream} keys, a burst of ${writesPerStream} writes for each`;
  const resets = `resets of ${keys} keys under ${writesPerSecond} writes/s`;
  return [
    await growth(bursts, quick ? 5 : 200, (count) => burstMs(url, count)),
    await growth(resets, 2, (count) => resetsMs(url, count, keys)),
  ];
}

async function growth(
  what: string,
  count: number,
  measure: (count: number) => Promise<number>,
): Promise<Row> {
  // Warms up.
  await measure(count);
  const [usualMs, largeMs] = [await measure(count), await measure(10 * count)];
  const times = largeMs / usualMs;
  return {
    name: `${count} and ${10 * count} ${what}`,
    value: `${whole(usualMs)} and ${whole(largeMs)} ms, ${times.toFixed(1)} times`,
    target: { text: `at most ${maxTimes} times as long`, passed: times <= maxTimes },
  };
}

/** From the first write until all writes have arrived. Each write has exactly one watcher. */
async function burstMs(url: string, count: number): Promise<number> {
  const keyAt = (at: number) => `burst/${at}`;
  const watches: Stream[] = [];
  for (let first = 0; watches.length < count; first += keysOfStream) {
    const names = Array.from({ length: keysOfStream }, (_, at) => `key=${keyAt(first + at)}`);
    watches.push(await Stream.open(url, names.join('&')));
  }
  await until('the resets', () => watches.every(({ events }) => events > 0));
  await using db = connect(url);
  const writes = count * writesPerStream;
  const start = performance.now();
  let started = 0;
  const write = async () => {
    while (started++ < writes) await db.set(keyAt(randomBelow(count * keysOfStream)), value);
  };
  await Promise.all(Array.from({ length: writers }, write));
  const arrived = () => watches.reduce((sum, { changes }) => sum + changes, 0) === writes;
  await until('all changes', arrived, { withinMs: limitMs });
  const ms = Math.max(...watches.map(({ changedAt }) => changedAt)) - start;
  for (const stream of watches) stream.close();
  return ms;
}

/** From the start of the streams until each has a write that came after its reset. The writes change the watched keys. */
async function resetsMs(url: string, count: number, keys: number): Promise<number> {
  await using db = connect(url);
  const start = performance.now();
  const watches = await Promise.all(
    Array.from({ length: count }, () => Stream.open(url, `prefix=${keyPrefix}`)),
  );
  let written = 0;
  while (watches.some(({ events }) => events === 0)) {
    if (performance.now() - start > limitMs) throw new Error('the resets have not finished');
    const due = Math.floor(((performance.now() - start) * writesPerSecond) / 1000) - written;
    written += due;
    const writes = Array.from({ length: due }, () => db.set(keyOf(randomBelow(keys)), value));
    await Promise.all([...writes, sleep(10)]);
  }
  const { index: latest } = await db.set(keyOf(0), value);
  const isCurrent = () => watches.every(({ index }) => index >= latest);
  await until('the changes', isCurrent, { withinMs: limitMs });
  const ms = Math.max(...watches.map(({ changedAt }) => changedAt)) - start;
  for (const stream of watches) stream.close();
  return ms;
}

const randomBelow = (limit: number) => Math.floor(Math.random() * limit);

/** Parses no JSON, so that the node is measured, and not its readers. */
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
      else if (line.startsWith('data: ') && this.#isChange) this.#changed(line);
      else if (line.startsWith('id: ')) this.#completed(Number(line.split(':').at(-1)));
    }
  }

  #completed(index: number): void {
    this.events++;
    this.index = index;
  }

  /** Writes that share a log entry arrive in one event. */
  #changed(data: string): void {
    this.changes += data.split('"type":"set"').length - 1;
    this.changedAt = performance.now();
  }
}
