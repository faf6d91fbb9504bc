import { expect, it, vi } from 'vitest';
import { connect } from '../connect.js';
import type { NodeOptions } from '../options.js';
import { after, errorBody, FakeCluster, refusal } from '../test/fake-cluster.js';
import { collect, reset, Stream, textOf } from '../test/fake-stream.js';

function setUp(token: NodeOptions['token']) {
  const cluster = new FakeCluster();
  const nodes = { token: 'old' };
  const streams: Stream[] = [];
  cluster.intercept = ({ route, init }) => {
    if (new Headers(init.headers).get('authorization') !== `Bearer ${nodes.token}`) {
      return refusal(401, 'unauthorized');
    }
    if (route !== 'GET /watch') return undefined;
    streams.push(new Stream(new URLSearchParams()));
    return streams.at(-1)?.response;
  };
  const withdraw = () => {
    nodes.token = 'new';
    return streams.at(-1)?.send(textOf({ type: 'end', error: errorBody('unauthorized') }));
  };
  return { db: cluster.connect(undefined, { token }), cluster, streams, withdraw };
}

it('the function is asked once, and again only after a refusal', async () => {
  const token = vi.fn<() => Promise<string>>().mockResolvedValue('old\n');
  const { db, withdraw } = setUp(token);
  for (let i = 0; i < 2; i++) expect(await after(3000, db.get('a'))).toBe('a');
  expect(token).toHaveBeenCalledTimes(1);
  await withdraw();
  token.mockResolvedValue('new');
  expect(await after(100, db.set('a', '1'))).toMatchObject({ index: 1 });
});

it('a rotation ends no watch and no lease, also if the function learns of it late or fails meanwhile', async () => {
  const token = vi.fn<() => string>().mockReturnValue('old');
  const { db, streams, withdraw } = setUp(token);
  const { ended } = await collect(db.watch(''));
  await streams[0]!.send(reset(1));
  const lease = db.lease();
  await after(0, lease);
  await withdraw();
  await vi.advanceTimersByTimeAsync(2000);
  token.mockImplementation(() => {
    throw new Error('The file is empty.');
  });
  await vi.advanceTimersByTimeAsync(2000);
  token.mockReturnValue('new');
  expect([await after(10_000, ended), streams.length]).toEqual(['open', 2]);
  expect((await lease).signal.aborted).toBe(false);
});

it('a watch ends when the nodes have refused the tokens of the function for a minute', async () => {
  const { db, withdraw } = setUp(() => 'old');
  const { ended } = await collect(db.watch(''));
  await withdraw();
  expect(await after(55_000, ended)).toBe('open');
  expect(await after(10_000, ended)).toMatchObject({ code: 'unauthorized' });
});

it('a token that was never accepted fails a call at once', async () => {
  const { db } = setUp(() => 'wrong');
  expect(await after(0, db.get('a'))).toMatchObject({ code: 'unauthorized', retryable: false });
});

it.each([
  ['throws', () => Promise.reject(new Error('No vault.')), /No vault/],
  ['returns a token with a space', () => 'two words', /visible ASCII/],
  ['returns a number', () => 7 as unknown as string, /must be a string/],
])(
  'a function that %s fails the call with the reason, and nothing is sent',
  async (_, token, reason) => {
    const { db, cluster } = setUp(token);
    const error = await after(0, db.set('a', '1'));
    expect(error).toMatchObject({ code: 'unauthorized', outcome: 'not-applied' });
    expect(String(error)).toMatch(reason);
    expect(cluster.received).toEqual([]);
  },
);

it('a function that never returns is asked again', async () => {
  const token = vi.fn<() => Promise<string>>().mockResolvedValue('old');
  token.mockReturnValueOnce(new Promise(() => undefined));
  expect(await after(3000, setUp(token).db.get('a'))).toBe('a');
});

it('the token of a function is not sent over http if a URL has https', async () => {
  const cluster = new FakeCluster();
  const db = connect('http://n1,https://n2', { token: () => 'old', fetch: cluster.fetch });
  await after(0, db.get('a'));
  expect(new Set(cluster.received.map(({ base }) => base))).toEqual(new Set(['https://n2']));
});
