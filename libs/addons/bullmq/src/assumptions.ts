import { QuorateError } from '@quorate/client';
import { installedVersion, pause, waitAtMost, warnOnce } from '@quorate/client/internals';
import * as bullmq from 'bullmq';
import { withoutRetry } from './backend/active-jobs.js';
import { connectionClosed } from './backend/connection.js';
import { roleOf } from './backend/role.js';

// What Quorate relies on although BullMQ does not promise it: see docs/private-apis.md. The checks run BullMQ's classes on a backend
// that stores nothing.

/** The version that this project's package.json installs. */
export const testedVersion = '6.9.14';
const maxWorkerMs = 10_000;
const options = { connection: {} };

let isChecked = false;

/** Checks a BullMQ that is newer than the tested one, once in a process. It only warns. */
export function checkAssumptions(): void {
  if (!isChecked) void warnIfBroken(installedVersion('bullmq') ?? testedVersion);
  isChecked = true;
}

export async function warnIfBroken(version: string): Promise<void> {
  if (version.localeCompare(testedVersion, 'en', { numeric: true }) <= 0) return;
  const broken = await brokenAssumptions().catch((error: unknown) => [
    `The check has failed with ${String(error)}`,
  ]);
  if (broken.length === 0) return;
  warnOnce(
    `BullMQ ${version} differs from ${testedVersion}, with which Quorate was tested. ${broken.join(' ')} Install bullmq@${testedVersion}, or a newer Quorate.`,
  );
}

/** Returns a sentence for each assumption that does not hold. */
export async function brokenAssumptions(): Promise<string[]> {
  const worker = callToFactory((factory) => new bullmq.Worker('check', null, options, factory));
  const events = callToFactory((factory) => new bullmq.QueueEvents('check', options, factory));
  const flows = callToFactory((factory) => new bullmq.FlowProducer(options, factory));
  const calls = await callsOfWorker();
  const holds = {
    'A backend cannot tell which class uses it, so workers and listeners may not wait through an outage.':
      worker?.role === 'worker' && events?.role === 'events' && flows?.role === 'flows',
    'A backend cannot find its worker or listener, so Nest may not stop them.':
      worker?.owner instanceof bullmq.Worker && events?.owner instanceof bullmq.QueueEvents,
    "A backend cannot change its worker's options, so a sandboxed processor may add jobs to Redis.":
      worker?.owner instanceof bullmq.Worker && worker.owner.opts === worker.options,
    'A closed backend may count as the failure of a job.':
      !bullmq.isNotConnectionError(connectionClosed()),
    'A worker claims more jobs before it starts the first, so jobs may stall.':
      calls[0] === 'claim' && calls[1] === 'start',
    'A job whose result is too large may run again.': calls.includes('fail'),
    'A worker does not announce that it stops, so closing it may take long.':
      calls.includes('interrupt'),
  };
  return Object.entries(holds).flatMap(([sentence, isTrue]) => (isTrue ? [] : [sentence]));
}

/** Returns what a constructor passes to the factory. The factory throws, so that the constructor starts nothing. */
function callToFactory(construct: (factory: bullmq.BackendFactory) => unknown) {
  let call: { owner: unknown; options: unknown; role: string } | undefined;
  try {
    construct(function (this: unknown, name, given, flags) {
      call = { owner: this, options: given, role: roleOf(name, flags) };
      throw new Error('This is only a check.');
    });
  } catch {
    // The call is noted.
  }
  return call;
}

/** Gives a worker with two slots one job, whose result is too large, and closes the worker. Returns what the worker has done. */
async function callsOfWorker(): Promise<string[]> {
  const calls: string[] = [];
  const jobEnded = new AbortController();
  const end = (call: string) => {
    calls.push(call);
    jobEnded.abort();
    return Promise.resolve({});
  };
  const job = { id: '1', name: 'check', data: '{}', opts: { attempts: 2 }, attemptsMade: 0 };
  const backend = {
    on: () => backend,
    toKey: String,
    waitUntilReady: () => Promise.resolve(),
    close: () => Promise.resolve(),
    moveToActive: () =>
      Promise.resolve(calls.push('claim') === 1 ? [job, job.id, 0, Date.now()] : []),
    waitForJob: () => pause(1, { realTime: true }),
    moveToCompleted: () => Promise.reject(withoutRetry(new QuorateError('payload-too-large', ''))),
    moveToFailed: () => end('fail'),
    retryJob: () => end('retry'),
    disconnectBlocking: () => end('interrupt'),
  };
  const worker = new bullmq.Worker(
    'check',
    () => Promise.resolve(calls.push('start')),
    { ...options, concurrency: 2, skipStalledCheck: true, skipLockRenewal: true },
    () => backend as unknown as bullmq.IQueueBackend,
  );
  worker.on('error', () => null);
  await pause(maxWorkerMs, { signal: jobEnded.signal, unref: true, realTime: true });
  await waitAtMost(maxWorkerMs, worker.close(), { unref: true, realTime: true });
  return calls;
}
