import { EventEmitter, once } from 'node:events';
import { connect, createServer } from 'node:net';
import { readConfig } from '@quorate/settings';
import { eventually, freePorts } from '@quorate/test-kit';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { EventSource } from 'eventsource';
import { expect, onTestFinished, test } from 'vitest';
import { originGuardOf } from '../app.js';
import { createAdapter } from '../http/adapter.js';
import { answerWhileLoading } from './answer-while-loading.js';

test('a loading node is live and not ready, lets an EventSource try again, and frees its port although a client is connected', async () => {
  const address = { host: '127.0.0.1', port: await freePorts(1) };
  const url = `http://${address.host}:${address.port}`;
  const volume = new EventEmitter();
  const server = () => createAdapter(originGuardOf(readConfig({}, false))).getInstance();
  const answering = answerWhileLoading(once(volume, 'loaded'), server, address);
  await eventually(() => success(fetch(`${url}/health/live`)));
  connect(address)
    .on('error', () => undefined)
    .write('GET /sta');
  await failure(fetch(`${url}/health/ready`), 503, 'not-ready');
  expect(await failure(fetch(`${url}/kv/a`, { method: 'PUT', body: '1' }), 503)).toMatchObject({
    outcome: 'not-applied',
    retryable: true,
  });
  await failure(fetch(`${url}/watch?key=a`), 503, 'not-ready');
  const source = new EventSource(`${url}/watch?key=a`);
  onTestFinished(() => source.close());
  // The second event shows that it connects again.
  for (let i = 0; i < 2; i++) {
    const [{ data }] = (await once(source, 'end')) as [{ data: string }];
    expect(JSON.parse(data)).toMatchObject({ error: { code: 'not-ready', retryable: true } });
  }
  source.close();
  volume.emit('loaded');
  await answering;
  await using next = createServer().listen(address);
  await once(next, 'listening');
});
