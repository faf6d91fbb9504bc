import { expect, test } from 'vitest';
import { killed, process } from '../../../../test/fixtures.js';
import { Recorded } from '../../../../test/recorded.js';
import type { History } from '../../../history/history.js';
import { readRecording } from '../../../history/recording/read-recording.js';
import { writeRecording } from '../../../history/recording/write-recording.js';
import { feedOf } from './feed.js';

const textsOf = (history: History) =>
  feedOf(history, Infinity)
    .map(({ text }) => text)
    .reverse();

test('a kill before the page was opened is shown as a kill, also in a recording', async () => {
  const record = new Recorded()
    .event('n1', -50_000, 'peer-connected', { peer: 'n2' })
    .event('n1', -40_005, 'peer-disconnected', { peer: 'n2' });
  const { history } = record;
  const span = history.span!;
  for (const [at, state] of [{ state: 'starting' } as const, {}, killed].entries()) {
    const list = { processes: [process('n2', state)] };
    history.take({ t: record.t(-60_000 + at * 10_000), kind: 'processes', list });
  }
  expect(textsOf(history)).toEqual(['n2 started', 'n2 was killed']);
  expect(history.span).toEqual(span);

  const file = writeRecording(history, { span, redacted: false, product: '', madeAt: 0 });
  const recording = await readRecording(await new Response(file).blob());
  expect(textsOf(recording.history)).toEqual(textsOf(history));
});
