import { runInNewContext } from 'node:vm';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { expect, it } from 'vitest';
import { topic } from './index.js';

const newClient = oneNode();

it('publishes the bytes of another realm as bytes', async () => {
  const news = topic(newClient(), 'news');
  await news.publish(runInNewContext('Uint8Array.of(255, 1)'));
  const events = news.subscribe({ from: 'oldest' });
  expect((await events.next()).value).toHaveProperty('data', Uint8Array.of(255, 1));
  await events.return();
});

it('ends a subscription when the signal of a polyfill aborts', async () => {
  const signal = new EventTarget() as AbortSignal;
  const next = topic(newClient(), 'news').subscribe({ signal }).next();
  signal.dispatchEvent(new Event('abort'));
  expect(await next).toMatchObject({ done: true });
});
