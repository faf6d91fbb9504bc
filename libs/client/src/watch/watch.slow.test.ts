import { expect, it, onTestFinished, vi } from 'vitest';
import type { Client } from '../client.js';
import { after, errorBody, FakeCluster, refusal, systemError } from '../test/fake-cluster.js';
import { collect, reset, Stream, textOf } from '../test/fake-stream.js';

function change(index: number, keys: string[], value = 'ü'): string {
  const found = { value, encoding: 'utf8', index, createdIndex: 1, version: 1 } as const;
  return textOf({
    type: 'change',
    index,
    changes: keys.map((key) => ({ type: 'set', key, ...found })),
  });
}

function setUp() {
  const cluster = new FakeCluster();
  const streams: Stream[] = [];
  const refusals: Response[] = [];
  cluster.intercept = ({ route, query }) => {
    if (route !== 'GET /watch') return undefined;
    if (refusals.length > 0) return refusals.shift();
    streams.push(new Stream(new URLSearchParams(query)));
    return last().response;
  };
  const last = () => streams.at(-1)!;
  const open = () => streams.filter(({ isOpen }) => isOpen);
  return { cluster, db: cluster.connect(), refusals, last, open };
}

it('a stream that is cut at any byte resumes with the whole entry, once', async () => {
  const { db, last } = setUp();
  const { seen } = await collect(db.watch('', { after: 999 }));
  const { length } = Buffer.from(change(1000, ['a', 'b']));
  for (let cut = 0; cut <= length; cut++) {
    const index = 1000 + cut;
    const bytes = Buffer.from(change(index, ['a', 'b']));
    await last().send(bytes.subarray(0, cut));
    await last().cut();
    expect(last().query.get('after')).toContain(cut < length ? index - 1 : index);
    if (cut < length) {
      for (const part of [bytes.subarray(0, cut), bytes.subarray(cut)]) await last().send(part);
    }
    const entry = { value: 'ü' };
    expect(seen.splice(0)).toMatchObject([{ index, changes: [{ entry }, { entry }] }]);
  }
});

/** A mirror that records its keys after each change, and its callbacks. */
async function recordedMirror(db: Client, prefix = 'p/') {
  const log: string[] = [];
  const onDisconnect = () => log.push('disconnect');
  const onReconnect = () => log.push('reconnect');
  const loop = { hold: Promise.resolve() };
  void (async () => {
    for await (const keys of db.mirror(prefix, { onDisconnect, onReconnect })) {
      await loop.hold;
      log.push(`${keys.size} keys`);
    }
  })();
  await vi.advanceTimersByTimeAsync(10);
  return { log, loop };
}

const progress = (index: number) => textOf({ type: 'progress', index });

it.each([
  ['no change', [progress(1)], []],
  [
    'the missed changes',
    [change(2, ['p/a']), change(3, ['p/b']), progress(3)],
    ['1 keys', '2 keys'],
  ],
  ['a reset', [reset(9)], ['0 keys']],
])(
  'onReconnect is called once after %s, also in a client with a prefix',
  async (_, texts, seen) => {
    const { db, last } = setUp();
    const { log } = await recordedMirror(db.withPrefix('p/'), '');
    await last().send(reset(1) + progress(1));
    await last().cut();
    await last().cut();
    for (const text of texts) await last().send(text);
    const expected = ['0 keys', 'disconnect', 'disconnect', ...seen, 'reconnect'];
    expect(log).toEqual(expected);
    await last().send(progress(10));
    expect(log).toEqual(expected);
  },
);

it.each([{}, { after: 1 }])(
  'onReconnect is not called for the first connection of a watch with %j',
  async (options) => {
    const { db, last } = setUp();
    const onReconnect = vi.fn();
    await collect(db.watch('', { ...options, onReconnect }));
    await last().send(('after' in options ? '' : reset(1)) + progress(2));
    expect(onReconnect).not.toHaveBeenCalled();
    await last().cut();
    await last().send(progress(2));
    expect(onReconnect).toHaveBeenCalledOnce();
  },
);

it('a watch honours inherited options', async () => {
  const { db, last } = setUp();
  await collect(db.watch('', Object.create({ after: 'ours:7' }) as object));
  expect(last().query.get('after')).toBe('ours:7');
});

