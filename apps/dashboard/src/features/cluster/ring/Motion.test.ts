import type { TracedMessage } from '@quorate/contract';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Recorded, voteAnswer, voteRequest } from '../../../../test/recorded.js';
import { renderWith, servicesAt } from '../../../../test/services.js';
import type { Embedding } from '../../../embedding.js';
import Motion from './Motion.svelte';
import { ringLayout } from './ring-layout.js';

type Message = { from: string; to: string; message: TracedMessage };

const layout = ringLayout(['n1', 'n2', 'n3'], [], { width: 800, height: 400 });
const request = { from: 'n1', to: 'n2', message: voteRequest(4, true) };
/** Halfway, it passes the request. */
const rejection = { from: 'n2', to: 'n1', message: voteAnswer(3, 'log-behind') };

/** Replaces the canvas. The list has the labels, dots and bars of the latest picture, the lowest first. */
function recordPainting(): string[] {
  const painted: string[] = [];
  const methods: Record<string | symbol, unknown> = {
    canvas: {},
    clearRect: () => painted.splice(0),
    measureText: (text: string) => ({ width: 6 * text.length }),
    fillText: (text: string) => painted.push(text),
    arc: () => painted.push('dot'),
    strokeRect: () => painted.push('bar'),
  };
  const context = new Proxy({}, { get: (_, name) => methods[name] ?? (() => undefined) });
  const spy = vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(context as never);
  vi.stubGlobal('Path2D', Object);
  onTestFinished(() => {
    spy.mockRestore();
    vi.unstubAllGlobals();
  });
  return painted;
}

/** Paints a stopped ring, on which each message is halfway. */
function paint(messages: readonly Message[], { isSimulated = false } = {}): string[] {
  const [painted, recorded] = [recordPainting(), new Recorded()];
  for (const [at, one] of messages.entries()) {
    recorded.message({ ...one, sent: at - 500, received: 500 - at });
  }
  const services = servicesAt(recorded.history, recorded.t(0));
  const times = { sentAt: recorded.t(-500), arrivesAt: recorded.t(500), lostAt: null };
  const simulation = {
    isStopped: true,
    messages: messages.map((one, id) => ({ ...one, ...times, id })),
  } as Partial<Embedding['simulation']> as NonNullable<Embedding['simulation']>;
  if (isSimulated) services.playhead.live();
  else services.playhead.pause();
  const props = { layout, links: [], hasTimers: false, hasMessages: true, hasIndexes: true };
  renderWith(services, Motion, props, isSimulated ? { simulation } : {});
  return painted;
}

test('messages that are apart all have labels', () => {
  expect(paint([request, { ...request, to: 'n3' }])).toEqual(['pre-vote?', 'pre-vote?']);
});

test.each([
  ['older', [rejection, request]],
  ['newer', [request, rejection]],
])(
  'a rejection keeps its label if it is %s than the message beside it, which becomes a dot',
  (_, messages) => {
    expect(paint(messages)).toEqual(['dot', 'no']);
  },
);

test('a rejection without space for a label is a dot with a bar, which no label covers', () => {
  expect(paint([rejection, rejection])).toEqual(['no', 'dot', 'bar']);
});

test('the messages of a simulation keep their labels, because lessons refer to them', () => {
  expect(paint([request, rejection], { isSimulated: true }).sort()).toEqual(['no', 'pre-vote?']);
});
