import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { RenewalGroups } from './renewal-groups.js';

it('the first renewal after a quiet time is released immediately, and later ones as a group', async () => {
  const pauses: (() => void)[] = [];
  const groups = new RenewalGroups(() => new Promise((end) => void pauses.push(end)));
  const released: string[] = [];
  const takeReleased = () => nextTurn().then(() => released.splice(0));
  const renew = (...names: string[]) => {
    for (const name of names) void groups.join().then(() => released.push(name));
    return takeReleased();
  };
  const endPause = () => {
    pauses.shift()!();
    return takeReleased();
  };
  expect(await renew('a', 'b', 'c')).toEqual(['a']);
  expect(await endPause()).toEqual(['b', 'c']);
  expect(await renew('d')).toEqual([]);
  expect(await endPause()).toEqual(['d']);
  expect(await endPause()).toEqual([]);
  expect(pauses).toEqual([]);
  expect(await renew('e')).toEqual(['e']);
});
