import { ErrorCode, type JobsOptions } from 'bullmq';
import { beforeEach, describe, expect, it } from 'vitest';
import { MemoryQueue, token } from '../test/memory-queue.js';
import { retry } from './change.js';
import { recoverIfStalled, retryLater } from './give-back.js';
import { addLogRow } from './logs.js';
import { changeMeta, setPaused } from './meta.js';
import { countFinished, keysOf } from './metrics.js';
import { remove } from './remove.js';
import { advanceScheduler, jobOfUnchanged, upsertScheduler } from './schedulers.js';

let queue: MemoryQueue;
beforeEach(() => {
  queue = new MemoryQueue();
});

function refusal(code: ErrorCode): Error {
  return expect.objectContaining({ code }) as Error;
}

describe('adding a job', () => {
  it('keeps the first job if its id is added again', () => {
    queue.add('a', {}, { data: '1' });
    queue.add('a', {}, { data: '2' });
    expect(queue.job('a').data).toBe('1');
    expect(queue.draft.count('waiting')).toBe(1);
    expect(queue.events).toEqual(['added', 'waiting', 'duplicated']);
  });

  it('refuses a job whose parent is missing', () => {
    const parent = { id: 'gone', queueKey: 'bull:q' };
    expect(() => queue.add('a', {}, { parent })).toThrow(refusal(ErrorCode.ParentJobNotExist));
  });

  it('deduplicates jobs until the first has finished', () => {
    const opts = { deduplication: { id: 'mail' } };
    expect([queue.add('a', opts), queue.add('b', opts)]).toEqual(['a', 'a']);
    queue.complete(queue.claim());
    expect(queue.add('c', opts)).toBe('c');
  });

  it('deduplicates jobs until the TTL ends', () => {
    const opts = { deduplication: { id: 'mail', ttl: 100 } };
    queue.add('a', opts);
    queue.now += 99;
    expect(queue.add('b', opts)).toBe('a');
    queue.now += 1;
    expect(queue.add('c', opts)).toBe('c');
  });
});

describe('a claim', () => {
  it('takes lifo jobs, then plain jobs in their order, then jobs by priority', () => {
    const jobs: Record<string, JobsOptions> = {
      low: { priority: 10 },
      high: { priority: 2 },
      first: {},
      second: {},
      lifo: { lifo: true },
    };
    for (const [id, opts] of Object.entries(jobs)) queue.add(id, opts);
    const claimed = Array.from({ length: 6 }, () => queue.claim());
    expect(claimed).toEqual(['lifo', 'first', 'second', 'high', 'low', 'empty']);
  });

  it('takes a delayed job only when it is due', () => {
    queue.add('a', { delay: 100 });
    queue.now += 99;
    expect(queue.claim()).toBe('empty');
    queue.now += 1;
    expect(queue.claim()).toBe('a');
  });

  it('takes no job while the queue is paused', () => {
    queue.add('a');
    setPaused(queue.draft, true);
    expect(queue.claim()).toBe('blocked');
    setPaused(queue.draft, false);
    expect(queue.claim()).toBe('a');
  });

  it('keeps to the global concurrency', () => {
    changeMeta(queue.draft, { concurrency: 1 });
    for (const id of ['a', 'b']) queue.add(id);
    expect([queue.claim(), queue.claim()]).toEqual(['a', 'blocked']);
    queue.complete('a');
    expect(queue.claim()).toBe('b');
  });

  it('keeps to the rate limit until its period ends', () => {
    const claim = () => queue.claim({ limiter: { max: 2, duration: 100 } });
    for (const id of ['a', 'b', 'c']) queue.add(id);
    expect([claim(), claim(), claim()]).toEqual(['a', 'b', 'limited']);
    queue.now += 100;
    expect(claim()).toBe('c');
  });
});

