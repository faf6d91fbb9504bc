import type { EventEmitter } from 'node:events';
import type { Client } from '@quorate/client';
import { eventually } from '@quorate/test-kit';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { all, gate } from '@quorate/test-kit/promises';
import { expect, it, vi } from 'vitest';
import { Browser, type Replica, startReplica, untilAllJoined } from './test/servers.js';

const newClient = oneNode();
const timeoutMs = 60_000;

/** Connects a browser that acknowledges the event `vote` with its name. */
async function voter(replica: Replica, name: string): Promise<Browser> {
  const browser = await Browser.at(replica);
  browser.socket.on('vote', (answer: (name: string) => void) => answer(name));
  return browser;
}

/** Holds the client's calls of this method back until the result is called. */
function hold(db: Client, method: 'lease' | 'txn'): () => void {
  const { open, opened } = gate();
  const call = db[method].bind(db) as (...args: unknown[]) => Promise<never>;
  vi.spyOn(db, method).mockImplementation((...args: unknown[]) => opened.then(() => call(...args)));
  return open;
}

async function twoVoters() {
  const parent = newClient();
  const connect = () => parent.withPrefix('app/');
  const [a, b] = [await startReplica(connect()), await startReplica(connect())];
  await untilAllJoined([a, b]);
  return { a, b, connect, ann: await voter(a, 'ann'), bob: await voter(b, 'bob') };
}

it('while a server starts, a broadcast waits for the browsers of a slow server', async () => {
  const { a, b, connect, bob } = await twoVoters();
  const db = connect();
  const join = hold(db, 'lease');
  await startReplica(db);
  await eventually(() => expect(vi.mocked(db).lease.mock.calls).toHaveLength(1));
  const [remote] = await a.io.in(bob.socket.id!).fetchSockets();
  const removals = vi.spyOn(a.db, 'remove');
  const respond = hold(b.db, 'txn');
  const votes = Promise.all([
    a.io.timeout(timeoutMs).emitWithAck('vote'),
    new Promise((resolve) =>
      remote!.timeout(timeoutMs).emit('vote', (...args: unknown[]) => resolve(args)),
    ),
  ]);
  await eventually(() => expect(removals).toHaveBeenCalled());
  respond();
  join();
  expect(await votes).toEqual([
    ['ann', 'bob'],
    [null, 'bob'],
  ]);
});

it('a server that starts admits a browser only when it is listed, so that requests find the browser', async () => {
  const db = newClient().withPrefix('app/');
  const join = hold(db, 'lease');
  const startedAt = performance.now();
  const replica = await startReplica(db);
  const asked = gate();
  replica.io.engine.once('connection', (conn: EventEmitter) =>
    conn.once('message', () => setImmediate(asked.open)),
  );
  const connecting = Browser.at(replica);
  await asked.opened;
  // On a very busy machine, the server's wait may already be over.
  const isWaiting = performance.now() - startedAt < 5000;
  expect(isWaiting && replica.io.sockets.sockets.size > 0).toBe(false);
  join();
  await connecting;
});

it('a broadcast does not wait for a server that leaves without a response', async () => {
  const { a, b, connect } = await twoVoters();
  const c = await startReplica(connect());
  await untilAllJoined([a, b, c]);
  await voter(c, 'cid');
  const respond = hold(c.db, 'txn');
  const votes = a.io.timeout(timeoutMs).emitWithAck('vote');
  const servers = 'topics/socket.io/v1/servers/';
  const newest = (await all(a.db.list(servers))).sort((x, y) => y.index - x.index)[0]!;
  const rejoin = gate();
  vi.spyOn(c.db, 'set').mockImplementationOnce(() => rejoin.opened as Promise<never>);
  await a.db.remove(newest.key);
  expect(((await votes) as string[]).sort()).toEqual(['ann', 'bob']);
  respond();
  rejoin.open();
});

it('a starting server does not wait for a server that has started after its broadcast', async () => {
  const { a, b, connect, ann, bob } = await twoVoters();
  const db = connect();
  const join = hold(db, 'lease');
  const votes = (await startReplica(db)).io.timeout(timeoutMs).emitWithAck('vote');
  await Promise.all([ann.gets('vote'), bob.gets('vote')]);
  await untilAllJoined([a, b, await startReplica(connect())]);
  join();
  expect(((await votes) as string[]).sort()).toEqual(['ann', 'bob']);
});

it('io.local asks no other server, also before the servers are known', async () => {
  const { a, connect } = await twoVoters();
  expect(await a.io.local.timeout(timeoutMs).emitWithAck('vote')).toEqual(['ann']);
  const db = connect();
  const join = hold(db, 'lease');
  const c = await startReplica(db);
  expect(await c.io.local.timeout(1).emitWithAck('vote')).toEqual([]);
  join();
});

it('a silent browser at another server causes a timeout', async () => {
  const { a, bob } = await twoVoters();
  bob.socket.off('vote');
  await expect(a.io.timeout(300).emitWithAck('vote')).rejects.toThrow('timed out');
});
