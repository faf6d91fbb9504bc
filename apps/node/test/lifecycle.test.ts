import { once } from 'node:events';
import { createServer } from 'node:net';
import { readdir } from 'node:fs/promises';
import type { Written } from '@quorate/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Program, until } from '../../../tools/test-kit/index.mjs';
import { isDeep } from '../../../tools/vitest/properties.js';
import { type ClusterNode, quickElections } from './cluster-node.js';
import { Cluster } from './cluster.js';
import { HostedNode } from './hosted-node.js';
import { NodeProcess, runToEnd } from './node-process.js';
import { failure, success } from './http-assertions.js';

async function listening(port: number) {
  const server = createServer().listen(port, '127.0.0.1');
  await once(server, 'listening');
  return server;
}

/** The first node of a cluster as a separate process, which can receive signals. */
const asProcess = ({ nodes }: Cluster<HostedNode>, env: NodeJS.ProcessEnv = {}) =>
  new NodeProcess(nodes[0]!, env);

describe('starting a node', () => {
  it('with --help prints the environment variables', async () => {
    const { code, output } = await runToEnd(['--help'], {});
    expect(code).toBe(0);
    expect(output).toContain('RAFT_BOOTSTRAP');
  });

  it('with an unknown option or an invalid variable fails, and the message names it', async () => {
    const option = await runToEnd(['--port', '8000'], {});
    expect(option).toMatchObject({ code: 1, output: expect.stringContaining('--port') as string });
    const variable = await runToEnd([], { HTTP_SERVER_PORT: 'eighty' });
    expect(variable.code).toBe(1);
    expect(variable.output).toContain("HTTP_SERVER_PORT='eighty'");
  });

  it.each([
    ['HTTP_SERVER_PORT', (node: HostedNode) => node.httpPort],
    ['RAFT_SERVER_PORT', (node: HostedNode) => node.raftPort],
  ])(
    'fails if %s is in use, names the variable, and releases the volume',
    async (variable, portOf) => {
      await using cluster = await Cluster.prepare(HostedNode, 1, { RAFT_BOOTSTRAP: 'true' });
      const [node] = cluster.nodes as [HostedNode];
      const other = await listening(portOf(node));
      await expect(node.start()).rejects.toThrow(`${variable}=${portOf(node)}`);
      other.close();
      await node.start();
      await cluster.settled();
    },
  );

  it('exits with code 1 and names RAFT_VOLUME_DIR if another process uses the volume', async () => {
    await using cluster = await Cluster.prepare(HostedNode, 2);
    const [holder, other] = cluster.nodes as [HostedNode, HostedNode];
    await holder.start();
    const env = { RAFT_NODE_ID: holder.id, RAFT_VOLUME_DIR: holder.volumeDir };
    const { code, output } = await runToEnd([], other.environment(env));
    expect(code).toBe(1);
    expect(output).toContain(`not started: RAFT_VOLUME_DIR='${holder.volumeDir}'`);
  });

  it('sends its supervisor the cause of a failed start', async () => {
    await using cluster = await Cluster.prepare(NodeProcess, 1);
    const [node] = cluster.nodes as [NodeProcess];
    const env = node.environment({ QUORATE_SUPERVISED: 'on', RAFT_VOLUME_DIR: '/dev/null' });
    const { child } = Program.node([node.program], { env, stdio: ['pipe', 'pipe', 'pipe', 'ipc'] });
    const [message] = (await once(child, 'message')) as [unknown];
    expect(message).toEqual({ startFailure: expect.stringContaining('/dev/null') as string });
  });

  it('fails on the volume of another node', async () => {
    await using cluster = await Cluster.prepare(HostedNode, 1, { RAFT_BOOTSTRAP: 'true' });
    const [node] = cluster.nodes as [HostedNode];
    await node.start();
    await node.stop();
    await expect(node.start({ RAFT_NODE_ID: 'n9' })).rejects.toThrow('n9');
  });
});

