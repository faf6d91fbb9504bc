import { EventEmitter, once } from 'node:events';
import { eventually, until } from '@quorate/test-kit';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { never } from '@quorate/test-kit/promises';
import { warnings } from '@quorate/test-kit/warnings';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type Job, type Queue, queue, type WorkOptions } from './index.js';
import { count, empty, hasCounts, startWorker } from './test/workers.js';

const newClient = oneNode();

describe('adding jobs', () => {
  it('keeps the order of calls that are not awaited, and leaves only the notification key behind', async () => {
    const db = newClient();
    const jobs = queue<number>(db, 'q');
    const numbers = Array.from({ length: 150 }, (_, i) => i);
    await Promise.all(numbers.map((number) => jobs.add(number)));
    const { seen } = startWorker(jobs, () => undefined);
    await hasCounts(jobs);
    expect(seen.map(({ data }) => data)).toEqual(numbers);
    expect(await db.count()).toBe(1);
  });

  it('adds one job for each id while that job exists, and says when a failed job has the id', async () => {
    const [jobs, warned] = [queue(newClient(), 'q'), warnings()];
    const results = await Promise.all(
      ['a/1', 7, 'a/1', '7'].map((id) => jobs.add(id, { id, delayMs: 0 })),
    );
    expect(
      results
        .filter(({ added }) => added)
        .map(({ id }) => id)
        .sort(),
    ).toEqual(['7', 'a/1']);
    expect(results).toContainEqual({ id: '7', added: false, hasFailed: false });

    startWorker(jobs, ({ id }) => (id === '7' ? Promise.reject(new Error()) : null), {
      attempts: 1,
    });
    await hasCounts(jobs, { failed: 1 });
    expect(await jobs.add('', { id: 7, delayMs: 0 })).toEqual({
      id: '7',
      added: false,
      hasFailed: true,
    });
    expect(warned).toEqual([expect.stringContaining('a failed job has its id')]);
    expect(await jobs.add('', { id: 'a/1', delayMs: 0 })).toEqual({ id: 'a/1', added: true });
  });

  it('adds the job of a transaction only if its branch runs', async () => {
    const db = newClient();
    const jobs = queue(db, 'q');
    const { seen } = startWorker(jobs, () => undefined);
    for (const data of ['first', 'second']) {
      await db.txn({
        if: [{ key: 'order', exists: false }],
        then: [{ type: 'set', key: 'order', value: data }, ...jobs.operationsToAdd(data)],
      });
    }
    await hasCounts(jobs);
    expect(seen).toMatchObject([{ data: 'first', attempt: 1 }]);
  });

  it('starts a delayed job no earlier than it is due, also behind a later one', async () => {
    const jobs = queue<number>(newClient(), 'q');
    const lateness: number[] = [];
    startWorker(jobs, ({ data }) => void lateness.push(Date.now() - data));
    for (const delayMs of [3_600_000, 150, 50.5, -1]) {
      await jobs.add(Date.now() + delayMs, { delayMs });
    }
    await hasCounts(jobs, { delayed: 1 });
    expect(lateness.map((ms) => ms >= 0)).toEqual([true, true, true]);
  });

  it('adds jobs at the right time again after the clock was a day ahead', async () => {
    const db = newClient();
    const jobs = queue<string>(db, 'q');
    const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 24 * 60 * 60 * 1000);
    const ahead = jobs.operationsToAdd('clock is ahead');
    clock.mockRestore();
    await db.txn({ then: ahead });
    await jobs.add('clock is corrected');
    const { seen } = startWorker(jobs, () => undefined);
    await until('both jobs to start', () => seen.length === 2);
    expect(seen.map(({ data }) => data)).toEqual(['clock is corrected', 'clock is ahead']);
  });

  it('needs no timer, so it works under fake timers', async () => {
    const jobs = queue(newClient(), 'q');
    vi.useFakeTimers({
      toFake: ['setImmediate', 'setTimeout', 'queueMicrotask', 'Date', 'performance'],
      now: 0,
    });
    onTestFinished(() => void vi.useRealTimers());
    await Promise.all([jobs.add(1), jobs.add(2)]);
    vi.useRealTimers();
    expect(await jobs.counts()).toMatchObject({ waiting: 2 });
  });

  it('stores the jobs whose calls are open when the client closes', async () => {
    const root = newClient();
    const db = root.withPrefix('app/');
    const adding = Promise.all(
      Array.from({ length: 2000 }, (_, i) => queue(db, 'q').add(i, { id: i % 1999 })),
    );
    await db.close();
    expect(await root.count('app/queues/q/v1/jobs/')).toBe(1999);
    await adding;
    await expect(queue(db, 'q').add(1)).rejects.toMatchObject({ code: 'closed' });
  });

  it('rejects any string whose only option is an id, because BullMQ takes a name and data', async () => {
    const jobs = queue(newClient(), 'habit');
    for (const text of ['welcome', 'send mail', '2fa-code', 'order', '']) {
      await expect(jobs.add(text, { id: 'order-7' })).rejects.toThrow(/no name.*delayMs: 0/);
    }
    await hasCounts(jobs, {});
    await jobs.add('welcome', { id: 7, delayMs: 0 });
    await jobs.add('welcome');
    await jobs.add({ text: 'welcome' }, { id: 8 });
    await hasCounts(jobs, { waiting: 3 });
  });

  it('fails only the job that is too large', async () => {
    const jobs = queue(newClient(), 'q');
    const results = await Promise.allSettled([1, 'x'.repeat(2 ** 20), 3].map((x) => jobs.add(x)));
    expect(results).toMatchObject([{}, { reason: { code: 'payload-too-large' } }, {}]);
    await hasCounts(jobs, { waiting: 2 });
  });

  it.each([
    ['no option delay', (jobs: Queue<unknown>) => jobs.add(1, { delay: 5 } as never)],
    ['must be an object with', (jobs: Queue<unknown>) => jobs.add('name', 'data' as never)],
    ['delayMs must be', (jobs: Queue<unknown>) => jobs.add(1, { delayMs: NaN })],
    ['id of a job', (jobs: Queue<unknown>) => jobs.add(1, { id: null as never })],
    ['cannot be serialized as JSON', (jobs: Queue<unknown>) => jobs.add(undefined)],
    ['no option id', (jobs: Queue<unknown>) => jobs.operationsToAdd(1, { id: 1 } as never)],
    ['not "8"', (jobs: Queue<unknown>) => jobs.work(never, { concurrency: '8' as never })],
    [
      'A job has no name',
      (jobs: Queue<unknown>) => jobs.add(...(['name', {}, {}] as never as [1])),
    ],
    ['without a slash', () => queue(newClient(), 'a/b')],
  ])('refuses a wrong argument with the words "%s"', async (words, call) => {
    const calling = Promise.resolve(queue(newClient(), 'q')).then<unknown>(call);
    await expect(calling).rejects.toMatchObject({ code: 'invalid-argument' });
    await expect(calling).rejects.toThrow(words);
  });
});

