import type { EventEmitter } from 'node:events';
import { fileURLToPath } from 'node:url';
import { connect, QuorateError } from '@quorate/client';
import { eventually, Program, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { warnings } from '@quorate/test-kit/warnings';
import { FlowProducer, Queue, QueueEvents, Worker } from 'bullmq';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createBackend } from './index.js';

const options = { connection: {} };
const script = fileURLToPath(new URL('test/starting-app.mjs', import.meta.url));
let node: NodeProcess;

beforeAll(async () => {
  const cluster = await Cluster.start(NodeProcess, 1);
  node = cluster.nodes[0]!;
  return () => cluster[Symbol.asyncDispose]();
});

function newClient(timeoutMs = 200) {
  const db = connect(node.url, { timeoutMs });
  onTestFinished(() => db.close());
  return { db, backend: createBackend(db) };
}

function openAll({ backend }: ReturnType<typeof newClient>) {
  const queue = new Queue('starting', { ...options, streams: { events: { maxLen: 77 } } }, backend);
  const all = [
    queue,
    new Worker('starting', null, options, backend),
    new QueueEvents('starting', options, backend),
  ];
  for (const one of all as EventEmitter[]) one.on('error', () => null);
  const close = async () => {
    await Promise.all(all.map((one) => one.close()));
  };
  onTestFinished(close);
  const ready: string[] = [];
  for (const one of all) void one.waitUntilReady().then(() => ready.push(one.constructor.name));
  return { queue, ready, close };
}

describe('while the store is down', () => {
  beforeEach(() => node.stop());

  it('waitUntilReady waits beyond the time limit, and the settings of the queue are stored afterwards', async () => {
    const warned = warnings();
    // BullMQ stores the settings in a single call, which must not time out on a busy machine.
    const { queue, ready } = openAll(newClient(4000));
    for (let calls = 0; calls < 2; calls++) {
      await expect(queue.add('job', 0)).rejects.toThrow(QuorateError);
    }
    expect(ready).toEqual([]);
    expect(warned).toContainEqual(expect.stringMatching(/waits for the store/));

    await node.start();
    await until('all are ready', () => ready.length === 3);
    await eventually(async () => {
      expect(await queue.getMeta()).toMatchObject({ maxLenEvents: 77 });
      expect(await queue.getWorkers()).toHaveLength(1);
    });
  });

  it.each(['queue', 'client'])('closing the %s ends waitUntilReady', async (closed) => {
    const client = newClient();
    const { ready, close } = openAll(client);
    await (closed === 'queue' ? close() : client.db.close());
    await eventually(() => expect(ready).toHaveLength(3));
  });

  it('adding a flow fails within the time limit', async () => {
    const flows = new FlowProducer(options, newClient().backend);
    onTestFinished(() => flows.close());
    await expect(flows.add({ name: 'job', queueName: 'q' })).rejects.toThrow(QuorateError);
  });

  it('a program that does not wait for its queue exits without closing it', async () => {
    const program = Program.node([script, node.url]);
    expect(await program.exit).toMatchObject({ code: 0 });
  });

  it('a program that only waits for its queue continues when the store is back', async () => {
    const program = Program.node([script, node.url, 'wait']);
    await program.printed('waits for the store');
    await node.start();
    expect(await program.exit).toMatchObject({ code: 0 });
    expect(program.output).toContain('ready');
  });
});

it('a refusal ends waitUntilReady', async () => {
  const client = newClient();
  vi.spyOn(client.db, 'getJson').mockRejectedValue(new QuorateError('unauthorized', 'Refused.'));
  const queue = new Queue('starting', options, client.backend);
  onTestFinished(() => queue.close());
  await expect(queue.waitUntilReady()).resolves.toBeUndefined();
});