describe('stopping a node', () => {
  const signals: NodeJS.Signals[] = isDeep
    ? ['SIGTERM', 'SIGINT', 'SIGHUP']
    : ['SIGTERM', 'SIGINT'];

  it.each(signals)(
    'with %s is clean, even if clients keep their connections open',
    async (signal) => {
      await using cluster = await Cluster.prepare(HostedNode, 1);
      await using node = asProcess(cluster, { RAFT_BOOTSTRAP: 'true' });
      await node.start();
      await cluster.settled();
      await success(node.fetch('/set?key=a&value=1'));
      // If a connection delayed the stop, the exit code would be 1.
      expect(await node.end(signal)).toEqual({ code: 0, signal: null });
      expect(node.output).toContain('stopped');
    },
  );

  it('with Ctrl-C or by closing the terminal has no effect if it is supervised', async () => {
    await using cluster = await Cluster.prepare(NodeProcess, 1);
    const [supervised] = cluster.nodes as [NodeProcess];
    await supervised.start({ QUORATE_SUPERVISED: 'on' }, ['ignore', 'pipe', 'pipe', 'ipc']);
    supervised.signal('SIGINT');
    supervised.signal('SIGHUP');
    await success(supervised.fetch('/health/live'));
    supervised.disconnect();
    expect(await supervised.exit).toEqual({ code: 0, signal: null });
    expect(supervised.output).toContain('the supervisor has ended');
  });

  it.runIf(isDeep)(
    'with SIGINT is clean under a process manager that has an IPC channel',
    async () => {
      await using cluster = await Cluster.prepare(NodeProcess, 1);
      const [node] = cluster.nodes as [NodeProcess];
      await node.start({}, ['ignore', 'pipe', 'pipe', 'ipc']);
      expect(await node.end('SIGINT')).toEqual({ code: 0, signal: null });
    },
  );

  it('makes it report that it is not ready, and refuse new requests', async () => {
    const env = { QUORATE_CHAOS: 'on' };
    await using cluster = await Cluster.start(HostedNode, 2, env);
    const leader = await cluster.settled();
    const follower = cluster.nodes.find((node) => node !== leader)!;
    // No other node can lead, so the stop waits until the follower's connection is closed, too.
    await cutOff(follower, [leader.id]);
    const stopped = leader.stop();
    await until('the node is not ready', async () => {
      const { status } = await leader.fetch('/health/ready');
      return status === 503;
    });
    const write = leader.fetch('/kv/a', { method: 'PUT', body: '1' });
    const refusal = { retryable: true, outcome: 'not-applied' };
    expect(await failure(write, 503, 'stopped')).toMatchObject(refusal);
    await follower.stop();
    await stopped;
  });

  it('with a second signal ends it at once', async () => {
    const env = { QUORATE_CHAOS: 'on' };
    await using cluster = await Cluster.prepare(HostedNode, 2, env);
    const [, follower] = cluster.nodes as [HostedNode, HostedNode];
    await using leader = asProcess(cluster, env);
    await Promise.all([leader.start(), follower.start()]);
    await cluster.form();
    // No other node can lead, so the leadership transfer takes until its time limit.
    await cutOff(follower, ['n1']);
    leader.signal('SIGTERM');
    await until('the node is stopping', () => leader.output.includes('SIGTERM: stopping'));
    leader.signal('SIGTERM');
    expect(await leader.exit).toEqual({ code: 1, signal: null });
    expect(leader.output).toContain('exiting at once');
  });
});

/** Drops all messages between the node and these peers until its faults are healed. */
async function cutOff(node: HostedNode, peers: readonly string[]): Promise<void> {
  for (const peer of peers) {
    const fault = {
      peer,
      direction: 'both',
      effect: { type: 'cut' },
      owner: 'test',
      ttlMs: 600_000,
    };
    const headers = { 'content-type': 'application/json' };
    await success(node.fetch('/faults', { method: 'POST', body: JSON.stringify(fault), headers }));
  }
}