describe('a worker', () => {
  it('shares the jobs with others, keeps to its concurrency, and applies the writes of each job once', async () => {
    const db = newClient();
    const jobs = queue(db, 'q');
    await Promise.all(Array.from({ length: 400 }, (_, i) => jobs.add(i)));
    const workers = [1, 2, 3].map(() => {
      let running = 0;
      const handle = async () => {
        expect(++running).toBeLessThanOrEqual(8);
        await db.get('done');
        running--;
        return count('done');
      };
      return startWorker(jobs, handle, { concurrency: 8 });
    });
    await hasCounts(jobs);
    expect(workers.flatMap(({ errors }) => errors)).toEqual([]);
    expect([await db.get('done'), workers.flatMap(({ seen }) => seen).length]).toEqual([
      '400',
      400,
    ]);
  });

  it('repeats a job after growing pauses, and then keeps it to be listed, retried and removed', async () => {
    const jobs = queue(newClient(), 'q');
    const starts: number[] = [];
    const fail = () => {
      starts.push(Date.now());
      throw new Error('no route');
    };
    const { seen, errors } = startWorker(jobs, fail, { attempts: 3, retryMs: 150 });
    await jobs.add({ to: 'ann' }, { id: 'a' });
    await hasCounts(jobs, { failed: 1 });
    expect([starts[1]! - starts[0]! >= 150, starts[2]! - starts[1]! >= 300]).toEqual([true, true]);
    await eventually(() => expect(errors).toHaveLength(3));
    const failed = { id: 'a', data: { to: 'ann' }, error: 'no route', attempts: 3 };
    expect((await jobs.failed().next()).value).toMatchObject(failed);

    expect([await jobs.retry('a'), await jobs.retry('b')]).toEqual([true, false]);
    await eventually(() => expect(seen.map(({ attempt }) => attempt)).toEqual([1, 2, 3, 1, 2, 3]));
    await hasCounts(jobs, { failed: 1 });
    expect([await jobs.remove('a'), await jobs.remove('a')]).toEqual([true, false]);
    await hasCounts(jobs);
  });

  it('fails only the job whose writes are refused or invalid', async () => {
    const db = newClient();
    const jobs = queue<object>(db, 'q');
    await db.set('text', 'no number');
    const results = [
      count('n'),
      count('text'),
      { writes: [null] },
      { writes: Array(127).fill(count('n').writes[0]) },
      count('n'),
      [1],
    ];
    await Promise.all(results.map((result) => jobs.add(result)));
    startWorker(jobs, ({ data }) => data, { concurrency: 8, attempts: 1 });
    await hasCounts(jobs, { failed: 3 });
    expect(await db.get('n')).toBe('2');
  });

  const removal = { type: 'remove', key: 'photos/1.jpg' };

  it.each([
    ['a function as writes', { writes: () => [removal] }, 'is not a list'],
    ['file names as writes', { writes: ['a.txt'] }, ''],
    ['an unknown operation', { writes: [removal, { type: 'delete', key: 'a' }] }, ''],
    ['invalid base64', { writes: [{ type: 'set', key: 'a', value: '@', encoding: 'base64' }] }, ''],
    ['too many writes', { writes: Array(127).fill(removal) }, 'at most 126'],
    ['text as writes', { writes: JSON.stringify([removal]) }, 'is not a list'],
    ['a set as writes', { writes: new Set([removal]) }, 'is not a list'],
    ['an operation as writes', { writes: removal }, 'looks like operations'],
    ['an operation', removal, 'looks like operations'],
    ['a list of operations', [removal], 'looks like operations'],
    ['operations under another name', { write: [removal] }, 'looks like operations'],
  ])(
    'fails a job that returns %s without a retry, and writes nothing',
    async (name, result, words) => {
      const db = newClient();
      const jobs = queue(db, name);
      await Promise.all([db.set(removal.key, 'photo'), jobs.add(1)]);
      const { seen } = startWorker(jobs, () => result);
      await hasCounts(jobs, { failed: 1 });
      expect(seen).toHaveLength(1);
      expect((await jobs.failed().next()).value?.error).toContain(words);
      expect(await db.get(removal.key)).toBe('photo');
    },
  );

  it.each([
    { ...removal, type: 'photo', writes: null },
    { reads: 3, writes: 5 },
    { writes: '5 rows' },
    { writes: true },
  ])('finishes a job that returns other data: %j', async (result) => {
    const jobs = queue(newClient(), 'q');
    await jobs.add(1);
    const { errors } = startWorker(jobs, () => result);
    await hasCounts(jobs, {});
    expect(errors).toEqual([]);
  });

  it("retries a job whose handler throws the client's error for an invalid argument", async () => {
    const db = newClient();
    const jobs = queue(db, 'q');
    await jobs.add(1);
    const { seen } = startWorker(jobs, () => db.set('a', undefined as never), { attempts: 2 });
    await hasCounts(jobs, { failed: 1 });
    expect(seen).toHaveLength(2);
  });

  it('runs interrupted jobs one at a time before they fail, so that a job that kills its worker fails no other job', async () => {
    const root = newClient();
    const [db, doomed] = [root.withPrefix('app/'), root.withPrefix('app/')];
    const jobs = queue(db, 'q');
    await Promise.all([1, 2, 3].map((data) => jobs.add(data)));
    const options = { concurrency: 8, attempts: 2 };
    const { seen } = startWorker(queue(doomed, 'q'), never, options);
    await until('all jobs to start', () => seen.length === 3);
    await doomed.close();

    const running: number[] = [];
    startWorker(jobs, async () => running.push((await jobs.counts()).running), options);
    await until('all jobs to run again', () => running.length === 3);
    expect(running).toEqual([1, 1, 1]);
  });

  it('continues when onError throws or rejects', async () => {
    const warn = vi.spyOn(console, 'warn').mockReturnValue();
    onTestFinished(() => warn.mockRestore());
    const jobs = queue(newClient(), 'q');
    const failure = new Error('not reached', { cause: { status: 503 } });
    const fail = () => Promise.reject(failure);
    const onError: WorkOptions['onError'] = (_, job) =>
      job?.attempt === 1 ? fail() : JSON.parse('');
    startWorker(jobs, fail, { attempts: 3, onError });
    await jobs.add(1);
    await hasCounts(jobs, { failed: 1 });
    await eventually(() => expect(warn).toHaveBeenCalledTimes(3));
    expect((await jobs.failed().next()).value?.error).toBe('not reached ({"status":503})');
  });

  it('lets running jobs end when it stops, and gives the others back with all their attempts', async () => {
    const jobs = queue<string>(newClient(), 'q');
    const gate = new EventEmitter();
    await Promise.all(['ends', 'hangs', 'waits'].map((data) => jobs.add(data)));
    const handle = ({ data }: Job) => (data === 'ends' ? once(gate, 'open') : never());
    const first = startWorker(jobs, handle, { concurrency: 2, drainMs: 100 });
    await until('two jobs to start', () => first.seen.length === 2);
    const stopped = first.stop();
    gate.emit('open');
    await stopped;
    expect(await jobs.counts()).toEqual({ ...empty, waiting: 2 });
    expect(first.seen[1]!.signal.aborted).toBe(true);

    const { seen } = startWorker(jobs, () => undefined);
    await hasCounts(jobs);
    expect(seen).toMatchObject([
      { data: 'hangs', attempt: 1 },
      { data: 'waits', attempt: 1 },
    ]);
  });

  it('ends without an error when its client closes', async () => {
    const db = newClient();
    const jobs = queue(db, 'q');
    const { seen, errors, working } = startWorker(jobs, never);
    await jobs.add(1);
    await until('the job to start', () => seen.length > 0);
    await db.close();
    await working;
    expect([errors, seen[0]!.signal.aborted]).toEqual([[], true]);
  });

  it('does not poll while it waits for a job', async () => {
    const db = newClient();
    const jobs = queue(db, 'q');
    await jobs.add(1, { delayMs: 3000 });
    const list = vi.spyOn(db, 'list');
    const { seen } = startWorker(jobs, never, { ttlMs: 2000 });
    await until('the job to start', () => seen.length > 0);
    // The worker lists at its start, when it gets its lock, when its watch begins, and when the job is due.
    for (const folder of ['delayed', 'running']) {
      expect(list.mock.calls.filter(([prefix]) => prefix?.includes(folder)).length).toBeLessThan(5);
    }
  });
});

