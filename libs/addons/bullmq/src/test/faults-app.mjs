// One process of an application with BullMQ. It prints a line of JSON for all that it does, and stops at SIGTERM.
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { createBackend } from '@quorate/bullmq';
import { connect } from '@quorate/client';
import { report } from '@quorate/test-kit/clusters/report-line';
import { FlowProducer, Queue, QueueEvents, setDefaultBackendFactory, Worker } from 'bullmq';

const { role, name, urls, options, lockDuration, queueName, after } = JSON.parse(process.argv[2]);
// Outages last longer than the short limit, so some outcomes are unknown. A large call continues through a failover.
const db = connect(urls, { timeoutMs: role === 'importer' ? 60_000 : 4000 });
setDefaultBackendFactory(createBackend(db));
const stopped = once(process, 'SIGTERM');

/** Returns a time that can be compared between the processes of one machine. */
const now = () => Number(process.hrtime.bigint() / 1000n);
const times = (length, make) => Array.from({ length }, (_, i) => make(i));

const opened = [];
function open(part) {
  opened.push(part);
  return part.on('error', ({ message }) => report('error', { id: name, message }));
}

/** Each job has a unique name: the id of its call, `#` and its number. BullMQ chooses two ids of three. */
function jobOf(id, number, variant = number) {
  const delay = variant % 7 === 0 ? 300 : 0;
  const failures = variant % 11 === 0 ? 1 : 0;
  const jobId = variant % 3 === 0 ? `${id}#${number}` : undefined;
  return {
    name: `${id}#${number}`,
    queueName: 'jobs',
    data: { failures, dueAt: Date.now() + delay },
    opts: { jobId, delay, priority: variant % 5 === 0 ? 1 : 0, attempts: failures + 1 },
  };
}

/** A tree whose leaves and parents are in different queues. */
function flowOf(id, size, width, number = 0) {
  const children = times(width, (i) => number * width + i + 1)
    .filter((child) => child < size)
    .map((child) => flowOf(id, size, width, child));
  if (children.length === 0) return jobOf(id, number);
  const data = { children: children.map((child) => child.name) };
  return { name: `${id}#${number}`, queueName: 'parents', data, children };
}

/** Returns a function that makes one call, and reports its outcome. */
function openProducer() {
  const [jobs, flows] = [open(new Queue('jobs', options)), open(new FlowProducer(options))];
  let variant = 0;
  const calls = {
    job(id) {
      const job = jobOf(id, 0, variant++);
      // Some jobs need a renewal of their lock.
      const ms = variant % 20 === 1 ? 1.2 * lockDuration : Math.random() * 400;
      return jobs.add(job.name, { ...job.data, ms }, job.opts);
    },
    bulk: (id, size) => jobs.addBulk(times(size, (number) => jobOf(id, number))),
    flow: (id, size) => flows.add(flowOf(id, size, Math.ceil(size / 3))),
  };
  return async (kind, id, size) => {
    report('adding', { id, size });
    await calls[kind](id, size).then(
      () => report('acknowledged', { id }),
      ({ outcome = 'unknown', message }) => report(outcome, { id, message }),
    );
  };
}

/** Calls the listener for each operation that this process has committed, also with a prefix. */
function afterEachOperation(listener) {
  const methods = Object.getPrototypeOf(db);
  const { txn } = methods;
  methods.txn = async function (transaction, terms) {
    const result = await txn.call(this, transaction, terms);
    if (result.succeeded) transaction.then?.forEach(listener);
    return result;
  };
}

async function handle(job) {
  const { children, failures = 0, dueAt = 0, ms = 0 } = job.data;
  const run = { id: job.name, attempt: job.attemptsMade };
  report('started', { ...run, at: now(), children, isEarly: Date.now() < dueAt });
  await pause(ms);
  if (job.attemptsMade < failures) throw new Error('The first attempt of this job fails.');
  const at = now();
  report('returned', { ...run, at });
  return { id: job.name, at };
}

const roles = {
  async producer() {
    const add = openProducer();
    const calls = [];
    const timer = setInterval(() => {
      const kind = ['bulk', 'flow'][calls.length % 10] ?? 'job';
      calls.push(add(kind, `${name}/${calls.length}`, kind === 'job' ? 1 : 6));
    }, 200);
    await stopped;
    clearInterval(timer);
    await Promise.all(calls);
  },
  /** Makes a call for each line of its input. It pauses itself after the operation that the line names. */
  async importer() {
    const add = openProducer();
    let call = {};
    afterEachOperation(({ type, key }) => {
      if (type !== call.type || !key.includes(call.key) || --call.times !== 0) return;
      report('paused', { id: call.id });
      process.kill(process.pid, 'SIGSTOP');
    });
    createInterface(process.stdin).on('line', (line) => {
      call = JSON.parse(line);
      void add(call.kind, call.id, call.size);
    });
    await stopped;
    process.stdin.destroy();
  },
  worker() {
    const stalls = { lockDuration, stalledInterval: 1000, maxStalledCount: 100 };
    for (const queue of ['jobs', 'parents']) {
      const worker = open(new Worker(queue, handle, { ...options, ...stalls, concurrency: 32 }));
      worker.on('completed', (job) => report('completed', { id: job.name }));
    }
  },
  listener() {
    const events = open(new QueueEvents(queueName, { ...options, lastEventId: after ?? '0-0' }));
    events.on('completed', ({ returnvalue }, cursor) =>
      report('event', { ...returnvalue, cursor }),
    );
    events.on('stalled', ({ jobId }, cursor) => report('stalled', { id: jobId, cursor }));
  },
};

report('ready', { id: name });
await Promise.all([roles[role](), stopped]);
await Promise.all(opened.map((part) => part.close()));
await db.close();