// Each test of this block starts with the state in which the previous one has ended.
describe('a cluster of three', () => {
  let cluster: Cluster<HostedNode>;

  beforeAll(async () => {
    cluster = await Cluster.start(HostedNode, 3, { QUORATE_CHAOS: 'on' });
  });
  afterAll(() => cluster[Symbol.asyncDispose]());

  it('logs elections, votes and configuration changes', () => {
    const founder = cluster.nodes[0]!;
    for (const words of [
      'initial configuration',
      'entering follower state',
      'entering candidate state, term',
      'votes needed',
      'vote granted from n1, term',
      'election won, term',
      'entering leader state, term',
      'updating configuration',
      'added peer n2, starting replication',
      'append rejected by n2, sending older entries, next',
      'pipelining replication to n2',
    ]) {
      expect(founder.output).toContain(words);
    }
  });

  it('has a new leader before its old leader has stopped', async () => {
    const leader = await cluster.settled();
    const others = cluster.nodes.filter((node) => node !== leader);
    const { term } = await leader.status();
    await leader.stop();
    expect(leader.output).toMatch(/transferred leadership to n\d/);
    const next = await cluster.settled(others);
    expect((await next.status()).term).toBe(term + 1);
    await leader.start();
  });

  it('keeps its data when all nodes restart', async () => {
    const leader = await cluster.settled();
    const { index } = await success<Written>(leader.fetch('/set?key=kept&value=x'));
    const { clusterId } = await leader.status();
    await Promise.all(cluster.nodes.map((node) => node.stop()));
    await Promise.all(cluster.nodes.map((node) => node.start(quickElections)));
    await cluster.settled();
    for (const node of cluster.nodes) {
      const answer = await node.fetch('/kv/kept');
      expect(await answer.text()).toBe('x');
      expect(answer.headers.get('quorate-index')).toBe(String(index));
      expect((await node.status()).clusterId).toBe(clusterId);
    }
    expect(await readdir(leader.volumeDir)).not.toHaveLength(0);
  });

  it('answers requests in time without a quorum, and reports whether a write may have been applied', async () => {
    const leader = await cluster.settled();
    const others = cluster.nodes.filter((node) => node !== leader);
    await cutOff(
      leader,
      others.map(({ id }) => id),
    );
    const [write, read] = await Promise.all([
      leader.fetch('/set?key=lost&value=1'),
      leader.fetch('/get?key=lost'),
    ]);
    expect([503, 504]).toContain(write.status);
    expect((await failure(write, write.status)).outcome).toBe('unknown');
    expect([503, 504]).toContain(read.status);
    expect((await failure(read, read.status)).outcome).toBe('not-applied');

    // Now it has stepped down, so the next write is certainly not applied.
    await until('the leader steps down', async () => (await leader.status()).role !== 'leader');
    await failure(leader.fetch('/health/ready'), 503, 'not-ready');
    const late = await leader.fetch('/set?key=late&value=1');
    expect((await failure(late, 503, 'no-leader')).outcome).toBe('not-applied');
    await success(leader.fetch('/faults', { method: 'DELETE' }));
    await cluster.settled();
    await failure(leader.fetch('/kv/late'), 404);
  });
});

