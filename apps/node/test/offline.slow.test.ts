import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import type { SnapshotTaken, Written } from '@quorate/contract';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { beforeAll, describe, expect, it } from 'vitest';
import { offlineCommand } from '../src/offline/command.js';
import { runOffline } from './run-offline.js';

let cluster: Cluster<HostedNode>;
let n1: HostedNode;
let n2: HostedNode;

async function preparePair() {
  cluster = await Cluster.prepare(HostedNode, 2);
  [n1, n2] = cluster.nodes as [HostedNode, HostedNode];
  return () => cluster[Symbol.asyncDispose]();
}

const write = (key: string) => success<Written>(n1.fetch(`/set?key=${key}&value=x`));

// Each test of a block starts with the state in which the previous one has ended.

describe('a snapshot', () => {
  beforeAll(preparePair);
  const take = () => n1.fetch('/snapshot', { method: 'POST' });
  const file = () => `${n1.volumeDir}.snapshot`;

  it('needs a cluster', async () => {
    await n1.start();
    await failure(take(), 503, 'not-bootstrapped');
    await failure(n1.fetch('/snapshot'), 503, 'not-bootstrapped');
    await cluster.form([n1]);
  });

  it('has its last entry and its time in the headers, and HEAD never takes one', async () => {
    const head = () => n1.fetch('/snapshot', { method: 'HEAD' });
    expect((await head()).status).toBe(404);
    expect((await n1.status()).snapshotIndex).toBe(0);
    const { index, term } = await write('kept');
    const answer = await n1.fetch('/snapshot');
    await writeFile(file(), new Uint8Array(await answer.arrayBuffer()));
    expect(answer.headers.get('content-disposition')).toContain('n1.snapshot');
    for (const { headers } of [answer, await head()]) {
      expect(headers.get('quorate-index')).toBe(String(index));
      expect(headers.get('quorate-term')).toBe(String(term));
      const age = Date.now() - Date.parse(headers.get('last-modified')!);
      expect(age).toBeLessThan(300_000);
    }
  });

  it('can be taken with POST /snapshot, and the status has its index', async () => {
    const written = await write('later');
    const taken = await success<SnapshotTaken>(take());
    expect(taken).toMatchObject({ index: written.index, term: written.term });
    expect(taken.bytes).toBeGreaterThan(0);
    expect((await n1.status()).snapshotIndex).toBe(written.index);
  });

  it('cannot be restored if its file is incomplete or invalid, and the attempt leaves nothing behind', async () => {
    const bad = `${file()}.bad`;
    await expect(runOffline(n2, ['restore', bad])).rejects.toThrow('ENOENT');
    await expect(runOffline(n2, ['restore', import.meta.dirname])).rejects.toThrow('is a folder');
    for (const bytes of [(await readFile(file())).subarray(0, -1), 'no snapshot at all']) {
      await writeFile(bad, bytes);
      await expect(runOffline(n2, ['restore', bad])).rejects.toThrow(bad);
      expect(existsSync(n2.volumeDir)).toBe(false);
    }
  });

  it('names the listed nodes that a restore waits for, and the other members of the backup', async () => {
    const env = {
      RAFT_VOLUME_DIR: `${n2.volumeDir}-listed`,
      RAFT_INITIAL_MEMBERS: `n2=127.0.0.1:${n2.raftPort},n3=127.0.0.1:${n1.raftPort}`,
    };
    expect(await runOffline(n2, ['restore', file()], env)).toMatch(
      /backup: n2, n3\..*other members: n1\..*--retire.*--cluster-is-gone/s,
    );
  });

  it('can be restored as a new cluster with all keys of the old one, but not over data', async () => {
    expect(await runOffline(n2, ['restore', file()])).toMatch(
      /n2 is the first member.*The volume is \/\S+/s,
    );
    expect(n2.output).toMatch(/AUDIT n2 {2}user \d+ at .*: restore .*: done/);
    await n2.start();
    await cluster.settled([n2]);
    expect((await n2.status()).clusterId).not.toBe((await n1.status()).clusterId);
    expect(await (await n2.fetch('/get?key=kept')).text()).toBe('x');
    await n2.stop();
    await expect(runOffline(n2, ['restore', file()])).rejects.toThrow('already contains data');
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
  beforeAll(preparePair);
  const recover = ['recover', '--reason', 'a machine has burnt'];

  it('is refused on the volume of a running node', async () => {
    await Promise.all([n1.start(), n2.start()]);
    await cluster.form();
    await expect(runOffline(n1, recover)).rejects.toThrow('RAFT_VOLUME_DIR');
    await write('kept');
  });

  it('reports what the node has, and with a reason turns it into a new cluster with much higher indexes', async () => {
    const { clusterId, lastIndex } = await n1.status();
    await n2.stop();
    await n1.stop();
    const plan = await runOffline(n1, ['recover']);
    expect(plan).toContain(`voter of the cluster ${clusterId!}`);
    expect(plan).toContain(`ends at index ${lastIndex}`);
    expect(plan).toContain(`n2 (voter, 127.0.0.1:${n2.raftPort})`);

    const report = await runOffline(n1, recover);
    await n1.start();
    await cluster.settled([n1]);
    const status = await n1.status();
    expect(report).toContain(status.clusterId);
    expect(plan).toMatch(/First run .quorate health --url/);
    expect(report).toMatch(/\nStart this node.*\nIf n1 reports a second cluster/);
    expect(status.clusterId).not.toBe(clusterId);
    expect(status.members.map(({ id }) => id)).toEqual(['n1']);
    expect(await (await n1.fetch('/get?key=kept')).text()).toBe('x');

    const { index } = await write('later');
    expect(index).toBeGreaterThan(lastIndex + 1_000_000_000);
    await success(n1.fetch('/snapshot', { method: 'POST' }));
    await n1.stop();
    await n1.start();
    const headers = { 'if-match': `"${index}"` };
    await success(n1.fetch('/kv/later', { method: 'PUT', body: 'y', headers }));
  });

  it('keeps the recorded address, unless --address sets another one', async () => {
    await n1.stop();
    const recoverWith = (...args: string[]) =>
      runOffline(n1, [...recover, ...args], { RAFT_SERVER_PORT: '9000' });
    await expect(recoverWith('--address', 'n1.example')).rejects.toThrow('host:port');
    expect(await recoverWith()).toContain(`at 127.0.0.1:${n1.raftPort}`);
    expect(await recoverWith('--address', 'n1.example:9000')).toContain('at n1.example:9000');
    await n1.start();
    expect(n1.output).toContain('has recorded this node at n1.example:9000');
  });
});
