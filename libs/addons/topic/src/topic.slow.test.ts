import { Client, QuorateError, type Transaction } from '@quorate/client';
import { embed } from '@quorate/embed';
import { eventually } from '@quorate/test-kit';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { hourMs, hoursOf } from '@quorate/test-kit/hours';
import { all } from '@quorate/test-kit/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { topic } from './index.js';
import { adapterTopic } from './internals.js';
import { codeOf, contentOf, loseHistory, numbers, read, take } from './test/reading.js';

const newClient = oneNode();

function spyOnTransactions() {
  const txn = vi.spyOn(Client.prototype, 'txn');
  onTestFinished(() => txn.mockRestore());
  return txn;
}

const batchesOf = async (db: Client) => {
  const batches = [];
  for await (const batch of db.list('topics/news/v1/messages/')) batches.push(batch);
  return batches.sort((a, b) => a.index - b.index);
};

describe.each([
  ['changes', () => Promise.resolve()],
  ['the keys', loseHistory],
])('a subscriber that reads %s', (_, prepare) => {
  it('gets the order of each publisher, and continues after the cursor of any message', async () => {
    const parent = newClient();
    const db = parent.withPrefix('app/');
    const news = topic(db, 'news');
    await news.publish('old');
    const start = await news.cursor();
    // These clients share a connection, so their transactions travel together.
    const publishers = numbers(3).map(() => topic(parent.withPrefix('app/'), 'news'));
    for (const round of [0, 2]) {
      await Promise.all(
        publishers.flatMap((one, p) => [one.publish([p, round]), one.publish([p, round + 1])]),
      );
    }
    const events = await take(news, start, 12);
    expect(new Set((await batchesOf(db)).map(({ index }) => index)).size).toBe(7);
    for (const p of numbers(3)) {
      const own = events.map(contentOf).filter((data) => (data as number[])[0] === p);
      expect(own).toEqual(numbers(4).map((i) => [p, i]));
    }
    await prepare(db);
    for (const [i, { cursor }] of events.slice(0, -1).entries()) {
      expect(await take(news, cursor, 11 - i)).toEqual(events.slice(i + 1));
    }
  });

  it('gets each message of a group, and no false `missed`', async () => {
    const db = newClient();
    const news = adapterTopic(db, 'news', undefined);
    const start = await news.cursor();
    await news.publishGroup(['a', 'b', 'c']);
    const afterGroup = await news.cursor();
    await news.publish('d');
    await prepare(db);
    const events = await take(topic(db, 'news'), start, 4);
    expect(events.map(contentOf)).toEqual(['a', 'b', 'c', 'd']);
    expect((await take(topic(db, 'news'), afterGroup, 1)).map(contentOf)).toEqual(['d']);
  });

  it('gets `missed` when the keys of the topic were removed, even if the counter has its old value again', async () => {
    const db = newClient();
    const news = topic(db, 'news');
    await news.publish('a');
    const start = await news.cursor();
    await db.removePrefix('topics/');
    await news.publish('b');
    await news.publish('c');
    await db.remove((await batchesOf(db))[0]!.key);
    await prepare(db);
    expect(await read(news, start, 1)).toEqual(['missed']);
  });
});