// Each test of this block starts with the state in which the previous one has ended.
describe('after the leader is killed', () => {
  let cluster: Cluster<HostedNode>;
  let leader: NodeProcess;
  let others: [HostedNode, HostedNode];

  beforeAll(async () => {
    cluster = await Cluster.prepare(HostedNode, 3);
    leader = asProcess(cluster);
    const [, ...rest] = cluster.nodes;
    others = rest as [HostedNode, HostedNode];
    await Promise.all([leader, ...others].map((node) => node.start()));
    await cluster.form();
  });
  afterAll(async () => {
    await leader.stop();
    await cluster[Symbol.asyncDispose]();
  });

  it('every acknowledged write still exists', async () => {
    expect((await cluster.settled()).id).toBe(leader.id);
    const acknowledged: string[] = [];
    const write = async (node: ClusterNode) => {
      const key = `key-${acknowledged.length}`;
      if ((await node.fetch(`/set?key=${key}&value=${key}`)).ok) acknowledged.push(key);
    };
    while (acknowledged.length < 50) await write(cluster.nodes[acknowledged.length % 3]!);
    leader.signal('SIGKILL');
    while (acknowledged.length < 100) await write(others[acknowledged.length % 2]!);

    await leader.exit;
    await leader.start();
    await cluster.settled();
    for (const node of cluster.nodes) {
      const { items } = await success<{ items: { key: string; value: string }[] }>(
        node.fetch('/kv?limit=1000'),
      );
      const values = new Map(items.map((item) => [item.key, item.value]));
      for (const key of acknowledged) expect(values.get(key)).toBe(key);
    }
  });

  it('repeated writes with an idempotency key are applied only once', async () => {
    await until('the node leads again', async () => {
      const now = await cluster.settled();
      if (now.id === leader.id) return true;
      await now.fetch(`/leadership/transfer?to=${leader.id}`, { method: 'POST' });
      return null;
    });
    const [one, other] = others;
    const write = (node: ClusterNode, key: string) =>
      success<Written>(
        node.fetch(`/kv/${key}`, {
          method: 'PUT',
          body: key,
          headers: { 'idempotency-key': key },
        }),
      );
    const before = await write(leader, 'before');
    const keys = Array.from({ length: 50 }, (_, i) => `while-${i}`);
    const writes = keys.map((key) => write(one, key));
    leader.signal('SIGKILL');
    const written = await Promise.all(writes);

    expect(await write(one, 'before')).toEqual(before);
    expect(await Promise.all(keys.map((key) => write(other, key)))).toEqual(written);
    await leader.exit;
    // No signal follows, so the node can return in this process.
    await cluster.nodes[0]!.start();
    await cluster.settled();
    expect(await write(leader, 'before')).toEqual(before);
    const { headers } = await leader.fetch('/kv/while-0');
    expect(headers.get('quorate-index')).toBe(String(written[0]?.index));
  });
});

it('a node with LOG_FORMAT=json writes each log line as JSON', async () => {
  await using cluster = await Cluster.prepare(HostedNode, 1, { LOG_FORMAT: 'json' });
  const [node] = cluster.nodes as [HostedNode];
  await node.start();
  await node.stop();
  for (const line of node.output.trim().split('\n')) {
    expect(JSON.parse(line)).toMatchObject({ node: 'n1', level: expect.any(String) as string });
  }
});

describe('a snapshot', () => {
  it('is taken after RAFT_SNAPSHOT_ENTRIES entries, and a restarted node restores all keys from it', async () => {
    const env = { RAFT_BOOTSTRAP: 'true', RAFT_SNAPSHOT_ENTRIES: '20', RAFT_TRAILING_ENTRIES: '1' };
    await using cluster = await Cluster.prepare(HostedNode, 1, env);
    const [node] = cluster.nodes as [HostedNode];
    await node.start();
    await cluster.settled();
    for (let i = 0; i < 30; i++) await success(node.fetch(`/set?key=key-${i % 7}&value=${i}`));
    await until('a snapshot exists', async () => (await node.status()).snapshotIndex > 0);
    await node.stop();
    await node.start();
    await cluster.settled();
    const { keys, snapshotIndex } = await node.status();
    expect(keys).toBe(7);
    expect(snapshotIndex).toBeGreaterThan(0);
    for (let i = 23; i < 30; i++) {
      expect(await (await node.fetch(`/kv/key-${i % 7}`)).text()).toBe(String(i));
    }
  });
});
