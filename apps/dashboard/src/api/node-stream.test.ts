import type { EventBatch, StatusFrame } from '@quorate/contract';
import { eventually } from '@quorate/test-kit';
import { afterEach, expect, test } from 'vitest';
import { FakeNode } from '../../test/fake-node.js';
import { frame, status } from '../../test/fixtures.js';
import { EventLog } from '../history/event-log.js';
import type { Link } from '../history/cluster/observation.js';
import { listenToNode } from './node-stream.js';

const cleanups: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

async function fakeNode(run: string, port?: number): Promise<FakeNode> {
  const node = await FakeNode.start(run, port);
  cleanups.push(() => node.stop());
  return node;
}

async function sendFirstFrame(node: FakeNode): Promise<void> {
  await eventually(() => expect(node.resumes).toHaveLength(1));
  node.emit('status', frame(status('n1')));
}

/** Listens, and keeps what came. */
function listen(url: string) {
  const log = new EventLog();
  const heard = {
    links: [] as Link[],
    frames: [] as StatusFrame[],
    garbage: [] as string[],
  };
  const texts = () =>
    log
      .between(-Infinity, Infinity)
      .map((entry) => (entry.kind === 'event' ? entry.event.text : 'gap'));
  const stream = listenToNode(
    { id: 'n1', url },
    {
      cursor: () => log.of('n1').cursor,
      keySubscriber: () => undefined,
      onLink: (link) => heard.links.push(link),
      onFrame: (one) => heard.frames.push(one),
      onEvents: (batch: EventBatch) => log.of('n1').accept(batch),
      onMetrics: () => undefined,
      onTrace: () => undefined,
      onGarbage: (problem) => heard.garbage.push(problem),
    },
  );
  cleanups.push(stream.close);
  return { heard, texts, stream };
}

test('events from before and after the connection arrive, and every frame', async () => {
  const node = await fakeNode('a');
  node.happen('first');
  const { heard, texts } = listen(node.url);
  await sendFirstFrame(node);
  await eventually(() => expect(texts()).toEqual(['first']));
  node.happen('second');
  node.emit('status', frame(status('n1')));
  await eventually(() => {
    expect(texts()).toEqual(['first', 'second']);
    expect(heard.frames.map(({ status: words }) => words.id)).toEqual(['n1', 'n1']);
  });
  expect(heard.links).toEqual(['connecting', 'open']);
});

test('the page reconnects to a restarted node within about a second', async () => {
  const node = await fakeNode('a');
  const { port } = node;
  node.happen('before');
  const { heard, texts } = listen(node.url);
  await sendFirstFrame(node);
  await eventually(() => expect(texts()).toEqual(['before']));
  await node.stop();
  await eventually(() => expect(heard.links.at(-1)).toBe('closed'));

  const again = await fakeNode('b', port);
  again.happen('after');
  await sendFirstFrame(again);
  await eventually(() => expect(texts()).toEqual(['before', 'after']));
  expect(heard.links.at(-1)).toBe('open');
  expect(again.resumes).toEqual([{ run: 'a', seq: 1, pastMetrics: true }]);
});

test('a message that does not match the contract is reported and ignored', async () => {
  const node = await fakeNode('a');
  const { heard } = listen(node.url);
  await eventually(() => expect(node.resumes).toHaveLength(1));
  node.emit('status', { run: 'a' } as StatusFrame);
  await eventually(() => expect(heard.garbage).toHaveLength(1));
  expect(heard.frames).toEqual([]);
});

test("a status of another node at a node's address is not taken for its own", async () => {
  const node = await fakeNode('a');
  const { heard } = listen(node.url);
  await eventually(() => expect(node.resumes).toHaveLength(1));
  node.emit('status', frame(status('n2')));
  await eventually(() => expect(heard.links.at(-1)).toBe('closed'));
  expect(heard.frames).toEqual([]);
});

test('events wait for the first frame of a connection, which aligns their clock', async () => {
  const node = await fakeNode('a');
  node.happen('first');
  const { heard, texts } = listen(node.url);
  await eventually(() => expect(node.resumes).toHaveLength(1));
  node.emit('status', { run: 'a' } as StatusFrame);
  await eventually(() => expect(heard.garbage).toHaveLength(1));
  expect(texts()).toEqual([]);
  node.emit('status', frame(status('n1')));
  await eventually(() => expect(texts()).toEqual(['first']));
});

test('at most 100 messages wait for the first frame', async () => {
  const node = await fakeNode('a');
  const { texts } = listen(node.url);
  await eventually(() => expect(node.resumes).toHaveLength(1));
  for (let count = 0; count < 100; count++) node.happen('again');
  await eventually(() => expect(texts()).toHaveLength(100));
});