describe('a subscriber', () => {
  it('gets `missed` once for expired messages, and then the remaining messages', async () => {
    const db = newClient();
    const news = topic(db, 'news');
    const start = await news.cursor();
    await db.set('other', 'The topic begins some entries after the cursor.');
    await topic(db, 'news', { keepMs: 1 }).publish('expired');
    await eventually(async () => expect(await batchesOf(db)).toEqual([]));
    await news.publish('kept');
    await loseHistory(db);
    const events = await take(news, start, 2);
    expect(events.map(contentOf)).toEqual(['missed', 'kept']);
    expect(await read(news, events[0]!.cursor, 1)).toEqual(['kept']);
  });

  it('has missed nothing if only messages before its cursor have expired', async () => {
    const db = newClient();
    const news = topic(db, 'news', { keepMs: 1 });
    await news.publish('expired');
    const start = await news.cursor();
    await eventually(async () => expect(await batchesOf(db)).toEqual([]));
    await topic(db, 'news').publish('kept');
    await loseHistory(db);
    expect(await read(news, start, 1)).toEqual(['kept']);
  });

  it('gets `missed` for a damaged batch, and continues', async () => {
    const db = newClient();
    const news = topic(db, 'news');
    const start = await news.cursor();
    await news.publish('damaged');
    await db.set((await batchesOf(db))[0]!.key, '[');
    await news.publish('whole');
    await loseHistory(db);
    expect(await read(news, start, 2)).toEqual(['missed', 'whole']);
  });

  it('with an old cursor reads only what follows it, in pages, and then gets new messages', async () => {
    const db = newClient();
    const news = topic(db, 'news');
    const large = (i: number) => String(i).padEnd(800_000);
    await Promise.all(numbers(3).map((i) => news.publish(large(i))));
    const after = await news.cursor();
    await Promise.all(numbers(5).map((i) => news.publish(large(i))));
    await loseHistory(db);
    const reads = vi.spyOn(db, 'getEntry');
    const seen: number[][] = [];
    for await (const event of news.subscribe({ after })) {
      if (seen.push([Number(contentOf(event)), reads.mock.calls.length]) === 6) break;
      if (seen.length === 1) await news.publish(5);
    }
    expect(seen).toEqual(numbers(6).map((i) => [i, i < 3 ? 3 : 5]));
  });

  it('continues to catch up after an outage, and gets `missed` for a batch that expires meanwhile', async () => {
    const db = newClient();
    const news = topic(db, 'news');
    const start = await news.cursor();
    for (const message of ['a', 'b', 'c']) await news.publish(message);
    await loseHistory(db);
    const expired = (await batchesOf(db))[1]!.key;
    const getEntry = db.getEntry.bind(db);
    vi.spyOn(db, 'getEntry')
      .mockRejectedValueOnce(new QuorateError('timeout', 'No answer.', { retryable: true }))
      .mockImplementation(async (key) => (key === expired ? null : getEntry(key)));
    expect(await read(news, start, 3)).toEqual(['a', 'missed', 'c']);
  });

  it('reports an outage while it catches up to onDisconnect', async () => {
    const db = newClient();
    const news = topic(db, 'news');
    await news.publish('a');
    const outage = new QuorateError('timeout', 'No answer.', { retryable: true });
    vi.spyOn(db, 'getEntry').mockRejectedValueOnce(outage);
    const onDisconnect = vi.fn();
    const events = news.subscribe({ from: 'oldest', onDisconnect });
    expect((await events.next()).value).toMatchObject({ data: 'a' });
    await events.return();
    expect(onDisconnect.mock.calls).toEqual([[outage]]);
  });

  it('from the oldest gets all kept messages, also those whose batch name has no count, and has missed nothing', async () => {
    const db = newClient();
    const news = topic(db, 'news');
    await topic(db, 'news', { keepMs: 1 }).publish('expired');
    await eventually(async () => expect(await batchesOf(db)).toEqual([]));
    await db.txn({
      then: [
        { type: 'set', key: 'topics/news/v1/messages/77-1', value: '["a","b"]' },
        { type: 'increment', key: 'topics/news/v1/count', by: 2 },
      ],
    });
    await news.publish('c');
    const seen: unknown[] = [];
    for await (const event of news.subscribe({ from: 'oldest' })) {
      if (seen.push(contentOf(event)) === 4) break;
      if (seen.length === 3) await news.publish('d');
    }
    expect(seen).toEqual(['a', 'b', 'c', 'd']);
  });

  it('with a cursor of another cluster gets `missed`, and continues', async () => {
    await using other = await embed({ inMemory: true });
    const after = await topic(other.db, 'news').cursor();
    const news = topic(newClient(), 'news');
    await news.publish('old');
    const [missed] = await take(news, after, 1);
    await news.publish('new');
    expect([missed!.type, ...(await read(news, missed!.cursor, 1))]).toEqual(['missed', 'new']);
  });

  it('without a cursor gets only new messages, and ends at once when its signal aborts', async () => {
    const db = newClient();
    const news = topic(db, 'news');
    await news.publish('old');
    const watch = vi.spyOn(db, 'watch');
    const stop = new AbortController();
    const events = news.subscribe({ signal: stop.signal });
    const first = events.next();
    await eventually(() => expect(watch.mock.calls[1]?.[1]?.after).toBeDefined());
    await Promise.all([news.publish('new'), news.publish('unread')]);
    expect((await first).value).toMatchObject({ data: 'new' });
    stop.abort();
    expect((await events.next()).done).toBe(true);
  });

  it('is refused with a cursor of another topic, or with something else', async () => {
    const db = newClient();
    for (const after of [await topic(db, 'other').cursor(), 'garbage', '', 7, null]) {
      await expect(take(topic(db, 'news'), after as string, 1)).rejects.toMatchObject({
        code: 'invalid-argument',
      });
    }
  });
});

