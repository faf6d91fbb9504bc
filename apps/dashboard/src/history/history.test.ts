import { expect, test } from 'vitest';
import { killed, leading, process, status, three } from '../../test/fixtures.js';
import { now } from '../../test/observed.js';
import { Recorded } from '../../test/recorded.js';
import { Story } from '../../test/story.js';
import { nodeStateOf } from './cluster/node-state.js';

test('a killed leader is down from the moment that a peer loses it, before the supervisor reports it', () => {
  const { history } = new Story()
    .happens(80, 'n2', 'peer-disconnected', { peer: 'n1' })
    .process(20, process('n1', killed));
  const shownAt = (agoMs: number) => {
    const { nodes, leadership } = history.viewAt(now - agoMs);
    return [nodeStateOf(nodes[0]!).word, leadership.leader];
  };
  expect(shownAt(81)).toEqual(['leader', 'n1']);
  expect(shownAt(80)).toEqual(['dead', null]);
});

test('a deleted node leaves the view, even if an outdated configuration still lists it', () => {
  const recorded = new Recorded()
    .frame('n1', 0, leading('n1', { members: three.slice(0, 1), configurationIndex: 9 }))
    .frame('n2', 0, status('n2', { removed: true }));
  const list = { processes: [process('n1'), process('n2')] };
  recorded.history.take({ t: recorded.t(10), kind: 'processes', list });
  const idsAt = (ms: number) => recorded.history.viewAt(recorded.t(ms)).nodes.map(({ id }) => id);
  expect([idsAt(9), idsAt(10)]).toEqual([
    ['n1', 'n2', 'n3'],
    ['n1', 'n2'],
  ]);
});
