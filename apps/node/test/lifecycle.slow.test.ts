import type { StdioOptions } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { KeyList, Written } from '@quorate/contract';
import { Program, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { type ClusterNode, quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { isDeep } from '@quorate/test-kit/properties';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { main } from '../src/program.js';
import { send } from './coordination-requests.js';

const withChannel: StdioOptions = ['ignore', 'pipe', 'pipe', 'ipc'];

describe('starting a node', () => {
  /** Catches what the program prints to this stream. */
  function writesTo(stream: NodeJS.WriteStream) {
    const write = vi.spyOn(stream, 'write').mockReturnValue(true);
    onTestFinished(() => write.mockRestore());
    return () => write.mock.calls.join();
  }

  it('with --help prints the environment variables', async () => {
    const printed = writesTo(process.stdout);
    await main(['--help']);
    expect(printed()).toContain('RAFT_BOOTSTRAP');
  });

  it('with an unknown option or an invalid variable fails, and the message names it', async () => {
    const printed = writesTo(process.stderr);
    const exit = vi.spyOn(process, 'exit').mockImplementation((code) => {
      throw new Error(`exit ${code}`);
    });
    vi.stubEnv('HTTP_SERVER_PORT', 'eighty');
    onTestFinished(() => {
      exit.mockRestore();
      vi.unstubAllEnvs();
    });
    for (const args of [['--port', '8000'], []]) await expect(main(args)).rejects.toThrow('exit 1');
    expect(printed()).toMatch(/--port.*HTTP_SERVER_PORT='eighty'/s);
  });

  it('fails on a port in use and on the volume of another node, names the cause, and releases the volume', async () => {
    await using cluster = await Cluster.prepare(HostedNode, 1);
    const [node] = cluster.nodes as [HostedNode];
    const ports = { HTTP_SERVER_PORT: node.httpPort, RAFT_SERVER_PORT: node.raftPort };
    for (const [variable, port] of Object.entries(ports)) {
      await using other = createServer().listen(port, '127.0.0.1');
      await once(other, 'listening');
      await expect(node.start()).rejects.toThrow(`${variable}=${port}`);
    }
    await node.start();
    await cluster.form();
    await node.stop();
    await expect(node.start({ RAFT_NODE_ID: 'n9' })).rejects.toThrow('n9');
  });

  it('on a volume in use exits with code 1, and names RAFT_VOLUME_DIR in its log and to its supervisor', async () => {
    await using cluster = await Cluster.prepare(HostedNode, 2);
    const [holder, other] = cluster.nodes as [HostedNode, HostedNode];
    await holder.start();
    const env = other.environment({
      RAFT_NODE_ID: holder.id,
      RAFT_VOLUME_DIR: holder.volumeDir,
      QUORATE_SUPERVISED: 'on',
    });
    const node = Program.node([new NodeProcess(other).program], { env, stdio: withChannel });
    const cause = `RAFT_VOLUME_DIR='${holder.volumeDir}'`;
    const [message] = (await once(node.child, 'message')) as [unknown];
    expect(message).toEqual({ startFailure: expect.stringContaining(cause) as string });
    expect((await node.exit).code).toBe(1);
    expect(node.output).toContain(`not started: ${cause}`);
  });
});

// descriptors.slow.test.ts stops a node with SIGTERM.
it.runIf(isDeep).each(['SIGINT', 'SIGHUP'] as const)(
  'a node stops cleanly at %s, also under a process manager that has an IPC channel',
  async (signal) => {
    await using cluster = await Cluster.prepare(NodeProcess, 1);
    const [node] = cluster.nodes as [NodeProcess];
    await node.start({}, withChannel);
    expect(await node.end(signal)).toEqual({ code: 0, signal: null });
  },
);

// Each test of this block starts with the state in which the previous one has ended.
describe('in a cluster of three', () => {
  const env = { QUORATE_CHAOS: 'on', RAFT_SNAPSHOT_ENTRIES: '20', RAFT_TRAILING_ENTRIES: '1' };
  let cluster: Cluster<HostedNode>;
  /** The first node as a separate process, which can receive signals. */
  let n1: NodeProcess;
  let others: [HostedNode, HostedNode];
  const acknowledged: (Written & { key: string })[] = [];

  beforeAll(async () => {
    cluster = await Cluster.prepare(HostedNode, 3, env);
    n1 = new NodeProcess(cluster.nodes[0]!, env);
    others = cluster.nodes.slice(1) as typeof others;
    await Promise.all([n1, ...others].map((node) => node.start()));
    await cluster.form();
    return async () => {
      await n1.stop();
      await cluster[Symbol.asyncDispose]();
    };
  });

  async function write(node: ClusterNode, key: string) {
    const answer = send(node, `PUT /kv/${key}`, key, { 'idempotency-key': key });
    return { key, ...(await success<Written>(answer)) };
  }

  async function expectAcknowledgedWrites(): Promise<void> {
    await cluster.settled();
    const written = acknowledged.map(({ key, index }) => ({ key, value: key, index }));
    for (const node of cluster.nodes) {
      expect((await success<KeyList>(node.fetch('/kv'))).items).toMatchObject(written);
    }
  }

  const letN1Lead = () =>
    until('n1 leads', async () => {
      if ((await cluster.settled()).id === 'n1') return true;
      await send(n1, 'POST /leadership/transfer?to=n1');
      return false;
    });

  it('the founder logs elections, votes and configuration changes', async () => {
    await until('the log has arrived', () => n1.output.includes('pipelining replication to n2'));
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
    ]) {
      expect(n1.output).toContain(words);
    }
  });

  it('a killed leader loses no acknowledged write, and a repeated write with an idempotency key is applied once', async () => {
    const keys = Array.from({ length: 40 }, (_, i) => `key-${10 + i}`);
    for (const [i, key] of keys.slice(0, 20).entries()) {
      acknowledged.push(await write(cluster.nodes[i % 3]!, key));
    }
    const open = keys.slice(20).map((key) => write(others[0], key));
    await n1.end('SIGKILL');
    acknowledged.push(...(await Promise.all(open)));

    // The next test needs a supervised node.
    await n1.start({ QUORATE_SUPERVISED: 'on' }, withChannel);
    await cluster.settled();
    const repeated = keys.map((key, i) => write(cluster.nodes[i % 3]!, key));
    expect(await Promise.all(repeated)).toEqual(acknowledged);
    await expectAcknowledgedWrites();
  });

  it('a supervised leader ignores the signals of the terminal, and hands over before it ends with its supervisor', async () => {
    n1.signal('SIGINT');
    n1.signal('SIGHUP');
    await letN1Lead();
    const { term } = await n1.status();
    n1.disconnect();
    expect(await n1.exit).toEqual({ code: 0, signal: null });
    expect(n1.output).toMatch(/the supervisor has ended.*transferred leadership to n\d/s);
    expect((await (await cluster.settled(others)).status()).term).toBe(term + 1);
  });

  it('a second signal ends a stopping node at once', async () => {
    await n1.start();
    await letN1Lead();
    // No other node can take over, so the stop takes until the time limit of the transfer.
    await n1.cutOff(others);
    n1.signal('SIGINT');
    await until('the node is stopping', () => n1.output.includes('SIGINT: stopping'));
    expect(await n1.end('SIGTERM')).toEqual({ code: 1, signal: null });
    expect(n1.output).toContain('exiting immediately');
  });

  it('a stopping node reports that it is not ready, and refuses new requests', async () => {
    const leader = await cluster.settled(others);
    const follower = others.find((node) => node !== leader)!;
    // No other node can take over, so the stop waits until the follower's connection is closed, too.
    await follower.cutOff([leader]);
    const stopped = leader.stop();
    await until('the node is not ready', async () => {
      const { status } = await leader.fetch('/health/ready');
      return status === 503;
    });
    expect(await (await leader.fetch('/metrics')).text()).toContain('\nquorate_ready 0\n');
    const refusal = { retryable: true, outcome: 'not-applied' };
    expect(await failure(send(leader, 'PUT /kv/a'), 503, 'stopped')).toMatchObject(refusal);
    await follower.stop();
    await stopped;
  });

  it('all nodes restart with their keys, from a snapshot after RAFT_SNAPSHOT_ENTRIES entries', async () => {
    await Promise.all(cluster.nodes.map((node) => node.start(quickElections)));
    await expectAcknowledgedWrites();
    expect((await others[0].status()).snapshotIndex).toBeGreaterThan(0);
  });
});
