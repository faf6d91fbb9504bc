import type { Client } from '@quorate/client';
import type { JobsOptions, WorkerOptions } from 'bullmq';
import type { JobRecord, NewJob } from '../job-record.js';
import { Layout } from '../layout.js';
import { add } from '../rules/add.js';
import { claim, type Tickets } from '../rules/claim.js';
import { complete, fail } from '../rules/finish.js';
import { QueueDraft } from '../rules/queue-draft.js';
import { Cache } from '../steps/cache.js';
import { Draft } from '../steps/draft.js';

export const token = 'worker-1';

/** Runs the rules on one draft that is never committed. It needs no store, and its time moves only when a test sets `now`. */
export class MemoryQueue {
  now = 1_000_000;
  isShortOfRoom = false;
  readonly keys = new Layout('bull:q');
  // The cache stays empty and is never loaded, so it never uses its client.
  readonly #draft = new Draft(new Cache({} as Client), () => this.isShortOfRoom);
  readonly #tickets: Tickets = {
    due: () =>
      this.keysUnder(this.keys.tickets('delayed')).filter(
        (ticket) => this.keys.numberIn(ticket) <= this.now,
      ),
    ready: () => this.keysUnder(this.keys.key('ready')),
  };

  /** The first argument of each rule. */
  get draft(): QueueDraft {
    return new QueueDraft(this.#draft, this.keys, this.now);
  }

  add(id: string, opts: JobsOptions = {}, more: Partial<NewJob> = {}): string {
    return add(this.draft, { job: { ...this.#newJob(id, opts), ...more } });
  }

  /** Adds the job `parent` with these children. The flags are BullMQ's short names of the options for a child's failure. */
  addFlow(childIds: string[], flags: Partial<NewJob['parent']> = {}): void {
    add(this.draft, { job: this.#newJob('parent', {}), waitsForChildren: true });
    const parent = { id: 'parent', queueKey: this.keys.name, ...flags };
    for (const id of childIds) this.add(id, {}, { parent });
  }

  /** Returns the id of the claimed job, or why there is none. */
  claim(worker: Partial<WorkerOptions> = {}): string {
    const result = claim(this.draft, this.#tickets, token, worker);
    return result.type === 'job' ? result.job.id : result.type;
  }

  complete(id: string, options: { token?: string; keepsJob?: boolean } = {}): void {
    complete(this.draft, { id, token, keepsJob: true, metrics: undefined, ...options }, '"done"');
  }

  fail(id: string, failedReason = 'Broken.'): void {
    const failure = { failedReason, stacktrace: '["at mail.js"]' };
    fail(this.draft, { id, token, keepsJob: true, metrics: undefined }, failure);
  }

  job(id: string): JobRecord {
    return this.draft.existingJob(id, 'test');
  }

  /** The names of all events so far. */
  get events(): string[] {
    const events = this.#draft.events.get(this.keys.events) ?? [];
    return events.map((json) => (JSON.parse(json) as { event: string }).event);
  }

  keysUnder(prefix: string): string[] {
    return this.#draft.keysSet(prefix).sort();
  }

  #newJob(id: string, opts: JobsOptions): NewJob {
    return { id, name: 'job', data: '{}', opts, timestamp: this.now };
  }
}
