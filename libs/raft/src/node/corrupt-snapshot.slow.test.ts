import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { fileSnapshots } from '../storage/disk-stores.js';
import { eventsOf, failoverElections, TestCluster, word } from './test/cluster.js';
import { KeptWords, TestSnapshots } from './test/snapshots.js';

const flipped = (file: Buffer) => file.map((byte, at) => (at === file.length - 30 ? ~byte : byte));

/** A leader whose log is compacted, so that a new member needs its snapshot. */
async function compactedLeader(bytes: number) {
  const dir = temporaryFolder(onTestFinished);
  const cluster = new TestCluster(failoverElections);
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  const [words, snapshots] = [new KeptWords(), fileSnapshots({ dir })];
  const limits = { trailingEntries: 0 };
  const leader = await cluster.open('n1', { stateMachine: words, snapshots, limits });
  await leader.node.bootstrap();
  for (const text of ['a', 'b']) await leader.node.propose(word(text.repeat(bytes / 2)));
  const { id } = await leader.node.snapshot();
  async function addMember(store = new TestSnapshots()) {
    const stateMachine = new KeptWords();
    await cluster.join(await cluster.open('n2', { stateMachine, snapshots: store }), leader);
    return stateMachine.list;
  }
  return { dir, leader, words, snapshots, path: join(dir, `${id}.snapshot`), addMember };
}

describe('a leader logs its corrupt snapshot, and sends a new one', () => {
  it.each([
    ['a changed byte in its only piece', 100, flipped],
    ['a changed byte in one of several pieces', 600_000, flipped],
    ['a missing end', 100, (file: Buffer) => file.subarray(0, -10)],
    ['data after its end', 100, (file: Buffer) => Buffer.concat([file, file])],
  ])('if the file has %s', async (_, bytes, corrupt) => {
    const { dir, leader, words, path, addMember } = await compactedLeader(bytes);
    writeFileSync(path, corrupt(readFileSync(path)));
    expect(await addMember()).toEqual(words.list);
    expect(eventsOf(leader, 'snapshot-failed')[0]?.error).toContain(`${path} is corrupt`);
    expect(readdirSync(dir).map((name) => join(dir, name))).not.toContain(path);
  });
});

it('a leader keeps an intact snapshot that a follower has failed to store', async () => {
  const { leader, words, snapshots, addMember } = await compactedLeader(100);
  const verify = vi.spyOn(snapshots, 'verify');
  const store = new TestSnapshots();
  vi.spyOn(store, 'receive').mockRejectedValueOnce(new Error('no space'));
  expect(await addMember(store)).toEqual(words.list);
  expect(verify).toHaveBeenCalled();
  expect(eventsOf(leader, 'snapshot-taken')).toHaveLength(1);
});

it.each([
  ['the same id', false],
  ['another id', true],
])('a new snapshot with the same index and %s replaces the corrupt file', async (_, differs) => {
  const { dir, leader, snapshots, path } = await compactedLeader(100);
  const old = await leader.node.snapshot();
  const chunks: Uint8Array[] = [];
  for await (const chunk of snapshots.load(old)) chunks.push(chunk);
  writeFileSync(path, flipped(readFileSync(path)));
  await expect(snapshots.verify!(old)).rejects.toMatchObject({ code: 'corrupt' });
  await expect(snapshots.read(old, 0, 10)).rejects.toMatchObject({ code: 'failed' });

  const saved = await snapshots.save(old, differs ? chunks.toReversed() : chunks);
  expect(saved.id !== old.id).toBe(differs);
  await snapshots.verify!(saved);
  expect(readdirSync(dir).filter((name) => name.endsWith('.snapshot'))).toHaveLength(1);
});
