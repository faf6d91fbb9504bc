import { expect, test } from 'vitest';
import { blank, frame, killed, leading, process, status } from '../../../../test/fixtures.js';
import { now, observed, observedHistory, type Seen } from '../../../../test/observed.js';
import { compare, type ComparedRow } from './compare.js';
import type { RowId } from './sections.js';
import { factsOf } from './node-facts.js';

function compared(seen: Record<string, Seen> = {}) {
  return compare(factsOf(observed(seen), () => null));
}

function row(id: RowId, seen: Record<string, Seen> = {}): ComparedRow {
  return compared(seen)
    .flatMap(({ rows }) => rows)
    .find((one) => one.id === id)!;
}

const differing = (seen: Record<string, Seen> = {}) =>
  compared(seen).flatMap(({ rows }) =>
    rows.flatMap(({ cells }) => cells.filter((one) => one.differs)),
  );
const values = ({ cells }: ComparedRow) => cells.map(({ figure }) => figure?.value ?? null);
const marked = ({ cells }: ComparedRow) =>
  cells.filter((cell) => cell.isProblem).map(({ node }) => node);

test('in a healthy cluster, no values are marked as different', () => {
  expect(differing()).toEqual([]);
  expect(values(row('vote'))).toEqual(['n1', 'n1', 'n1']);
  expect(values(row('pid'))).toEqual([4000, 4001, 4002]);
  expect(values(row('voters'))).toEqual(Array(3).fill('n1, n2, n3'));
});

test("highlights values that differ from the leader's", () => {
  const term = row('term', { n2: { words: status('n2', { term: 4 }) } });
  expect(marked(term)).toEqual(['n2']);
});

test('a number that differs by entries in flight is a problem only if the node lags', () => {
  const behind = { words: status('n2', { commitIndex: 7 }) };
  const lagging = row('commitIndex', { n1: { words: leading(), ageMs: 1_500 }, n2: behind });
  expect(lagging.cells[1]).toMatchObject({ by: -3, isProblem: true });

  // The leader got there a moment ago: n2 has not had the time.
  const before = { words: leading('n1', { commitIndex: 7 }), ageMs: 1_500 };
  const history = observedHistory({ n1: before, n2: behind });
  history.take({ t: now - 50, kind: 'frame', node: 'n1', frame: frame(leading()) });
  const rows = compare(factsOf(history.viewAt(now), () => null)).flatMap((one) => one.rows);
  const onTheWay = rows.find(({ id }) => id === 'commitIndex')!;
  expect(onTheWay.cells[1]).toMatchObject({ by: -3, differs: true, isProblem: false });
});

test('the last values of a silent node are shown, but not compared', () => {
  const words = status('n2', { term: 2 });
  const term = row('term', { n2: { words, process: process('n2', killed), ageMs: 9_000 } });
  expect(values(term)).toEqual([3, 2, 3]);
  expect(marked(term)).toEqual([]);
});

test('a blank node has nothing to compare', () => {
  expect(differing({ n4: { words: blank('n4') } })).toEqual([]);
});

test('without a leader, no value is marked', () => {
  const term = row('term', { n1: { words: status('n1', { term: 5 }) } });
  expect(marked(term)).toEqual([]);
});

test("the leader's replication data is shown in the columns of the followers", () => {
  expect(values(row('match'))).toEqual([null, 10, 10]);
});
