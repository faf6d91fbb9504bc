import { expect, test } from 'vitest';
import { frame, leading, status } from '../../test/fixtures.js';
import { sample } from '../../test/heard.js';
import { now, observedHistory } from '../../test/observed.js';

test('later records do not change the view of an earlier time', () => {
  const history = observedHistory();
  const before = history.viewAt(now);
  const words = status('n2', { role: 'candidate', term: 4 });
  history.take({ t: now + 50, kind: 'frame', node: 'n2', frame: frame(words) });
  expect(history.viewAt(now)).toEqual(before);
  expect(history.viewAt(now + 50).nodes[1]?.status?.role).toBe('candidate');
});

test('what a node repeats in each status is kept only once', () => {
  const history = observedHistory();
  for (const t of [now + 50, now + 100]) {
    // Each message from a node is a new object.
    const received = structuredClone(frame(status('n1')));
    history.take({ t, kind: 'frame', node: 'n1', frame: received });
  }
  const [one, other] = history.of('n1').frames.all().slice(-2);
  expect(one!.frame.status.members.length).toBeGreaterThan(0);
  expect(one!.frame.status.members).toBe(other!.frame.status.members);
});

test('without data, the view is empty', () => {
  const history = observedHistory();
  expect(history.viewAt(now - 60_000).nodes).toEqual([]);
  expect(history.span).toEqual({ from: now - 10_000, to: now - 100 });
});

test('past metrics that a node sends again are kept once', () => {
  const history = observedHistory();
  for (const at of [1, 2, 1, 2, 3]) {
    history.take({ t: now + at, kind: 'metrics', node: 'n1', sample: sample({ at }) });
  }
  expect(history.of('n1').metrics.length).toBe(3);
});

test('trace records of one machine are ordered by its clock, also between nodes', () => {
  const history = observedHistory();
  const at = (run: string, origin: number) => ({
    ...frame(leading(), run),
    at: 100,
    time: now,
    clock: { machine: 'one', origin },
  });
  history.take({ t: now, kind: 'frame', node: 'n1', frame: at('a', 1_000) });
  // The wall clock of this process was read late: the machine's own clock counts.
  history.take({ t: now, kind: 'frame', node: 'n2', frame: { ...at('b', 2_000), time: now + 9 } });
  const sent = {
    kind: 'sent',
    at: 1_500,
    id: 1,
    to: 'n2',
    message: { type: 'heartbeat', term: 3 },
  } as const;
  const received = {
    kind: 'received',
    at: 500.5,
    id: 1,
    from: 'n1',
    message: sent.message,
  } as const;
  history.take({
    t: now,
    kind: 'trace',
    node: 'n1',
    batch: { run: 'a', dropped: 0, records: [sent] },
  });
  history.take({
    t: now,
    kind: 'trace',
    node: 'n2',
    batch: { run: 'b', dropped: 0, records: [received] },
  });
  const [one, two] = ['n1', 'n2'].map((id) => history.nodes.get(id)?.trace.last?.t ?? NaN);
  expect(two! - one!).toBeCloseTo(0.5);
});

test('old frames are thinned out, but changes of role are kept', () => {
  const history = observedHistory();
  const frames = history.nodes.get('n1')!.frames;
  for (let at = 0; at < 26_000; at++) {
    const term = at < 1_000 ? 3 : 4;
    history.take({
      t: now + at * 50,
      kind: 'frame',
      node: 'n1',
      frame: frame(leading('n1', { term })),
    });
  }
  expect(frames.length).toBeLessThan(10_000);
  expect(frames.all().find(({ frame: { status: words } }) => words.term === 4)?.t).toBe(
    now + 50_000,
  );
});

test('thinning out frames keeps a node live, and keeps the length of gaps', () => {
  const history = observedHistory({ n1: { words: null } });
  const hourMs = 3_600_000;
  history.take({ t: now, kind: 'link', node: 'n1', link: 'open', problem: null });
  for (let ms = 0; ms < 4 * hourMs; ms += 500) {
    if (ms > hourMs && ms < hourMs + 5_000) continue;
    history.take({ t: now + ms, kind: 'frame', node: 'n1', frame: frame(leading()) });
  }
  const { frames } = history.of('n1');
  expect(frames.dropped).toBeGreaterThan(0);
  const liveness = (ms: number) => history.viewAt(now + ms).nodes[0]?.liveness;
  for (let ms = 0; ms < 60_000; ms += 500) expect([ms, liveness(ms)]).toEqual([ms, 'live']);
  expect(liveness(hourMs + 2_000)).toBe('live');
  expect(liveness(hourMs + 2_001)).toBe('silent');
  expect(liveness(hourMs + 4_999)).toBe('silent');
  expect(liveness(hourMs + 5_000)).toBe('live');
});
