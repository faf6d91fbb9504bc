import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@quorate/client';
import { eventually, temporaryFolder, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Browser, type Replica, startReplica, untilAllJoined } from './test/servers.js';

const serverKeys = 'topics/socket.io/v1/servers/';

/** The token of the servers is limited to their topic. */
async function twoReplicas() {
  const file = join(temporaryFolder(onTestFinished), 'tokens');
  writeFileSync(
    file,
    'writer:topics/socket.io/ token-of-the-servers-0123456789abcdef app\noperator operator-token-0001-0123456789abcdef root',
  );
  class GuardedNode extends HostedNode {
    override fetch(path: string, init: RequestInit = {}): Promise<Response> {
      return super.fetch(path, {
        ...init,
        headers: { authorization: 'Bearer operator-token-0001-0123456789abcdef' },
      });
    }
  }
  const cluster = await Cluster.start(GuardedNode, 1, {
    QUORATE_TOKENS_FILE: file,
    QUORATE_QUOTA: '256KiB',
  });
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  const node = cluster.nodes[0]!;
  const start = () => {
    const db = connect(node.url, {
      timeoutMs: 2000,
      token: 'token-of-the-servers-0123456789abcdef',
    });
    onTestFinished(() => db.close());
    return startReplica(db, { connectionStateRecovery: {} }, { heartbeatTimeout: 2000 });
  };
  const [a, b] = [await start(), await start()];
  await untilAllJoined([a, b]);
  return { node, a, b, start, near: await Browser.at(a), far: await Browser.at(b) };
}

const untilReported = ({ errors }: Replica) => until('a report', () => errors.length > 0);

it('an outage that outlasts the leases closes no connection, and its events arrive afterwards, also at a server that started in it', async () => {
  const { node, a, b, start, near, far } = await twoReplicas();
  await node.stop();
  const c = await start();
  const late = await Browser.at(c);
  a.io.emit('during');
  await near.gets('during');
  await Promise.all([a, b, c].map(untilReported));
  await expect(a.io.timeout(1).fetchSockets()).rejects.toMatchObject({ code: 'timeout' });
  await node.start();
  a.io.emit('after');
  for (const browser of [near, far, late]) await browser.gets('during', 'after');
  await eventually(async () => expect(await b.io.fetchSockets()).toHaveLength(3));
});

it('events wait in their order while the store is full', async () => {
  const { a, far } = await twoReplicas();
  await a.db.set('topics/socket.io/ballast', 'x'.repeat(200_000));
  a.io.emit('large', 'x'.repeat(100_000));
  await eventually(() =>
    expect(a.errors).toContainEqual(expect.objectContaining({ code: 'quota-exceeded' })),
  );
  a.io.emit('small');
  await a.db.remove('topics/socket.io/ballast');
  await far.gets('large', 'small');
});

it('a server that closes with events that a full store has refused makes the others close their connections', async () => {
  const { a, far } = await twoReplicas();
  await a.db.set('topics/socket.io/ballast', 'x'.repeat(200_000));
  a.io.emit('lost', 'x'.repeat(100_000));
  await a.io.close();
  await eventually(() => expect(far.socket.connected).toBe(false));
  expect(a.errors.join()).not.toContain('has missed messages');
});

it('a server writes its key again after a removal', async () => {
  const { a } = await twoReplicas();
  await a.db.removePrefix(serverKeys);
  await eventually(async () => expect(await a.db.count(serverKeys)).toBe(2));
});

it('a server that closes in an outage reports its waiting events', async () => {
  const { node, a, b } = await twoReplicas();
  await node.stop();
  a.io.emit('lost');
  await Promise.all([a.io.close(), b.io.close()]);
  expect(a.errors).toContainEqual(expect.objectContaining({ code: 'closed', outcome: 'unknown' }));
});

it('an idle server closes within about a second of an outage, and reports no lost message', async () => {
  const { node, a, b, start } = await twoReplicas();
  const idle = await start();
  await eventually(async () => expect(await idle.io.sockets.adapter.serverCount()).toBe(3));
  // A call that starts on the fake timers would never time out, and its client could not close.
  await Promise.all([a.io.close(), b.io.close()]);
  await node.stop();
  // With fake timers, a busy machine does not change the result.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  let isClosed = false;
  void Promise.resolve(idle.io.sockets.adapter.close()).then(() => (isClosed = true));
  await vi.advanceTimersByTimeAsync(1200);
  const wasClosedInTime = isClosed;
  await vi.advanceTimersByTimeAsync(10_000);
  vi.useRealTimers();
  expect(wasClosedInTime).toBe(true);
  expect(idle.errors).not.toContainEqual(expect.objectContaining({ code: 'closed' }));
});
