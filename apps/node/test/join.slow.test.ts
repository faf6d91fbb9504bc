import { createServer } from 'node:net';
import type { Written } from '@quorate/contract';
import { RaftService } from '@quorate/nest';
import { freePorts, listenOnFreePort } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { beforeAll, describe, expect, it, vi } from 'vitest';

let cluster: Cluster<HostedNode>;
let n1: HostedNode;
let n2: HostedNode;
/** The only member of another cluster. */
let foreign: HostedNode;

beforeAll(async () => {
  cluster = await Cluster.prepare(HostedNode, 3);
  [n1, n2, foreign] = cluster.nodes as [HostedNode, HostedNode, HostedNode];
  await Promise.all(cluster.nodes.map((node) => node.start()));
  await cluster.form([foreign]);
  await success(foreign.fetch('/set?key=mine&value=x'));
  return () => cluster[Symbol.asyncDispose]();
});

const join = (at: HostedNode, nodeId: string, raftPort: number | string, more = '') =>
  at.fetch(`/join?nodeId=${nodeId}&raftPort=${raftPort}${more}`);
const bootstrap = (node: HostedNode) => node.fetch('/bootstrap', { method: 'POST' });

// Each test starts with the state in which the previous one has ended.

describe('a node without a cluster', () => {
  it('answers 503, and the message says what to do', async () => {
    for (const [path, init] of [
      ['/kv/a', { method: 'PUT', body: 'x' }],
      ['/kv/a', {}],
      ['/kv/a?consistency=local', {}],
      ['/set?key=a&value=x', {}],
    ] satisfies [string, RequestInit][]) {
      const body = await failure(n1.fetch(path, init), 503, 'not-bootstrapped');
      expect(body.outcome).toBe('not-applied');
      expect(body.message).toContain('bootstrap');
    }
    await failure(n1.fetch('/health/ready'), 503, 'not-ready');
    expect((await n1.status()).clusterId).toBeNull();
  });

  it('creates no cluster if the node to join cannot be reached', async () => {
    const unusedPort = await freePorts(1);
    const { message } = await failure(join(n1, 'n2', unusedPort), 422, 'peer-unreachable');
    expect(message).toContain(String(unusedPort));
    expect((await n1.status()).clusterId).toBeNull();
  });

  it('creates no cluster if another node answers at the address, or a node of another cluster', async () => {
    const { message } = await failure(join(n1, 'n3', n2.raftPort), 409, 'peer-mismatch');
    expect(message).toMatch(/n2 .*n3/);
    await failure(join(n1, 'n3', foreign.raftPort), 409, 'cluster-mismatch');
    expect((await n1.status()).clusterId).toBeNull();
  });

  it('creates the cluster when the first node joins', async () => {
    const { index } = await success<Written>(join(n1, 'n2', n2.raftPort));
    expect(index).toBeGreaterThan(0);
    await cluster.settled([n1, n2]);
    await success(n2.fetch('/set?key=a&value=x'));
    expect(await (await n1.fetch('/get?key=a')).text()).toBe('x');
  });
});

