import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import type { NodeStatus, SnapshotTaken, Written } from '@quorate/contract';
import { describeStartFailure, Log, readConfig } from '@quorate/embed/internals';
import { describe, expect, it } from 'vitest';
import { until } from '../../../tools/test-kit/index.mjs';
import { offlineCommand } from '../src/offline/command.js';
import { Cluster } from './cluster.js';
import { HostedNode } from './hosted-node.js';
import { runToEnd } from './node-process.js';
import { failure, success } from './http-assertions.js';

/** Runs a command for the volume of a stopped node in a separate process. */
const run = (node: HostedNode, ...args: string[]) => runToEnd(args, node.environment());

const log = new Log(() => undefined);

/** Runs such a command in this process. Returns its report, or rejects with its error message. */
async function answerOf(node: HostedNode, ...args: string[]): Promise<string> {
  const config = readConfig(node.environment(), false);
  return offlineCommand(args)!(config, log).catch((error: unknown) => {
    throw new Error(describeStartFailure(error, config));
  });
}
const write = (node: HostedNode, key: string) =>
  success<Written>(node.fetch(`/set?key=${key}&value=x`));
const leads = (node: HostedNode): Promise<NodeStatus> =>
  until(`${node.id} leads`, async () => {
    const status = await node.status();
    return status.role === 'leader' ? status : null;
  });

describe('a snapshot', () => {
  it('has its last entry and its time in the headers, and HEAD never takes one', async () => {
    await using cluster = await Cluster.start(HostedNode, 1);
    const [node] = cluster.nodes as [HostedNode];
    const head = () => node.fetch('/snapshot', { method: 'HEAD' });
    expect((await head()).status).toBe(404);
    expect((await node.status()).snapshotIndex).toBe(0);
    const { index, term } = await write(node, 'a');
    const answer = await node.fetch('/snapshot');
    expect((await answer.arrayBuffer()).byteLength).toBeGreaterThan(0);
    for (const { headers } of [answer, await head()]) {
      expect(headers.get('quorate-index')).toBe(String(index));
      expect(headers.get('quorate-term')).toBe(String(term));
      const age = Date.now() - Date.parse(headers.get('last-modified')!);
      expect(age).toBeLessThan(300_000);
    }
  });

  it('can be taken with POST /snapshot, and the status has its index', async () => {
    await using cluster = await Cluster.prepare(HostedNode, 1);
    const [node] = cluster.nodes as [HostedNode];
    await node.start();
    const take = () => node.fetch('/snapshot', { method: 'POST' });
    await failure(take(), 503, 'not-bootstrapped');
    await failure(node.fetch('/snapshot'), 503, 'not-bootstrapped');
    await success(node.fetch('/bootstrap', { method: 'POST' }));
    const written = await write(node, 'a');
    const taken = await success<SnapshotTaken>(take());
    expect(taken).toMatchObject({ index: written.index, term: written.term });
    expect(taken.bytes).toBeGreaterThan(0);
    expect((await node.status()).snapshotIndex).toBe(written.index);
  });

  it('can be restored as a new cluster with all keys of the old one', async () => {
    await using cluster = await Cluster.prepare(HostedNode, 2);
    const [old, next] = cluster.nodes as [HostedNode, HostedNode];
    await old.start({ RAFT_BOOTSTRAP: 'true' });
    const { clusterId } = await leads(old);
    await write(old, 'kept');
    const answer = await old.fetch('/snapshot');
    expect(answer.headers.get('content-disposition')).toContain('n1.snapshot');
    const file = `${old.volumeDir}.snapshot`;
    await writeFile(file, new Uint8Array(await answer.arrayBuffer()));

    const { code, output } = await run(next, 'restore', file);
    expect([code, output]).toEqual([0, expect.stringContaining('n2 is the first member')]);
    expect(output).toMatch(/AUDIT n2 {2}user \d+ at .*: restore .*: done/);
    await next.start();
    expect((await leads(next)).clusterId).not.toBe(clusterId);
    expect(await (await next.fetch('/get?key=kept')).text()).toBe('x');

    await next.stop();
    const again = await run(next, 'restore', file);
    expect(again.code).toBe(1);
    expect(again.output).toContain('already contains data');
  });

  it('names the listed nodes that a restore waits for, and the other members of the backup', async () => {
    await using cluster = await Cluster.prepare(HostedNode, 2);
    const [old, next] = cluster.nodes as [HostedNode, HostedNode];
    await old.start({ RAFT_BOOTSTRAP: 'true' });
    await leads(old);
    const file = `${old.volumeDir}.snapshot`;
    await writeFile(file, new Uint8Array(await (await old.fetch('/snapshot')).arrayBuffer()));
    const own = readConfig(next.environment(), false);
    const initialMembers = ['n2', 'n3'].map((id) => ({ id, address: `${id}:9000` }));
    expect(await offlineCommand(['restore', file])!({ ...own, initialMembers }, log)).toMatch(
      /backup: n2, n3\..*other members: n1\..*--retire.*--cluster-is-gone/s,
    );
  });

  it('cannot be restored if its file is incomplete or invalid, and the attempt leaves nothing behind', async () => {
    await using cluster = await Cluster.prepare(HostedNode, 2);
    const [old, next] = cluster.nodes as [HostedNode, HostedNode];
    await old.start({ RAFT_BOOTSTRAP: 'true' });
    await leads(old);
    const whole = new Uint8Array(await (await old.fetch('/snapshot')).arrayBuffer());
    const file = `${old.volumeDir}.snapshot`;
    for (const bytes of [whole.subarray(0, -1), new TextEncoder().encode('no snapshot at all')]) {
      await writeFile(file, bytes);
      await expect(answerOf(next, 'restore', file)).rejects.toThrow(file);
      expect(existsSync(next.volumeDir)).toBe(false);
    }
    await expect(answerOf(next, 'restore', `${file}.nowhere`)).rejects.toThrow('ENOENT');
    await expect(answerOf(next, 'restore', import.meta.dirname)).rejects.toThrow('is a folder');
    await next.start();
    expect((await next.status()).clusterId).toBeNull();
  });
});

