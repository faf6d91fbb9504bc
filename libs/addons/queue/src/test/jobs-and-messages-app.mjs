// One process of an application with jobs and messages. It prints a line of JSON for all that it does, and stops at SIGTERM.
import { setTimeout as pause } from 'node:timers/promises';
import { connect, QuorateError } from '@quorate/client';
import { queue } from '@quorate/queue';
import { report } from '@quorate/test-kit/clusters/report-line';
import { topic } from '@quorate/topic';

const { role, name, urls, ttlMs, attempts, keepMs, after } = JSON.parse(process.argv[2]);
// Outages last longer than this, so some outcomes are unknown.
const db = connect(urls, { timeoutMs: ttlMs });
const jobs = queue(db, 'jobs');
const stop = new AbortController();
const { signal } = stop;
process.on('SIGTERM', () => stop.abort());

function unlessOutage(error) {
  if (!(error instanceof QuorateError) || error.about === 'call') throw error;
}

/** Makes numbered calls, four at a time, and reports the outcome of each. */
async function keepCalling(call) {
  for (let n = 0; !signal.aborted; n++) {
    const id = `${name}/${n}`;
    const reported = call(id, n).then(
      () => report('acknowledged', { id }),
      (error) => report(error.outcome, { id }),
    );
    if (n % 4 < 3) continue;
    // A fixed rate would overload a busy machine. The wait has a limit, so that calls overlap in an outage.
    await Promise.all([pause(150), Promise.race([reported, pause(ttlMs / 3)])]);
  }
}

const dataOf = (id, kind, delayMs) => ({ id, kind, dueAt: Date.now() + delayMs });

/** The key under `added/` shows that the job was added, even if no process has learned of it. */
const operationsToAdd = (id, kind, delayMs) => [
  { type: 'set', key: `added/${id}`, value: '' },
  ...jobs.operationsToAdd(dataOf(id, kind, delayMs), { delayMs }),
];

function add(id, n) {
  const kind = n % 101 === 0 ? 'throws' : ['plain', 'adds a job', 'plain', 'sells'][n % 4];
  const delayMs = n % 5 === 0 ? n % 3000 : 0;
  if (n % 3 === 0) return db.txn({ then: operationsToAdd(id, kind, delayMs) });
  return jobs.add(dataOf(id, kind, delayMs), { delayMs, id: n % 3 === 1 ? id : undefined });
}

// A write of this key pauses the process at the worst moment: the end of the job is on its way.
let pausingKey = null;
const txn = db.txn.bind(db);
db.txn = async (transaction, options) => {
  if (!transaction.then?.some(({ key }) => key === pausingKey)) return txn(transaction, options);
  pausingKey = null;
  report('paused');
  process.kill(process.pid, 'SIGSTOP');
  const result = await txn(transaction, { timeoutMs: 30_000 });
  if (!result.succeeded) report('refused');
  return result;
};

/** Takes the next number of a shared counter. Only the condition makes it unique. */
async function sell(id, attempt) {
  const last = await db.getEntry('last-sold');
  await pause(Math.random() * 200);
  report('returned', { id, attempt });
  const value = String(Number(last?.value ?? 0) + 1);
  return {
    if: [{ key: 'last-sold', index: last?.index ?? null }],
    writes: [
      { type: 'set', key: 'last-sold', value },
      { type: 'set', key: `sold/${id}`, value },
      { type: 'increment', key: `done/${id}` },
    ],
  };
}

function onError(error, job) {
  if (error.code === 'condition-failed') report('condition-failed', job);
}

/** Ignores the signal of the job. */
async function handle({ data: { id, kind, dueAt }, attempt }) {
  report('started', { id, attempt, isEarly: Date.now() < dueAt });
  if (kind === 'kills') process.kill(process.pid, 'SIGKILL');
  if (kind === 'pauses') pausingKey = attempt === 1 ? `done/${id}` : null;
  await pause(Math.random() * 400);
  if (kind === 'sells') return sell(id, attempt);
  if (kind === 'throws') throw new Error('This job always fails.');
  report('returned', { id, attempt });
  const next = kind === 'adds a job' ? operationsToAdd(`${id}/next`, 'plain', 0) : [];
  return { writes: [{ type: 'increment', key: `done/${id}` }, ...next] };
}

const roles = {
  producer: () => keepCalling(add),
  worker() {
    const options = { concurrency: 16, retryMs: 50, drainMs: 50, onError };
    return jobs.work(handle, { ...options, ttlMs, attempts, signal });
  },
  publisher: () => keepCalling((id) => topic(db, 'news', { keepMs }).publish(id)),
  async subscriber() {
    for await (const { type, data, cursor } of topic(db, 'news').subscribe({ after, signal })) {
      report(type, { id: data, cursor });
    }
  },
};

// A subscriber that starts during an outage gives up. The test starts it again.
await roles[role]().catch(role === 'subscriber' ? unlessOutage : undefined);
await db.close();