describe('/join', () => {
  it.each([
    ['nodeId', 'n%202', '9001', ''],
    ['nodeId', '', '9001', ''],
    ['nodeId', 'n'.repeat(64), '9001', ''],
    ['raftPort', 'n2', 'http', ''],
    ['raftPort', 'n2', '0', ''],
    ['raftPort', 'n2', '65536', ''],
    ['host', 'n2', '9001', '&host=a%20b'],
  ])(
    'with an invalid %s is refused, and the message names it',
    async (name, nodeId, raftPort, more) => {
      const { message } = await failure(join(n1, nodeId, raftPort, more), 400, 'bad-request');
      expect(message).toContain(name);
    },
  );

  it('without a required parameter is refused, and the message names it', async () => {
    expect((await failure(n1.fetch('/join'), 400)).message).toContain('nodeId');
    expect((await failure(n1.fetch('/join?nodeId=n2'), 400)).message).toContain('raftPort');
  });

  it('changes nothing if the address belongs to another program, or to another cluster', async () => {
    const { lastIndex, clusterId } = await n1.status();
    const otherServer = createServer((socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'));
    const refused = await join(n1, 'n3', await listenOnFreePort(otherServer));
    otherServer.close();
    await failure(refused, 422, 'peer-unreachable');
    const { message } = await failure(join(n1, 'n3', foreign.raftPort), 409, 'cluster-mismatch');
    expect(message).toContain(clusterId);
    expect(message).toContain((await foreign.status()).clusterId);
    expect((await n1.status()).lastIndex).toBe(lastIndex);
    expect(await (await foreign.fetch('/get?key=mine')).text()).toBe('x');
  });

  it('accepts a form or JSON by POST, and can be repeated', async () => {
    const parameters = { nodeId: 'n2', raftPort: String(n2.raftPort), host: '127.0.0.1' };
    const first = await success<Written>(
      n1.fetch('/join', { method: 'POST', body: new URLSearchParams(parameters) }),
    );
    const again = await success<Written>(
      n1.fetch('/join', {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(parameters),
      }),
    );
    expect(again.index).toBeGreaterThanOrEqual(first.index);
    expect((await n1.status()).members).toMatchObject([
      { id: 'n1', role: 'voter', url: n1.url },
      { id: 'n2', role: 'voter', url: n2.url },
    ]);
  });

  it('works at a follower', async () => {
    await success(join(n2, 'n1', n1.raftPort));
    const { message } = await failure(
      join(n2, 'n1', n1.raftPort, '&forward=false'),
      421,
      'not-leader',
    );
    expect(message).toContain('not a leader');
  });
});

it('a node cannot be bootstrapped again, and RAFT_BOOTSTRAP has no effect', async () => {
  await failure(bootstrap(foreign), 409, 'already-bootstrapped');
  const { clusterId } = await foreign.status();
  await foreign.stop();
  await foreign.start({ RAFT_BOOTSTRAP: 'true' });
  await cluster.settled([foreign]);
  expect((await foreign.status()).clusterId).toBe(clusterId);
});

it('two first joins that a node gets at the same time both succeed', async () => {
  await using blank = await Cluster.prepare(HostedNode, 3);
  const [first, ...others] = blank.nodes as [HostedNode, ...HostedNode[]];
  await Promise.all(blank.nodes.map((node) => node.start()));
  // Both requests reach the bootstrap in one turn of the event loop.
  const arrived = Promise.withResolvers<undefined>();
  const held = vi.spyOn(RaftService.prototype, 'bootstrapIfBlank');
  held.mockImplementation(async function (this: RaftService) {
    if (held.mock.calls.length === others.length) {
      held.mockRestore();
      arrived.resolve(undefined);
    }
    await arrived.promise;
    await this.bootstrapIfBlank({ listenMs: 0 });
  });
  await Promise.all(others.map(({ id, raftPort }) => success(join(first, id, raftPort))));
  await blank.settled();
});

it('a failed /join that has bootstrapped a cluster does not claim that nothing was changed', async () => {
  await using blank = await Cluster.prepare(HostedNode, 2);
  const [n1, n2] = blank.nodes as [HostedNode, HostedNode];
  await Promise.all([n1.start(), n2.start()]);
  // The new member ends between the two steps of the request.
  vi.spyOn(RaftService.prototype, 'bootstrapIfBlank').mockImplementationOnce(async () => {
    await Promise.all([success(n1.fetch('/bootstrap', { method: 'POST' })), n2.stop()]);
  });
  const { outcome, message } = await failure(join(n1, 'n2', String(n2.raftPort)), 422);
  expect([outcome, message]).toEqual([
    'unknown',
    expect.stringContaining('n1 has bootstrapped a cluster'),
  ]);
});
