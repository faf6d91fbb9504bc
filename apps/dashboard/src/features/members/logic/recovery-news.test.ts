import type { NodeProcess, Recovery } from '@quorate/contract';
import { expect, test } from 'vitest';
import { blank, killed, leading, member, process } from '../../../../test/fixtures.js';
import { now, observed, observedHistory } from '../../../../test/observed.js';
import { clock } from '../../../text/notation.js';
import { headlineText, reasonText } from '../../../text/verdict.js';
import { recoveryNews } from './recovery-news.js';

const done = { step: 'done', survivor: 'n1', keptIn: '/old' } as const;
const recoveredAt = now - 5_000;

/** The news about a recovery, after which n2 goes through these states. */
function newsAfter(recovery: Recovery, ...states: Partial<NodeProcess>[]) {
  const history = observedHistory();
  for (const [at, state] of [{}, ...states].entries()) {
    const list = { processes: [process('n1'), process('n2', state), process('n3')], recovery };
    history.take({ t: recoveredAt + at * 2_200, kind: 'processes', list });
  }
  return recoveryNews(history, history.viewAt(now));
}

test('the result of a recovery has its time', () => {
  expect(newsAfter(done)?.text).toContain(`from n1 at ${clock(recoveredAt).slice(0, 8)}.`);
});

test('a later fault replaces the result, also after that fault has ended', () => {
  expect(newsAfter(done, killed)).toBeNull();
  expect(newsAfter(done, killed, {})).toBeNull();
});

test('a recovery that needs help stays beside a later fault', () => {
  expect(newsAfter({ ...done, problem: 'Join n2.' }, killed)?.text).toContain('Join n2.');
});

const alone = {
  n1: { words: leading('n1', { members: [member('n1')], peers: [] }) },
  n2: { words: blank('n2') },
  n3: { process: process('n3', { ...killed, startedAt: null }), words: null },
};
const rejoining = { ...done, rejoining: ['n2', 'n3'] };

test('while nodes rejoin, the verdict says so, and gives no other advice', () => {
  const { headline, reasons } = observed(alone, { recovery: rejoining }).verdict;
  expect(headlineText(headline)).toBe('Recovering: n2 and n3 are rejoining.');
  expect(reasons.map(reasonText).join(' ')).not.toMatch(/empty|start|join|three voters/i);
});

test('a node that is killed before it has rejoined is named only until it runs again', () => {
  const seen = { ...alone, n3: { process: process('n3', killed), words: null } };
  const { headline } = observed(seen, { recovery: rejoining }).verdict;
  expect(headlineText(headline)).toBe('Recovering: n2 is rejoining.');
  expect(newsAfter(rejoining, killed)?.text).toContain('n2 is not running, and rejoins when');
  expect(newsAfter(rejoining, killed, {})).toBeNull();
});

test.each([
  ['the survivor is killed', { n1: { ...alone.n1, process: process('n1', killed) } }, rejoining],
  ['a join has failed', {}, { ...done, problem: 'Join n2.' }],
  ['all have joined', {}, done],
])('the usual verdict returns when %s', (_, seen, recovery) => {
  expect(observed({ ...alone, ...seen }, { recovery }).verdict.headline.kind).not.toBe(
    'recovering',
  );
});