it('runs the jobs that version 1 of the keys holds', async () => {
  const db = newClient();
  const stored = {
    'jobs/a': '"waited"',
    'waiting/1798345000000000/0000/a': '',
    'jobs/b/1': '"delayed"',
    'delayed/1000000000000000/0002/b/1': '',
    'jobs/c': '"interrupted"',
    'running/0123456789abcdef/0004/c': '',
    'jobs/e': '"stalled"',
    'stalled/1000000000000000/0001/e': '',
    'jobs/d': '"failed"',
    'failed/d': '[1798345000000,10,"no route"]',
    bell: '0123456789abcdef',
  };
  await Promise.all(
    Object.entries(stored).map(([key, text]) => db.set(`queues/q/v1/${key}`, text)),
  );
  const jobs = queue(db, 'q');
  const { seen } = startWorker(jobs, () => undefined);
  await hasCounts(jobs, { failed: 1 });
  const attempts = Object.fromEntries(
    seen.map(({ data, attempt }) => [String(data), attempt] as const),
  );
  expect(attempts).toEqual({ waited: 1, delayed: 3, interrupted: 5, stalled: 2 });
  const failed = {
    id: 'd',
    data: 'failed',
    error: 'no route',
    attempts: 10,
    failedAt: 1798345000000,
  };
  expect((await jobs.failed().next()).value).toEqual(failed);
});

it('data that JSON would lose is rejected', async () => {
  const db = newClient();
  const jobs = queue<object>(db, 'q');
  const lossy = { tags: new Set([1]) };
  await expect(jobs.add(lossy)).rejects.toThrow('Set');
  await expect(jobs.replace('a', lossy)).rejects.toThrow('Set');
  expect(() => jobs.operationsToAdd(lossy)).toThrow('Set');
  expect(await db.count()).toBe(0);
});
