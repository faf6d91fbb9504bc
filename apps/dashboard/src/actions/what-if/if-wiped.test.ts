import { expect, onTestFinished, test } from 'vitest';
import { blank, killed, leading, member, process, status } from '../../../test/fixtures.js';
import { observed, type Seen } from '../../../test/observed.js';
import { backend, useBackend } from '../../api/backend.js';
import { wipeText } from '../impact-texts.js';
import { ifWiped } from './if-wiped.js';

function forecastFor(id: string, seen: Record<string, Seen>): string {
  const view = observed(seen);
  return wipeText(
    id,
    ifWiped(
      view.nodes.find((node) => node.id === id)!,
      view,
    ),
  );
}

const down = (id: string, clusterId: string | null = 'c1'): Seen => ({
  process: process(id, { ...killed, clusterId }),
  ageMs: 11_000,
});
const wiped = (id: string) => down(id, null);
const unheard = (seen: Seen): Seen => ({ ...seen, words: null });
const removed = { process: process('n4', { ...killed, clusterId: 'c1', removed: true }) };
const withLearner = (id: string) =>
  status(id, { members: [member('n1', 'learner'), member('n3')] });

test.each<[string, Record<string, Seen>, RegExp]>([
  ['the others have a quorum', {}, /it copies the data from the cluster/],
  ['another voter is down', { n2: down('n2') }, /n1 and n2 keep their data.*once they run/],
  ['another voter is wiped', { n2: wiped('n2') }, /Only n1 keeps.*lost permanently/],
  ['one was wiped before the page opened', { n2: unheard(wiped('n2')) }, /Only n1 keeps/],
  ['another voter runs without data', { n2: { words: blank('n2') } }, /Only n1 keeps/],
  [
    'only a learner has a copy',
    { n1: { words: withLearner('n1') }, n2: unheard(wiped('n2')) },
    /Only n1 keeps/,
  ],
  ['all others are wiped', { n1: wiped('n1'), n2: wiped('n2') }, /last copy.*All keys are lost/],
  [
    'only a removed node has data too',
    { n1: wiped('n1'), n2: wiped('n2'), n4: removed },
    /last copy/,
  ],
  ['it is wiped already', { n3: wiped('n3') }, /holds no data/],
  [
    'no node has reported',
    { n1: unheard(down('n1')), n2: unheard(wiped('n2')), n3: unheard(down('n3')) },
    /n1 keeps its data.*cannot tell/,
  ],
])('the forecast for wiping a voter is right if %s', (_, seen, forecast) => {
  expect(forecastFor('n3', { n3: down('n3'), ...seen })).toMatch(forecast);
});

test('the forecast counts a voter that was started by hand, and is down', () => {
  const members = ['n1', 'n2', 'n3', 'n4'].map((id) => member(id));
  const of = (id: string) => ({ words: status(id, { members, leader: null }) });
  const seen = {
    n1: of('n1'),
    n2: of('n2'),
    n3: { ...down('n3'), ...of('n3') },
    n4: { process: null, words: null },
  };
  expect(forecastFor('n3', seen)).toMatch(/returns only with n4.*Recover is not available/);
});

test.each([
  ['its successor serves', 'c1', /replaced cluster.*Only writes that the successor lacks/],
  ['a cluster without its data serves', 'c2', /last copy/],
  ['the successor of another cluster serves', 'c0', /last copy/],
])(
  'the forecast for the last volume of a cluster is right if %s',
  (_, firstClusterId, forecast) => {
    const words = leading('n1', { clusterId: 'c2', firstClusterId, members: [member('n1')] });
    for (const n3 of [down('n3'), unheard(down('n3'))]) {
      expect(forecastFor('n3', { n1: { words }, n2: wiped('n2'), n3 })).toMatch(forecast);
    }
  },
);

test('wiping a removed node promises no copy', () => {
  expect(forecastFor('n4', { n4: removed })).toMatch(/not a member.*loses nothing\.$/);
});

test("the playground's forecasts offer neither a recovery nor a backup", () => {
  const real = backend();
  onTestFinished(() => useBackend(real));
  useBackend({ ...real, isSimulated: true });
  const seen = { n2: wiped('n2'), n3: down('n3') };
  expect(forecastFor('n3', seen)).toMatch(/lost permanently\.$/);
  expect(forecastFor('n3', { ...seen, n1: wiped('n1') })).toMatch(/lost permanently\.$/);
});