describe('publish', () => {
  it('rejects a second argument and data that JSON would lose', async () => {
    await using app = await embed({ inMemory: true });
    const news: { publish(data: unknown, options?: object): Promise<void> } = topic(app.db, 'news');
    await expect(news.publish('a', { keepMs: 1 })).rejects.toThrow('Pass keepMs to topic');
    await expect(news.publish({ error: new Error('a') })).rejects.toThrow("field 'error'");
    expect(await app.db.count()).toBe(0);
  });

  it('keeps the order of calls that are not awaited, over several objects and batches', async () => {
    const db = newClient();
    const start = await topic(db, 'news').cursor();
    const messages = numbers(300).map((i) => `${i}${'€'.repeat(2000)}`);
    await Promise.all(messages.map((message) => topic(db, 'news').publish(message)));
    expect(await read(topic(db, 'news'), start, 300)).toEqual(messages);
    expect(await batchesOf(db)).toHaveLength(2);
  });

  it.each<[QuorateError['outcome'][]]>([
    [['unknown']],
    [['unknown', 'unknown']],
    [['unknown', 'not-applied']],
    [['not-applied', 'unknown']],
  ])('never applies a message with the outcome unknown after a later one: %j', async (outcomes) => {
    const db = newClient();
    const news = topic(db, 'news');
    const start = await news.cursor();
    const late: Transaction[] = [];
    const txn = spyOnTransactions();
    for (const outcome of outcomes) {
      txn.mockImplementationOnce((transaction) => {
        if (outcome === 'unknown') late.push(transaction);
        return Promise.reject(new QuorateError('timeout', 'No answer.', { outcome }));
      });
      await expect(news.publish('failed')).rejects.toMatchObject({ outcome });
    }
    await news.publish('a');
    for (const transaction of late) await db.txn(transaction);
    await news.publish('b');
    expect(await read(news, start, 2)).toEqual(['a', 'b']);
  });

  it('fails alone for a message that is too large or has no JSON', async () => {
    const news = topic(newClient(), 'news');
    const start = await news.cursor();
    const largest = 'x'.repeat(2 ** 20 - 4);
    const messages = ['a', 'x'.repeat(2 ** 25), undefined, 1n, new Map([[1, 2]]), largest, null];
    const codes = messages.map((one) => news.publish(one).catch(codeOf));
    expect((await Promise.all(codes)).filter(Boolean)).toEqual([
      'payload-too-large',
      ...numbers(3).map(() => 'invalid-argument'),
    ]);
    expect(await read(news, start, 3)).toEqual(['a', largest, null]);
  });

  it('refuses a message while too many wait, and stores the waiting ones before the client closes', async () => {
    const db = newClient();
    const news = topic(db, 'news');
    const calls = numbers(18).map(() => news.publish('x'.repeat(1_000_000)));
    const codes = Promise.all(calls.map((call) => call.catch(codeOf)));
    await db.close();
    expect(await codes).toEqual([...numbers(17).map(() => undefined), 'overloaded']);
    await expect(news.publish('late')).rejects.toMatchObject({ code: 'closed' });
  });

  it.each([
    ['100,000 messages', 100_000, 0],
    ['64 MiB of large messages', 4, new Uint8Array(2 ** 24)],
  ])('rejects a message as overloaded while %s are pending', async (_, count, message) => {
    const news = topic(newClient(), 'news');
    // Storing the messages would only take time.
    spyOnTransactions().mockRejectedValue(new QuorateError('no-leader', 'No leader.'));
    const set = vi
      .spyOn(Client.prototype, 'set')
      .mockRejectedValue(new QuorateError('no-leader', 'No leader.'));
    onTestFinished(() => set.mockRestore());
    const codes = await Promise.all(
      numbers(count + 1).map(() => news.publish(message).catch(codeOf)),
    );
    expect(codes.indexOf('overloaded')).toBe(count);
  });

  it("fails within the client's time limit behind a stuck batch, and is then not sent", async () => {
    const db = newClient();
    const news = topic(db, 'news');
    let answer!: (result: never) => void;
    const txn = spyOnTransactions().mockReturnValueOnce(new Promise((go) => (answer = go)));
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'queueMicrotask'] });
    onTestFinished(() => void vi.useRealTimers());
    const sent = news.publish('sent').catch((error: unknown) => error);
    await Promise.resolve();
    const waiting = news.publish('waiting').catch((error: unknown) => error);
    vi.advanceTimersByTime(db.timeoutMs + 100);
    vi.useRealTimers();
    expect(await sent).toMatchObject({ code: 'timeout', outcome: 'unknown' });
    expect(await waiting).toMatchObject({ code: 'timeout', outcome: 'not-applied' });
    answer(undefined as never);
    await news.publish('next');
    expect(JSON.stringify(txn.mock.calls)).not.toContain('waiting');
  });

  it('fails while the store is full, and leaves no gap', async () => {
    const node = await embed({ inMemory: true, variables: { QUORATE_QUOTA: '1MiB' } });
    onTestFinished(() => node.close());
    const news = topic(node.db, 'news');
    const start = await news.cursor();
    await node.db.set('filler', 'x'.repeat(700_000));
    await expect(news.publish('x'.repeat(700_000))).rejects.toMatchObject({
      code: 'quota-exceeded',
      outcome: 'not-applied',
    });
    await news.publish('small');
    expect(await read(news, start, 1)).toEqual(['small']);
  });
});

