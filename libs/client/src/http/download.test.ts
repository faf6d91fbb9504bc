import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { after, FakeCluster } from '../test/fake-cluster.js';

/** Reads a backup of ten bytes, of which the node sends one each 900 ms. */
async function read(
  sent: number,
  then: 'close' | 'error' | 'silence',
  signal?: AbortSignal,
): Promise<string> {
  const cluster = new FakeCluster();
  const body = new ReadableStream<Uint8Array>({
    start(stream) {
      for (let i = 0; i < sent; i++) setTimeout(() => stream.enqueue(Buffer.from(`${i}`)), i * 900);
      if (then !== 'silence') setTimeout(() => stream[then](), sent * 900);
    },
  });
  const headers = { 'quorate-index': '7', 'quorate-term': '2', 'content-length': '10' };
  cluster.answer('GET /backup', new Response(body, { headers }));
  const backup = await cluster.connect().backup({ timeoutMs: 1000, signal });
  expect(backup).toMatchObject({ index: 7, term: 2, bytes: 10 });
  return text(backup.body);
}

test('a backup may take longer than the time limit while bytes arrive', async () => {
  expect(await after(10_000, read(10, 'close'))).toBe('0123456789');
});

test.each([
  ['close', 'incomplete'],
  ['error', 'incomplete'],
  ['silence', 'timeout'],
] as const)('a backup that is cut short by %s fails with %s', async (then, code) => {
  const error = await after(10_000, read(4, then));
  expect(error).toMatchObject({ code });
  expect(String(error)).toContain('after 4 of 10 bytes');
});

test('a signal ends a backup that is being read', async () => {
  const control = new AbortController();
  const reading = read(10, 'close', control.signal);
  setTimeout(() => control.abort(), 2000);
  expect(await after(2000, reading)).toMatchObject({ code: 'aborted' });
});

test('a node that needs long for its snapshot is asked only once', async () => {
  const cluster = new FakeCluster();
  cluster.answer('GET /backup', 'silence');
  expect(await after(20_000, cluster.connect().backup({ timeoutMs: 60_000 }))).toBe('open');
  expect(cluster.to('GET /backup')).toHaveLength(1);
});
