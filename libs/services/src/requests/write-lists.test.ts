import type { ProposeOptions } from '@quorate/raft';
import { expect, it } from 'vitest';
import { WriteLists } from './write-lists.js';

type Write = readonly [keys: string, options?: ProposeOptions, bytes?: number];

/** The index that each write gets from a node that counts its entries. */
async function indexesOf(writes: readonly Write[]): Promise<number[]> {
  let index = 0;
  const next = () => ({ index: ++index, term: 1, result: null });
  const lists = new WriteLists(
    {
      propose: () => Promise.resolve(next()),
      proposeList: ({ commands }) => {
        const entry = next();
        return Promise.resolve(commands.map(() => entry));
      },
    },
    true,
  );
  const proposed = writes.map(([keys, options = {}, bytes = 1]) =>
    lists.propose(new Uint8Array(bytes), keys.split(' '), options),
  );
  return (await Promise.all(proposed)).map((one) => one.index);
}

const inSession = (id: number) => ({ session: { id, sequence: 1, acknowledgedBelow: 1 } });
const manyKeys = Array.from({ length: 127 }, (_, at) => at).join(' ');

it.each<[string, Write[], number[]]>([
  ['a key comes again', [['a'], ['b c'], ['d c'], ['a']], [1, 1, 2, 2]],
  ['the session changes', [['a', inSession(1)], ['b', inSession(2)], ['c']], [1, 2, 3]],
  ['a write has an idempotency key', [['a'], ['b', { key: 'k' }], ['c']], [1, 2, 3]],
  ['it has 128 keys', [[manyKeys], ['a'], ['b']], [1, 1, 2]],
  ['it is large', [['a'], ['b', {}, 256 * 1024], ['c'], ['d']], [1, 2, 1, 1]],
])('a write of a batch gets a later entry if %s', async (_, writes, indexes) => {
  expect(await indexesOf(writes)).toEqual(indexes);
});

it('repeated keys need only as many entries as the most frequent key has writes', async () => {
  const writes = ['a', 'a', 'b', 'b', 'b', 'c', 'd', 'd'].map((key): Write => [key]);
  expect(await indexesOf(writes)).toEqual([1, 2, 1, 2, 3, 1, 1, 2]);
});

it('a write follows the last entry of each of its keys, although an earlier one has space', async () => {
  expect(await indexesOf([['a'], ['a'], ['b a'], ['b'], ['c']])).toEqual([1, 2, 3, 4, 1]);
  const inSessions: Write[] = [
    ['a', inSession(1)],
    ['b', inSession(2)],
    ['b', inSession(1)],
  ];
  expect(await indexesOf(inSessions)).toEqual([1, 2, 3]);
});
