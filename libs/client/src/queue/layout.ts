import type { Operation } from '../keys/transaction.js';

// Version 1 of a queue's keys, below `queues/NAME/v1/`. They are users' data, so another layout needs another version.
//
//   jobs/ID                      the job's data, as JSON
//   waiting/TIME/ATTEMPTS/ID     a ticket: the job was added at that time
//   delayed/TIME/ATTEMPTS/ID     a ticket: the job is due at that time
//   stalled/TIME/ATTEMPTS/ID     the same, for a job that may have killed its worker
//   running/WORKER/ATTEMPTS/ID   a ticket: the job belongs to the holder of the lock `workers/WORKER`
//   failed/ID                    JSON: [time of the failure, attempts, error]
//   bell                         zeros after a new ticket, or the id of the worker that has claimed jobs last
//
// A job has exactly one ticket, or it has failed. All tickets of a job have one size, and so have all values of the bell. So a
// worker never makes the store larger, and a full store still drains. Workers watch only the bell, however long the queue is.

const placeLength = 16;
const attemptsLength = 4;
const newTickets = '0'.repeat(placeLength);

export const maxAttempts = 10 ** attemptsLength - 1;

export interface Ticket {
  readonly state: 'waiting' | 'delayed' | 'stalled' | 'running';
  /** The id of a worker, or a time in microseconds since 1970. */
  readonly place: string;
  /** How many attempts have begun. */
  readonly attempts: number;
  readonly id: string;
}

export type Failure = readonly [failedAt: number, attempts: number, error: string];

let lastNow = 0;

/** The present time, but always later than the last result. So the jobs of one process keep their order. */
function nextMicrosecond(): number {
  return (lastNow = Math.max(Date.now() * 1000, lastNow + 1));
}

/** A ticket for a job that is due after this time. */
export function ticketAfter(delayMs: number, id: string, attempts = 0): Ticket {
  // `Date.now` rounds down, and a job must not start early.
  const time = delayMs > 0 ? Math.ceil(Date.now() + 1 + delayMs) * 1000 : nextMicrosecond();
  const place = String(time).padStart(placeLength, '0');
  return { state: delayMs > 0 ? 'delayed' : 'waiting', place, attempts, id };
}

/** In milliseconds since 1970. A job without a delay is due also if the clock of its producer is ahead. */
export function dueTimeOf({ state, place }: Ticket): number {
  return state === 'waiting' ? 0 : Number(place) / 1000;
}

/** Begins with the time, because a node is faster with keys that are neighbours. */
export function newJobId(): string {
  return `${nextMicrosecond().toString(36)}-${crypto.randomUUID().slice(-12)}`;
}

export function newWorkerId(): string {
  return crypto.randomUUID().replaceAll('-', '').slice(-placeLength);
}

/** The worker that a value of the bell names; null if the value tells of new tickets. */
export function workerIn(bell: string): string | null {
  return bell === newTickets ? null : bell;
}

export class Layout {
  readonly #root: string;
  readonly bell: string;

  constructor(name: string) {
    this.#root = `queues/${name}/v1/`;
    this.bell = `${this.#root}bell`;
  }

  /** Without a name, this is the prefix of the whole folder. */
  key(folder: Ticket['state'] | 'jobs' | 'failed' | 'workers', name = ''): string {
    return `${this.#root}${folder}/${name}`;
  }

  keyOf({ state, place, attempts, id }: Ticket): string {
    return this.key(state, `${place}/${String(attempts).padStart(attemptsLength, '0')}/${id}`);
  }

  ticketIn(key: string): Ticket {
    const [state, place = '', attempts, ...id] = key.slice(this.#root.length).split('/');
    return { state: state as Ticket['state'], place, attempts: Number(attempts), id: id.join('/') };
  }

  put(ticket: Ticket): Operation {
    return { type: 'set', key: this.keyOf(ticket), value: '' };
  }

  /** Tells all workers that there are new tickets, or that this worker has claimed jobs. */
  ring(worker = newTickets): Operation {
    return { type: 'set', key: this.bell, value: worker };
  }
}
