import { EventEmitter, once } from 'node:events';
import { connect, createServer } from 'node:net';
import { readConfig } from '@quorate/embed/internals';
import { expect, onTestFinished, test, vi } from 'vitest';
import { freePorts } from '../../../../tools/lib/free-ports.mjs';
import { failure, success } from '../../test/http-assertions.js';
import { until } from '../../test/until.js';
import { originGuardOf } from '../app.js';
import { createAdapter } from '../http/adapter.js';
import { answerWhileLoading } from './answer-while-loading.js';
import { logProgress } from './log-progress.js';

test('a loading node is live and not ready, and frees its port although a client is connected', async () => {
  const address = { host: '127.0.0.1', port: await freePorts(1) };
  const url = `http://${address.host}:${address.port}`;
  const volume = new EventEmitter();
  const server = () => createAdapter(originGuardOf(readConfig({}, false))).getInstance();
  const answering = answerWhileLoading(once(volume, 'loaded'), server, address);
  await until('the node is live', () => success(fetch(`${url}/health/live`)));
  connect(address)
    .on('error', () => undefined)
    .write('GET /sta');
  await failure(fetch(`${url}/health/ready`), 503, 'not-ready');
  expect(await failure(fetch(`${url}/kv/a`, { method: 'PUT', body: '1' }), 503)).toMatchObject({
    outcome: 'not-applied',
    retryable: true,
  });
  volume.emit('loaded');
  await answering;
  await using next = createServer().listen(address);
  await once(next, 'listening');
});

test('a slow start logs each of its steps, and nothing once the entries of the volume are applied', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const lines: string[] = [];
  const volume = new EventEmitter();
  const machine: { loadedKeys: number | null } = { loadedKeys: null };
  const node = { marks: { commit: 90, applied: 50 } };
  const log = { info: (line: string) => void lines.push(line) };
  logProgress(
    once(volume, 'loaded').then(() => node),
    machine,
    log,
    new AbortController().signal,
  );
  await vi.advanceTimersToNextTimerAsync();
  machine.loadedKeys = 7;
  await vi.advanceTimersToNextTimerAsync();
  volume.emit('loaded');
  await vi.advanceTimersToNextTimerAsync();
  node.marks = { commit: 200, applied: 90 };
  await vi.runAllTimersAsync();
  expect(lines).toEqual(
    ['reading the log', '7 keys', '40 entries'].map((text): unknown =>
      expect.stringContaining(text),
    ),
  );
});