describe('the command line', () => {
  it.each([
    ['restore'],
    ['restore', 'a', 'b'],
    ['restore', 'a', '--adress', 'n1:9000'],
    ['recover', 'n1'],
    ['recover', '--reason'],
    ['forget-cluster'],
    ['forget-cluster', 'a', 'b'],
  ])('is refused if the arguments are invalid: %s %s %s', (...args) => {
    expect(offlineCommand(args)).toBeNull();
  });
});

describe('the command recover', () => {
  it('reports what the node has, and with a reason turns it into a new cluster with much higher indexes', async () => {
    await using cluster = await Cluster.start(HostedNode, 3);
    const [n1] = cluster.nodes as [HostedNode];
    await write(n1, 'kept');
    const { clusterId, lastIndex } = await n1.status();
    await Promise.all(cluster.nodes.map((node) => node.stop()));

    const plan = await answerOf(n1, 'recover');
    expect(plan).toContain(`voter of the cluster ${clusterId!}`);
    expect(plan).toContain(`ends at index ${lastIndex}`);
    expect(plan).toContain(`n3 (voter, 127.0.0.1:${cluster.nodes[2]!.raftPort})`);

    const done = await run(n1, 'recover', '--reason', 'two machines burnt');
    expect(done).toMatchObject({ code: 0 });
    await n1.start();
    const status = await leads(n1);
    expect(done.output).toContain(status.clusterId);
    expect(status.clusterId).not.toBe(clusterId);
    expect(status.members.map(({ id }) => id)).toEqual(['n1']);
    expect(await (await n1.fetch('/get?key=kept')).text()).toBe('x');

    const { index } = await write(n1, 'later');
    expect(index).toBeGreaterThan(lastIndex + 1_000_000_000);
    await success(n1.fetch('/snapshot', { method: 'POST' }));
    await n1.stop();
    await n1.start();
    const headers = { 'if-match': `"${index}"` };
    await success(n1.fetch('/kv/later', { method: 'PUT', body: 'y', headers }));
  });

  it('keeps the recorded address, unless --address sets another one', async () => {
    await using cluster = await Cluster.start(HostedNode, 1);
    const [node] = cluster.nodes as [HostedNode];
    await node.stop();
    const shell = { ...node.environment(), RAFT_SERVER_PORT: '9000' };
    const recover = (...args: string[]) =>
      offlineCommand(['recover', '--reason', 'a test', ...args])!(readConfig(shell, false), log);
    expect(await recover()).toContain(`at 127.0.0.1:${node.raftPort}`);
    expect(await recover('--address', 'n1.example:9000')).toContain('at n1.example:9000');
    await node.start();
    expect(node.output).toContain('has recorded this node at n1.example:9000');
    await expect(recover('--address', 'n1.example')).rejects.toThrow('host:port');
  });

  it('is refused on the volume of a running node', async () => {
    await using cluster = await Cluster.start(HostedNode, 1);
    const [node] = cluster.nodes as [HostedNode];
    const answer = answerOf(node, 'recover', '--reason', 'none');
    await expect(answer).rejects.toThrow('RAFT_VOLUME_DIR');
    await write(node, 'a');
  });
});