it('onReconnect waits for a slow loop, and is skipped if the stream is lost again meanwhile', async () => {
  const { db, last } = setUp();
  const { log, loop } = await recordedMirror(db);
  await last().send(reset(1));
  await last().cut();
  let resume!: () => void;
  loop.hold = new Promise((resolve) => (resume = resolve));
  await last().send(change(2, ['p/a']) + progress(2));
  await last().cut();
  resume();
  await vi.advanceTimersByTimeAsync(10);
  expect(log).toEqual(['0 keys', 'disconnect', 'disconnect', '1 keys']);
  await last().send(progress(2));
  expect(log.slice(4)).toEqual(['reconnect']);
});

it.each(['watch', 'watchHolder'] as const)(
  '%s throws the error of its onReconnect',
  async (method) => {
    const { db, last, open } = setUp();
    const error = new Error('of the callback');
    const onReconnect = () => {
      throw error;
    };
    const { ended } = await collect<unknown>(db[method]('a', { onReconnect }));
    await last().send(reset(1));
    await last().cut();
    await last().send(progress(1));
    expect(await after(10, ended)).toBe(error);
    expect(open()).toEqual([]);
  },
);

it('twenty watches in a browser share one stream, and each gets its own changes once', async () => {
  vi.stubGlobal('document', {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const { db, last, open } = setUp();
  const watches = [];
  for (let i = 0; i < 20; i++) {
    watches.push(await collect(db.watch(`${i}/`)));
    expect(open().length).toBeLessThanOrEqual(2);
    await last().send(reset(i));
  }
  expect(open()).toHaveLength(1);
  expect(last().query.getAll('prefix')).toHaveLength(20);
  expect(last().query.get('after')).toBe('ours:0');
  await last().send(change(19, ['0/a', '19/a']) + change(20, ['19/b']));
  expect(watches[0]!.seen).toMatchObject([{ type: 'reset' }, { changes: [{ key: '0/a' }] }]);
  expect(watches[19]!.seen).toMatchObject([{ type: 'reset' }, { changes: [{ key: '19/b' }] }]);
});

it('a watch resumes after silence, and after a proxy has answered 503 for longer than the time limit', async () => {
  const { db, last, refusals } = setUp();
  const onDisconnect = vi.fn<(error: Error) => void>();
  const { ended } = await collect(db.watch('', { onDisconnect }));
  await last().send(reset(1) + textOf({ type: 'progress', index: 7 }));
  refusals.push(...Array.from({ length: 1000 }, () => new Response('', { status: 503 })));
  await vi.advanceTimersByTimeAsync(35_000);
  refusals.length = 0;
  // In a long outage, up to 2.5 s pass between two attempts. The watch's own pause adds up to 1 s.
  expect(await after(3600, ended)).toBe('open');
  expect(last().query.get('after')).toBe('ours:7');
  expect(onDisconnect.mock.calls.slice(0, 2)).toMatchObject([
    [{ code: 'timeout' }],
    [{ status: 503 }],
  ]);
});

it('outside a browser, watches share streams only when there are more than 64', async () => {
  const { db, last, open } = setUp();
  for (let i = 1; i <= 66; i++) {
    await collect(db.watch(`${i}/`));
    await last().send(reset(i));
    expect(open()).toHaveLength(Math.min(i, 64));
  }
});

async function nodesOfWatches(count: number, cluster: FakeCluster, db: Client) {
  for (let i = 0; i < count; i++) await collect(db.watch(`${i}/`));
  return cluster.to('GET /watch').map(({ node }) => node);
}

it('spreads its watches evenly over the members', async () => {
  const { cluster, db } = setUp();
  const nodes = await nodesOfWatches(6, cluster, db);
  expect(nodes.toSorted()).toEqual(['n1', 'n1', 'n2', 'n2', 'n3', 'n3']);
});

it('does not give its first watch to the member that reports first', async () => {
  const { cluster } = setUp();
  const { intercept } = cluster;
  cluster.intercept = (request) =>
    request.route === 'GET /status' && request.node !== 'n1'
      ? new Promise((resolve) => setTimeout(() => resolve(cluster.status(request.node)), 2))
      : intercept(request);
  for (let i = 0; i < 60; i++) await collect(cluster.connect().watch(''));
  expect(new Set(cluster.to('GET /watch').map(({ node }) => node)).size).toBe(3);
});

it('a lost watch goes to another member, also after the leader has failed', async () => {
  const { cluster, open } = setUp();
  const { intercept } = cluster;
  const clients = Array.from({ length: 30 }, () => cluster.connect());
  for (const db of clients) await collect(db.watch(''));
  Object.assign(cluster, { leader: 'n3', term: 2 });
  cluster.intercept = (request) =>
    request.node === 'n2' ? systemError('ECONNREFUSED') : intercept(request);
  await after(1000, Promise.all(clients.map((db) => db.get('a'))));
  for (const stream of open()) {
    stream.end();
    await vi.advanceTimersByTimeAsync(30);
  }
  const nodes = cluster.to('GET /watch').map(({ node }) => node);
  expect(nodes).toHaveLength(60);
  expect(nodes.slice(0, 30).filter((node, i) => node === nodes[30 + i])).toEqual([]);
});

it('opens no watch at a member that knows no leader', async () => {
  const { cluster, db } = setUp();
  const { intercept } = cluster;
  cluster.intercept = (request) =>
    request.route === 'GET /status' && request.node === 'n3'
      ? cluster.status('n3', { leader: null })
      : intercept(request);
  expect(await nodesOfWatches(4, cluster, db)).not.toContain('n3');
});

it.each([
  ['answers 429', () => refusal(429, 'overloaded', { retryable: true }), 'n3'],
  ['is silent', () => 'silence' as const, 'n2'],
])('a watch moves on from a member that %s', async (_, answer, willing) => {
  const { cluster, db, open } = setUp();
  const { intercept } = cluster;
  cluster.intercept = (request) =>
    request.route === 'GET /watch' && request.node !== willing ? answer() : intercept(request);
  await nodesOfWatches(3, cluster, db);
  await vi.advanceTimersByTimeAsync(500);
  expect(open()).toHaveLength(3);
});

it.each([
  ['2000', 4000],
  [null, 15_000],
])(
  'a watch whose node names %s ms for its progress leaves it after %i ms of silence',
  async (progressMs, limitMs) => {
    const { cluster, db, open, last } = setUp();
    const { intercept } = cluster;
    const nodes: string[] = [];
    cluster.intercept = (request) => {
      const answer = intercept(request);
      if (request.route !== 'GET /watch') return answer;
      nodes.push(request.node);
      if (progressMs !== null) last().response.headers.set('quorate-progress-ms', progressMs);
      return answer;
    };
    await collect(db.watch('a'));
    await vi.advanceTimersByTimeAsync(limitMs - 100);
    expect(nodes).toHaveLength(1);
    await vi.advanceTimersByTimeAsync(300);
    expect([new Set(nodes).size, open().length]).toEqual([2, 1]);
  },
);

it('a watch without resets fails when a reset begins, and another watch of its stream continues alone', async () => {
  const { db, open, last } = setUp();
  const loops = [db.watch('large', { after: 1, reset: false }), db.watch('small', { after: 1 })];
  const [large, small] = await Promise.all(loops.map(collect));
  const shared = last();
  await shared.send('retry: 500\n\nevent: re');
  await shared.send('set\ndata: {"type"');
  expect(await large?.ended).toMatchObject({ code: 'history-missing' });
  expect(open().map(({ query }) => query.getAll('prefix'))).toEqual([['small']]);
  await last().send(reset(9));
  expect(small?.seen).toMatchObject([{ type: 'reset', index: 9 }]);
});

it('a watch yields progress only on request', async () => {
  const { db, last } = setUp();
  const loops = [db.watch('a'), db.watch('a', { progress: true })];
  const [plain, withProgress] = await Promise.all(loops.map(collect));
  await last().send(reset(1) + textOf({ type: 'progress', index: 7 }));
  expect([plain?.seen.length, withProgress?.seen.at(-1)]).toEqual([
    1,
    { type: 'progress', index: 7, cursor: 'ours:7' },
  ]);
});

it('a watch ends at an event of more than 256 MiB, because the next attempt would get it again', async () => {
  const { db, last } = setUp();
  const { ended } = await collect(db.watch(''));
  const stream = last();
  const line = `data: ${'x'.repeat(2 ** 24)}\n`;
  for (let i = 0; i < 17 && stream.isOpen; i++) await stream.send(line);
  expect(await after(0, ended)).toMatchObject({ code: 'answer-too-large' });
});

it('the first connection of a watch has the time limit of the client', async () => {
  const { db, cluster } = setUp();
  cluster.intercept = ({ route }) =>
    route === 'GET /watch' ? refusal(503, 'no-leader', { retryable: true }) : undefined;
  const { ended } = await collect(db.watch(''));
  expect(await after(14_000, ended)).toBe('open');
  expect(await after(1000, ended)).toMatchObject({ code: 'no-leader' });
});

it('a watch waits while its nodes have no cluster', async () => {
  const { db, last, open, refusals } = setUp();
  const { ended } = await collect(db.watch(''));
  await last().send(reset(1));
  refusals.push(refusal(503, 'not-bootstrapped'));
  await last().cut();
  expect([await after(1000, ended), open().length]).toEqual(['open', 1]);
});

it('a slow loop leaves its stream, and resumes after the last event that it has queued', async () => {
  const { db, last, open } = setUp();
  const loop = db.watch('');
  await after(10, loop.next());
  await last().send(reset(0));
  for (let index = 1; open().length > 0 && index < 20; index++) {
    await last().send(change(index, ['a'], 'x'.repeat(2 ** 20)));
  }
  const { seen } = await collect(loop);
  expect([seen.length, last().query.get('after')]).toEqual([8, 'ours:8']);
});

it('a mirror drops the keys that a reset lacks, and leaves earlier maps as they were', async () => {
  const { db, last } = setUp();
  const { seen } = await collect(db.mirror(''));
  for (const text of [reset(1), change(2, ['a']) + change(3, ['b']), reset(9)]) {
    await last().send(text);
  }
  expect(seen.map((map) => [...map.keys()])).toEqual([[], ['a', 'b'], []]);
});

it('a signal and close() end their loops without an error, and leave no stream or timer', async () => {
  const { db, open } = setUp();
  const control = new AbortController();
  const [one, other] = [await collect(db.watch('a', control)), await collect(db.mirror('b'))];
  control.abort();
  expect([await after(10, one.ended), open().length]).toEqual([undefined, 1]);
  await db.close();
  expect([await after(100, other.ended), open().length, vi.getTimerCount()]).toEqual([
    undefined,
    0,
    0,
  ]);
});

it('a loop gets the earlier events, and then throws an error that is about its call', async () => {
  const { db, last } = setUp();
  const { seen, ended } = await collect(db.watch(''));
  const end = textOf({ type: 'end', error: errorBody('unauthorized') });
  await last().send(`event: newer\ndata: ?\n\n${reset(1)}${end}`);
  expect([seen.length, await ended]).toMatchObject([1, { code: 'unauthorized' }]);
});

it('a watch resumes after an event that is damaged', async () => {
  const { db, last, open } = setUp();
  const { ended } = await collect(db.watch(''));
  await last().send(`${reset(1)}event: change\ndata: {\n\n`);
  expect([await after(1000, ended), open().length]).toEqual(['open', 1]);
  expect(last().query.get('after')).toBe('ours:1');
});

it.each([200, 302, 401, 404, 500])("a watch outlasts a proxy's own answer %i", async (status) => {
  const { db, last, open, refusals } = setUp();
  const { ended } = await collect(db.watch(''));
  await last().send(reset(1));
  refusals.push(...Array.from({ length: 5 }, () => new Response('<html>', { status })));
  await last().cut();
  expect([await after(10_000, ended), open().length]).toEqual(['open', 1]);
});

it.each([
  ['unreachable', () => systemError('ECONNREFUSED')],
  ['not-a-node', () => new Response('<html>')],
  ['unauthorized', () => refusal(401, 'unauthorized')],
])('a watch that cannot start throws %s', async (code, answer) => {
  const { db, cluster } = setUp();
  cluster.intercept = answer;
  expect(await after(1000, db.watch('').next())).toMatchObject({ code });
});

it('refuses a wrong selection or cursor without a request', async () => {
  const { db, cluster } = setUp();
  const many = { key: Array.from({ length: 101 }, (_, i) => `k${i}`) };
  for (const loop of [
    db.watch({}),
    db.watch({ key: '' }),
    db.watch(many),
    db.watch({ key: Array.from({ length: 7 }, (_, i) => String(i).repeat(1000)) }),
    db.watch('', { after: -1 }),
  ]) {
    await expect(loop.next()).rejects.toMatchObject({ code: 'invalid-argument' });
  }
  expect(cluster.received).toEqual([]);
});

it('watches that a proxy finds too large for one stream get several, and only a watch that is too large alone fails', async () => {
  const { cluster, db, open } = setUp();
  const { intercept } = cluster;
  cluster.intercept = (request) =>
    request.query.length > 1000 ? new Response('', { status: 414 }) : intercept(request);
  const names = ['a'.repeat(400), 'b'.repeat(400), 'c'.repeat(400), 'd'.repeat(1000)];
  const loops = await Promise.all(names.map((name) => collect(db.watch(name))));
  const endings = [];
  for (const { ended } of loops) endings.push(await after(100, ended));
  expect(endings).toMatchObject(['open', 'open', 'open', { code: 'not-a-node', status: 414 }]);
  expect(open().flatMap(({ query }) => query.getAll('prefix'))).toEqual(names.slice(0, 3));
});
