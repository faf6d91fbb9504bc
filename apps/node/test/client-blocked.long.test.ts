import { setImmediate } from 'node:timers/promises';
import { type Client, connect, connectNode } from '@quorate/client';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { clientKinds } from './client-kinds.js';

let urls: string[];

beforeAll(async () => {
  const cluster = await Cluster.start(NodeProcess, 3);
  urls = cluster.nodes.map(({ url }) => url);
  return () => cluster[Symbol.asyncDispose]();
});

/** The clients' time limit must pass while the process computes. */
const kinds = clientKinds(() => urls, 15_000);

function block(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

async function firstOf<T>(items: AsyncIterable<T>): Promise<T | undefined> {
  for await (const item of items) return item;
  return undefined;
}

function callsOf(db: Client) {
  return Promise.all([
    db.get('missing'),
    db.increment('counter'),
    db.update('value', () => 'updated'),
    db.count('none/'),
    db.lock('lock', () => 'locked', { ttlMs: 120_000 }),
    firstOf(db.watch('none/')).then((event) => event?.type),
  ]);
}

it('calls that were made just before the process computes for 20 s succeed, with each kind of client', async () => {
  const used = [...kinds.map(([, open]) => open()), connectNode(urls[0]!)];
  for (const db of used) await db.set('first', '1');
  const calls = [];
  // The block finds some calls unsent, and others at a later step.
  for (let turn = 0; turn < 3; turn++) {
    if (turn > 0) await setImmediate();
    const unused = connect(urls);
    onTestFinished(() => unused.close());
    for (const db of [...used, unused]) calls.push(callsOf(db.withPrefix(`${calls.length}/`)));
  }
  block(20_000);
  const expected = [null, 1, 'updated', 0, 'locked', 'reset'];
  expect(await Promise.all(calls)).toEqual(calls.map(() => expected));
});
