import { expect, test } from 'vitest';
import { append, beatAnswer, heartbeat, Recorded } from '../../../../test/recorded.js';
import { ringLayout } from './ring-layout.js';
import { positionOf, simulatedSprites, type Sprite, tracedSprites } from './sprites.js';

const beat = { from: 'n1', to: 'n2', message: heartbeat() };
const described = (sprites: Sprite[]) =>
  sprites.map(({ from, share, isLost }) => `${from} ${share}${isLost ? ' lost' : ''}`).join();
const tracedAt = (recorded: Recorded, times: number[]) =>
  times.map((ms) => described(tracedSprites(recorded.history.flights, recorded.t(ms), 1)));

test('a slow message is drawn from its departure to its arrival', () => {
  const recorded = new Recorded();
  recorded.message({ ...beat, sent: 0, received: 400 });
  expect(tracedAt(recorded, [-1, 100, 400, 401])).toEqual(['', 'n1 0.25', 'n1 1', '']);
});

test('a fast message is slowed down, and its answer leaves after it has arrived', () => {
  const recorded = new Recorded();
  recorded.message({ ...beat, sent: 0, received: 1 });
  recorded.message({ from: 'n2', to: 'n1', sent: 1, received: 2, message: beatAnswer() });
  expect(tracedAt(recorded, [175, 525])).toEqual(['n1 0.5', 'n2 0.5']);
});

test('the past of a simulation shows a message only between its departure and its arrival', () => {
  const recorded = new Recorded();
  recorded.message({ ...beat, sent: 0, received: 10 });
  recorded.message({ from: 'n2', to: 'n1', sent: 10, received: 20, message: beatAnswer() });
  const lost = { at: 100, side: 'out', reason: 'cut' } as const;
  recorded.message({ ...beat, sent: 100, received: null, lost });
  const shownAt = (ms: number) =>
    described(tracedSprites(recorded.history.flights, recorded.t(ms), 1, { isSimulated: true }));
  expect([5, 15, 21, 120, 140].map(shownAt)).toEqual(['n1 0.5', 'n2 0.5', '', 'n1 0.5 lost', '']);
});

test('a moving ring shows one heartbeat at a time on a link, and every write; a stopped ring shows all', () => {
  const recorded = new Recorded();
  for (let sent = 0; sent < 3_000; sent += 100) {
    recorded.message({ ...beat, message: heartbeat(sent), sent, received: sent + 1 });
    const response = { from: 'n2', to: 'n1', message: beatAnswer(sent) };
    recorded.message({ ...response, sent: sent + 1, received: sent + 2 });
    recorded.message({ ...beat, message: append(sent, sent), sent: sent + 5, received: sent + 6 });
  }
  const countsOf = (type: string, isMoving = true) =>
    new Set(
      Array.from({ length: 80 }, (_, at) => recorded.t(1_010 + 20 * at))
        .map((t) => tracedSprites(recorded.history.flights, t, 1, { isMoving }))
        .map((sprites) => sprites.filter(({ message }) => message.type === type).length),
    );
  expect(countsOf('heartbeat')).toEqual(new Set([0, 1]));
  expect(countsOf('heartbeat-response')).toEqual(new Set([0, 1]));
  expect(countsOf('heartbeat', false)).toContain(4);
  expect(countsOf('append-request')).toEqual(new Set([3, 4]));
});

test('a message looks lost only if its loss was reported', () => {
  const recorded = new Recorded();
  recorded.message({ ...beat, sent: 0, received: null });
  recorded.message({
    ...beat,
    sent: 0,
    received: null,
    lost: { at: 1, side: 'out', reason: 'cut' },
  });
  expect(tracedAt(recorded, [280])).toEqual(['n1 0.8,n1 0.5 lost']);
});

test('a simulated message is exactly where it is, and stays where it was lost', () => {
  const messages = [{ ...beat, id: 1, sentAt: 0, arrivesAt: 10, lostAt: 6 }];
  expect([2, 9].map((t) => described(simulatedSprites(messages, t)))).toEqual([
    'n1 0.2',
    'n1 0.6 lost',
  ]);
});

test('a message crosses the line of a partition only if its own direction is not cut', () => {
  const layout = ringLayout(['n1', 'n2', 'n3'], ['n2'], { width: 800, height: 400 });
  const sprite = { ...beat, id: 1, share: 0.9, isLost: false };
  expect(positionOf(sprite, layout, true)?.x).toBeCloseTo(layout.divider!);
  expect(positionOf(sprite, layout, false)?.x).toBeGreaterThan(layout.divider!);
});

test('a message on a cut link is lost at the line of a partition, also if a node is close to the line', () => {
  const layout = ringLayout(['n1', 'n2', 'n3', 'n4'], ['n2'], { width: 642, height: 229 });
  const lost = { ...beat, id: 1, share: 0.5, isLost: true };
  for (const sprite of [lost, { ...lost, from: 'n2', to: 'n1' }]) {
    expect(positionOf(sprite, layout, true)?.x).toBeCloseTo(layout.divider!);
  }
});
