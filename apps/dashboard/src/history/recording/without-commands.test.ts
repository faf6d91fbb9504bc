import { expect, test } from 'vitest';
import { leading } from '../../../test/fixtures.js';
import { Recorded } from '../../../test/recorded.js';
import { readRecording } from './read-recording.js';
import { writeRecording } from './write-recording.js';

const error = 'apply threw: "secret" is not valid JSON';

function failing(hasStore: boolean): Recorded {
  const indexes = { last: 9, durable: 9, commit: 9, applied: 9 };
  return new Recorded(['n1'])
    .trace('n1', -30, { kind: 'mark', ...indexes, labels: { first: ['secret'], more: 0 } })
    .event('n1', -20, 'snapshot-failed', { attempt: 'take', error, text: error })
    .event('n1', -15, 'tap-failed', { error, text: error })
    .event('n1', -10, 'failed', { error, text: error })
    .frame('n1', 0, leading('n1', { ...(!hasStore && { hasStore }), unreadiness: error }));
}

async function saved({ history }: Recorded) {
  const span = { from: 0, to: Number.MAX_SAFE_INTEGER };
  const options = { span, redacted: false, product: '0.1.0', madeAt: 0 };
  const file = await new Response(writeRecording(history, options)).blob();
  const text = await new Response(
    file.stream().pipeThrough(new DecompressionStream('gzip')),
  ).text();
  return { file, text };
}

test('a recording has no label, and no error message of a custom state machine', async () => {
  const { file, text } = await saved(failing(false));
  expect(text).not.toContain('secret');
  const { history } = await readRecording(file);
  expect(history.hasStore).toBe(false);
  expect(history.of('n1').trace.length).toBe(1);
  expect(history.events.of('n1').entries.length).toBe(3);
});

test('a recording keeps the error of a node with the store', async () => {
  const { text } = await saved(failing(true));
  expect(text).toContain('is not valid JSON');
});
