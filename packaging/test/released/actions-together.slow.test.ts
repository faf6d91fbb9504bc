import { createRequire } from 'node:module';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { freePorts, releasedCheckout, root, temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import type * as Raft from '../../raft.js';

const previous = await releasedCheckout();

type Fields = Record<string, unknown>;

const actions = {
  /** Stores what it sees of its new objects. */
  look(state: Record<string, Fields>, name: string, word: string) {
    const objects: Fields[] = [(state[`${name} empty`] = {}), (state[`${name} filled`] = { n: 1 })];
    for (const object of objects) {
      object.seen = [typeof object[word], object instanceof Object, object.constructor === Object];
    }
  },
  count(state: Record<string, Fields>, name: string, word: string) {
    const counts: Fields = (state[`${name} counts`] = { total: 1 });
    counts[word] = Number(counts[word] ?? 0) + 1;
  },
};
const words = ['tea', 'Constructors', 'the constructor is late', 'constructor', '__proto__'];

it('replicas of the previous release and of this one agree, and this one replays their logs and snapshots', async () => {
  const dir = temporaryFolder(onTestFinished);
  const folders = [previous, root, previous];
  const port = await freePorts(folders.length);
  const start = async (folder: string, n: number) => {
    const load = createRequire(join(folder, 'package.json'));
    const { Replicated, replicate, fromEnvironment } = load('quorate/raft') as typeof Raft;
    const state = new (Replicated({}, actions))();
    const placement = fromEnvironment({
      RAFT_NODE_ID: `n${n}`,
      RAFT_INITIAL_MEMBERS: folders.map((_, at) => `n${at}=127.0.0.1:${port + at}`).join(),
      RAFT_VOLUME_DIR: join(dir, `n${n}`),
    });
    const node = await replicate(state, { ...placement, timeoutMs: 100_000 });
    onTestFinished(() => node.close());
    // As text, which also shows the order of keys.
    const text = async () => inspect(await state.read((all) => all), { depth: null });
    return { state, node, text };
  };

  const mixed = await Promise.all(folders.map(start));
  const write = async (round: string) => {
    for (const [n, { state }] of mixed.entries()) {
      for (const word of words) {
        await state.look(`${round} ${n} ${word}`, word);
        await state.count(`${round} ${n} ${word}`, word);
      }
    }
  };
  await write('snapshot');
  await Promise.all(mixed.map(({ text, node }) => text().then(() => node.snapshot())));
  await write('log');
  const [expected, ...others] = await Promise.all(mixed.map(({ text }) => text()));
  expect(expected).toContain("'log 2 constructor counts': { total: 1, constructor: 1 }");
  expect(others).toEqual(others.map(() => expected));

  await Promise.all(mixed.map(({ node }) => node.close()));
  const upgraded = await Promise.all(folders.map((_, n) => start(root, n)));
  for (const { text } of upgraded) expect(await text()).toBe(expected);
});