describe('an active job', () => {
  beforeEach(() => {
    queue.add('a', {}, { data: JSON.stringify('x'.repeat(2000)) });
    queue.claim();
  });

  it('is completed only with the token of its worker, and only once', () => {
    expect(() => queue.complete('a', { token: 'other' })).toThrow(
      refusal(ErrorCode.JobLockMismatch),
    );
    queue.complete('a');
    expect(queue.job('a')).toMatchObject({ state: 'completed', returnvalue: '"done"' });
    expect(() => queue.complete('a')).toThrow(refusal(ErrorCode.JobLockNotExist));
  });

  it('leaves no key if it is removed on completion', () => {
    queue.complete('a', { keepsJob: false });
    expect(queue.keysUnder(queue.keys.root)).toEqual([]);
    expect(queue.draft.count('active')).toBe(0);
  });

  it('fails without growing its record when room is short', () => {
    const size = () => queue.draft.draft.get(queue.keys.key('jobs', 'a'))!.length;
    const before = size();
    queue.isShortOfRoom = true;
    queue.fail('a', 'x'.repeat(1000));
    expect(queue.job('a').failedReason).toMatch(/^x+…$/);
    expect(size()).toBeLessThanOrEqual(before);
  });

  it('uses an attempt for a retry, and runs again after the backoff', () => {
    retryLater(queue.draft, { id: 'a', token }, { from: queue.now, delay: 100 }, {});
    expect(queue.job('a')).toMatchObject({ state: 'delayed', attemptsMade: 1 });
    queue.now += 100;
    expect(queue.claim()).toBe('a');
  });

  it('stalls only without its lock, and is marked to fail after too many stalls', () => {
    const check = () => recoverIfStalled(queue.draft, queue.job('a'), 1);
    const stall = () => {
      queue.draft.draft.remove(queue.keys.key('locks', 'a'));
      return check();
    };
    expect([check(), stall()]).toEqual([false, true]);
    expect(queue.job('a').deferredFailure).toBeUndefined();
    queue.claim();
    stall();
    expect(queue.job('a').deferredFailure).toBe('job stalled more than allowable limit');
  });

  it('keeps only the newest rows of its log', () => {
    for (const row of ['one', 'two', 'three']) addLogRow(queue.draft, 'a', row, 2);
    const rows = queue.keysUnder(queue.keys.key('attached'));
    expect(rows.map((key) => queue.draft.draft.getJson(key))).toEqual(['two', 'three']);
  });
});

describe('a parent job', () => {
  it('waits until its last child has completed', () => {
    queue.addFlow(['a', 'b']);
    queue.complete(queue.claim());
    expect(queue.job('parent').state).toBe('waiting-children');
    queue.complete(queue.claim());
    expect(queue.claim()).toBe('parent');
  });

  it('waits for a failed child until a retry completes that child', () => {
    queue.addFlow(['a']);
    queue.fail(queue.claim());
    expect(queue.claim()).toBe('empty');
    retry(queue.draft, 'a', 'failed');
    queue.complete(queue.claim());
    expect(queue.claim()).toBe('parent');
  });

  it('is marked to fail when a child with failParentOnFailure fails', () => {
    queue.addFlow(['a', 'b'], { fpof: true });
    queue.fail(queue.claim());
    expect(queue.job('parent')).toMatchObject({
      state: 'waiting',
      deferredFailure: 'child bull:q:a failed',
    });
  });

  it('stops waiting for a child that is removed', () => {
    queue.addFlow(['a']);
    remove(queue.draft, queue.job('a'));
    expect(queue.claim()).toBe('parent');
  });
});

describe('a job scheduler', () => {
  const scheduler = {
    id: 's',
    next: 0,
    data: '{}',
    opts: {},
    repeat: { name: 'job', every: 1000 },
  };

  it('keeps one job, and its time, when it is upserted again', () => {
    const [id] = upsertScheduler(queue.draft, scheduler, {});
    queue.now += 300;
    expect(upsertScheduler(queue.draft, scheduler, {})).toEqual([id, 0]);
    expect(queue.draft.count('waiting')).toBe(1);
  });

  it('adds the next job once, and skips the times that have passed', () => {
    const [id] = upsertScheduler(queue.draft, scheduler, {});
    const advance = () => advanceScheduler(queue.draft, scheduler, id, {});
    queue.now += 2500;
    expect([advance(), advance()]).toEqual([`repeat:s:${queue.now + 500}`, null]);
  });

  it('counts as unchanged only with the same data and interval', () => {
    const job = upsertScheduler(queue.draft, scheduler, {});
    const repeat = { name: 'job', every: 2000 };
    expect(jobOfUnchanged(queue.draft, scheduler)).toEqual(job);
    expect(jobOfUnchanged(queue.draft, { ...scheduler, data: '1' })).toBeNull();
    expect(jobOfUnchanged(queue.draft, { ...scheduler, repeat })).toBeNull();
  });
});

it('the metrics have one point for each past minute, the latest first', () => {
  for (const minutesLater of [0, 0, 2]) {
    queue.now += minutesLater * 60_000;
    countFinished(queue.draft, 'completed', 10);
  }
  expect(queue.draft.draft.getJson(keysOf(queue, 'completed').points)).toEqual([0, 2]);
});
