import { connect } from '@quorate/client';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { Queue, Worker, type WorkerOptions } from 'bullmq';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createBackend } from './index.js';

const file = new URL('test/sandboxed-processor.mjs', import.meta.url);
const options = { connection: {} };
let url: string;
let backend: ReturnType<typeof createBackend>;

beforeAll(async () => {
  const cluster = await Cluster.start(NodeProcess, 1);
  ({ url } = cluster.nodes[0]!);
  const db = connect(url);
  backend = createBackend(db);
  return async () => {
    await db.close();
    await cluster[Symbol.asyncDispose]();
  };
});

function closedLater<T extends { close(): Promise<void> }>(one: T): T {
  onTestFinished(() => one.close());
  return one;
}

/** Runs one job, whose processor adds another to the queue `after NAME`. */
async function runJob(name: string, sandbox: Partial<WorkerOptions>): Promise<unknown> {
  // Without a backend, BullMQ would look for Redis at this address, and never at its default one.
  const connection = { host: '127.0.0.1', port: Number(new URL(url).port) };
  const data = { queueName: `after ${name}`, connection };
  await closedLater(new Queue(name, options, backend)).add('job', data);
  const worker = closedLater(new Worker(name, file, { ...options, ...sandbox }, backend));
  return new Promise((resolve, reject) => {
    worker.on('completed', (_job, result) => resolve(result));
    worker.on('failed', (_job, error) => reject(error));
  });
}

describe.each([
  ['child process', false, 'workerForkOptions'],
  ['worker thread', true, 'workerThreadsOptions'],
])('a processor in a %s', (name, useWorkerThreads, field) => {
  it('adds its jobs to Quorate if it sets the backend, and gets the options of its sandbox', async () => {
    const given = { env: { QUORATE_URL: url }, execArgv: ['--no-deprecation'] };
    expect(await runJob(name, { useWorkerThreads, [field]: given })).toContain('--no-deprecation');
    const next = closedLater(new Queue(`after ${name}`, options, backend));
    expect(await next.getWaiting()).toMatchObject([{ data: 'from the sandbox' }]);
  });

  it('fails with the remedy if it creates a queue without the backend', async () => {
    const running = runJob(`forgetful ${name}`, { useWorkerThreads, [field]: { env: {} } });
    await expect(running).rejects.toThrow('setDefaultBackendFactory(createBackend(');
  });
});

it('a sandbox inherits the arguments of its process, with another port for the debugger', () => {
  const execArgv = vi.spyOn(process, 'execArgv', 'get');
  onTestFinished(() => execArgv.mockRestore());
  execArgv.mockReturnValue(['--no-deprecation', '--inspect=9229']);
  const { opts } = closedLater(new Worker('idle', null, options, backend));
  expect(opts.workerForkOptions?.execArgv?.slice(1)).toEqual(['--no-deprecation', '--inspect=0']);
});
