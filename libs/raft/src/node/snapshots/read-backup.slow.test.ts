import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { fc, runs, test } from '@quorate/test-kit/properties';
import { expect, onTestFinished } from 'vitest';
import { memoryLog, memoryNetwork, memorySnapshots, RaftNode } from '../../index.js';
import { readBackup } from './read-backup.js';

async function nodeWith(chunks: readonly Uint8Array[]) {
  const ignore = () => undefined;
  const node = await RaftNode.open({
    id: 'n1',
    log: memoryLog(),
    snapshots: memorySnapshots(),
    transport: memoryNetwork().transport('n1:1'),
    stateMachine: {
      apply: () => 1,
      snapshot: () => chunks,
      restore: () => ({ write: ignore, finish: ignore }),
    },
  });
  onTestFinished(() => node.close());
  await node.bootstrap();
  await node.propose(Buffer.of(1), { key: 'a kept result' });
  return node;
}

async function chunksIn(...pieces: Uint8Array[]): Promise<string[]> {
  const chunks: string[] = [];
  const write = (chunk: Uint8Array) => void chunks.push(Buffer.from(chunk).toString());
  await readBackup(Readable.from(pieces), { write, finish: () => undefined }, 'night.snapshot');
  return chunks;
}

test.prop([fc.array(fc.nat(600_000), { maxLength: 4 }), fc.nat()], { numRuns: runs(15) })(
  "an export has the announced length and the state machine's chunks, wherever its stream is divided",
  async (lengths, at) => {
    const chunks = lengths.map((length) => Buffer.alloc(length, `${length},`));
    let announced = 0;
    const file = await buffer(
      (await nodeWith(chunks)).exportSnapshot({ chosen: (_, bytes) => (announced = bytes) }),
    );
    expect(file.length).toBe(announced);
    const cut = at % file.length;
    expect(await chunksIn(file.subarray(0, cut), file.subarray(cut))).toEqual(chunks.map(String));
  },
);

test('a backup that is cut, changed or extended at any byte is refused by its name', async () => {
  const file = await buffer((await nodeWith([Buffer.from('state')])).exportSnapshot());
  for (const [at, byte] of file.entries()) {
    await expect(chunksIn(file.subarray(0, at))).rejects.toThrow('night.snapshot');
    await expect(chunksIn(file.with(at, byte ^ (1 << (at % 8))))).rejects.toThrow('night.snapshot');
  }
  await expect(chunksIn(file, Buffer.of(0))).rejects.toThrow('has data after its end');
});

test("a volume's snapshot file is read like a backup, unless it is cut, changed or extended", async () => {
  const node = await nodeWith([Buffer.from('state')]);
  const { bytes } = await node.snapshot();
  const file = (await buffer(node.exportSnapshot())).subarray(-bytes);
  for (const [at, byte] of file.entries()) {
    expect(await chunksIn(file.subarray(0, at), file.subarray(at))).toEqual(['state']);
    await expect(chunksIn(file.subarray(0, at))).rejects.toThrow('night.snapshot');
    await expect(chunksIn(file.with(at, byte ^ 1))).rejects.toThrow('night.snapshot');
  }
  await expect(chunksIn(file, Buffer.of(0))).rejects.toThrow('data after its end');
});

test('a slow export is complete although the node takes many newer snapshots', async () => {
  const node = await nodeWith([Buffer.from('state')]);
  const pieces: Uint8Array[] = [];
  for await (const piece of node.exportSnapshot()) {
    pieces.push(piece);
    for (let count = 0; count < 5; count++) {
      await node.propose(Buffer.of(1));
      await node.snapshot();
    }
  }
  expect(await chunksIn(...pieces)).toEqual(['state']);
});
