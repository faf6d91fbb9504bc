// Writes the keys of each add-on, and the prefix limits, with a release's own code.
import assert from 'node:assert/strict';
import { promisify } from 'node:util';
import { until } from '@quorate/test-kit';
import { places, startApplication, ttlMs } from './application.mjs';
import { isSince } from './archives.mjs';

/** The long key is stored under its hash. */
export const storeKeys = ['short', 'long'.repeat(100)];

export const bullOptions = { connection: {} };

/** BullMQ's delays follow the wall clock, which keeps running. */
const centuryMs = 100 * 365 * 24 * 3_600_000;

/** The messages of the topic, in each form that the release can store. */
export function messagesOf(version) {
  const json = [{ title: 'é' }, 'second', Buffer.from([1, 2])];
  if (!isSince('0.5', version)) return json;
  const large = [new Uint8Array(2 ** 20).fill(7), 'x'.repeat(2 ** 20)];
  return [...json, { type: 'Buffer', data: [3] }, new Uint8Array([0, 255]), ...large];
}

export async function fillAddons(folder, volumeDir, version) {
  const hasLimits = isSince('0.5', version);
  const options = hasLimits ? { limits: { 'option/': '1kB' } } : {};
  const { app, url, load, stock, send } = await startApplication(folder, volumeDir, options);
  const { db } = app;
  await fillTopic(db, load, version);
  await fillStores(db, load);
  if (isSince('0.4', version)) await fillBullMq(db, load, version);
  for (const place of places) {
    if (hasLimits) await db.setLimit(`${place}/`, '1kB');
    if (place === 'snapshot') await app.node.snapshot();
  }
  // The log keeps each rejected write, and its replay must reject it again.
  for (const prefix of hasLimits ? ['option', ...places] : []) {
    await assert.rejects(db.set(`${prefix}/large`, 'x'.repeat(2000)), { code: 'quota-exceeded' });
  }

  const lease = await send('POST', `/leases?ttlMs=${ttlMs}`);
  const { token } = await send('POST', `/locks/stock?lease=${lease.id}`);
  await stock.with({ fence: { lock: 'stock', token } }).put('fenced', 1);
  await assert.rejects(stock.with({ fence: { lock: 'stock', token: 1 } }).put('lost', 1));

  await fillQueue(url, load);
  await app.close();
}

async function fillTopic(db, load, version) {
  const news = load('quorate/topic').topic(db, 'news', { keepMs: ttlMs });
  await db.set('cursor', await news.cursor());
  await Promise.all(messagesOf(version).map((message) => news.publish(message)));
}

async function fillStores(db, load) {
  const stores = load('quorate/stores');
  const session = load('express-session');
  const logins = stores.sessionStore(db, session);
  const limiter = stores.rateLimitStore(db);
  limiter.init({ windowMs: ttlMs, limit: 5 });
  for (const key of storeKeys) {
    await new (load('keyv').Keyv)(stores.keyvStore(db)).set(key, 'tea');
    await promisify(logins.set.bind(logins))(key, { cookie: new session.Cookie(), user: 'ann' });
    await limiter.increment(key);
    await stores.throttlerStorage(db).increment(key, ttlMs, 5, ttlMs, 'default');
  }
}

/**
 * BullMQ now reserves the names of its states, which the older volumes have as job ids.
 * @param {string} name
 * @param {string} version
 */
export const bullJobId = (name, version) => (isSince('0.18', version) ? `job-${name}` : name);

/** Leaves a job in each state, a parent that waits for its child, and a job scheduler. */
async function fillBullMq(db, load, version) {
  const { FlowProducer, Queue, Worker } = load('bullmq');
  const backend = load('quorate/bullmq').createBackend(db);
  const queue = new Queue('reports', bullOptions, backend);
  const flows = new FlowProducer(bullOptions, backend);
  const worker = new Worker('reports', null, { ...bullOptions, lockDuration: ttlMs }, backend);
  const withId = (name) => ({ jobId: bullJobId(name, version) });
  const add = (name, options) => queue.add(name, { name }, { ...withId(name), ...options });

  await add('completed');
  const completed = await worker.getNextJob('token');
  await completed.log('a line');
  await completed.moveToCompleted({ pages: 3 }, 'token', false);
  await add('failed');
  // BullMQ stores the stack, which would name the folders of this machine.
  const error = Object.assign(new Error('no route'), { stack: 'Error: no route' });
  await (await worker.getNextJob('token')).moveToFailed(error, 'token', false);
  await add('active');
  await worker.getNextJob('token');
  await add('waiting');
  await add('prioritized', { priority: 5 });
  await add('delayed', { delay: centuryMs });
  await queue.upsertJobScheduler('yearly', {
    pattern: '0 0 1 1 *',
    startDate: Date.now() + centuryMs,
  });
  const job = (name) => ({ name, queueName: 'reports', data: { name }, opts: withId(name) });
  await flows.add({ ...job('parent'), children: [job('child')] });
  await Promise.all([queue, flows, worker].map((one) => one.close(true)));
}

/** Leaves a job that has failed permanently, one that waits for its retry, one whose worker is gone, a delayed and a waiting one. */
async function fillQueue(url, load) {
  const db = load('quorate/client').connect(url);
  const jobs = load('quorate/queue').queue(db, 'mail');
  for (const [id, attempts] of Object.entries({ failed: 1, retried: 2 })) {
    await jobs.add(id, { id, delayMs: 0 });
    const stop = new AbortController();
    const errors = [];
    const options = { attempts, retryMs: ttlMs, onError: (error) => errors.push(error) };
    const fail = () => Promise.reject(new Error('no route'));
    const working = jobs.work(fail, { ...options, signal: stop.signal });
    await until('the attempt has failed', () => errors.length > 0);
    stop.abort();
    await working;
  }
  await jobs.add('delayed', { id: 'delayed', delayMs: ttlMs });
  await jobs.add('running');
  await new Promise((started) => {
    const never = () => new Promise(() => started(undefined));
    jobs.work(never).catch(() => undefined);
  });
  await jobs.add('waiting');
  await db.close();
}