describe('retention', () => {
  /** The remaining hours of each key in a folder of the topic. */
  const hoursIn = async (db: Client, folder: string) =>
    (await all(db.list(`topics/news/v1/${folder}`))).map(({ ttlMs }) => ttlMs && hoursOf(ttlMs));

  it('lasts 60 seconds by default', async () => {
    const txn = spyOnTransactions();
    await topic(newClient(), 'news').publish('a');
    expect(txn.mock.calls[0]?.[0].else?.[0]).toMatchObject({ value: '["a"]', ttlMs: 60_000 });
  });

  it.each([
    ['small', 'text', []],
    ['large', new Uint8Array(600_000), [5, 5]],
  ])('lasts keepMs for all keys of a %s message', async (_, message, parts) => {
    const db = newClient();
    await topic(db, 'news', { keepMs: 5 * hourMs }).publish(message);
    expect([await hoursIn(db, 'messages/'), await hoursIn(db, 'parts/')]).toEqual([[5], parts]);
  });

  it.each([
    [1, 5],
    [5, 1],
  ])('lasts the longer time for a batch with a keepMs of %i and %i hours', async (...hours) => {
    const db = newClient();
    await Promise.all(hours.map((n) => topic(db, 'news', { keepMs: n * hourMs }).publish(n)));
    expect(await hoursIn(db, 'messages/')).toEqual([5]);
  });

  it('ends for every key except the counter, also after an unknown outcome', async () => {
    const db = newClient();
    const news = topic(db, 'news', { keepMs: hourMs });
    spyOnTransactions().mockRejectedValueOnce(
      new QuorateError('timeout', 'No answer.', { outcome: 'unknown' }),
    );
    await expect(news.publish(new Uint8Array(600_000))).rejects.toMatchObject({
      outcome: 'unknown',
    });
    await news.publish('a');
    const lasting = (await all(db.list())).filter(({ ttlMs }) => ttlMs === undefined);
    expect(lasting.map(({ key }) => key)).toEqual(['topics/news/v1/count']);
  });
});

it('a topic in memory works under fake timers that never advance', async () => {
  await using node = await embed({ inMemory: true });
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const news = topic(node.db, 'news');
  const start = await news.cursor();
  await news.publish('a');
  expect(await read(news, start, 1)).toEqual(['a']);
});

it('topic names what is wrong with its arguments', () => {
  const db = newClient();
  expect(() => topic(db, 'a/b')).toThrow('without a slash');
  expect(() => topic(db, 'a', { keepMs: 0 })).toThrow('keepMs must be');
  expect(() => topic(db, 'a', { ttlMs: 5 } as object)).toThrow('keepMs');
  expect(() => topic('a' as never, 'a')).toThrow('must be a client');
});

it('return ends a subscription that waits for a message', async () => {
  const news = topic(newClient(), 'news');
  const subscription = news.subscribe({ after: await news.cursor() });
  await news.publish('first');
  await subscription.next();
  const waiting = subscription.next();
  expect(await subscription.return()).toMatchObject({ done: true });
  expect(await waiting).toMatchObject({ done: true });
});
