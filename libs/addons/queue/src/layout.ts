import type { Operation } from '@quorate/client';
import { nextMicrosecond } from '@quorate/client/internals';

// Version 1 of a queue's keys, below `queues/NAME/v1/`. They are users' data, so another layout needs another version.
//
//   jobs/ID                      the job's data, as JSON
//   waiting/TIME/ATTEMPTS/ID     a ticket: the job was added at that time
//   delayed/TIME/ATTEMPTS/ID     a ticket: the job is due at that time
//   stalled/TIME/ATTEMPTS/ID     the same, for a job that may have killed its worker
//   running/WORKER/ATTEMPTS/ID   a ticket: the job belongs to this worker, which lives while it holds the lock `workers/WORKER`
//   failed/ID                    JSON: [time of the failure, attempts, error]
//   bell                         zeros after a new ticket, or the id of the worker that has claimed jobs last
//
// A job has exactly one ticket, or it has failed. A ticket's value is empty, or the job's last error if there is room. The keys of all
// tickets of a job have one size, and so have all values of the bell. So a worker needs no room, and a full store still drains.
// Workers watch only the bell, however long the queue is.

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

/** A later claim of the same job may have the same key, but not the same index. */
export interface RunningTicket extends Ticket {
  /** Of the log entry that wrote the ticket. */
  readonly index: number;
}

type Folder = Ticket['state'] | 'jobs' | 'failed' | 'workers';

export type Failure = readonly [failedAt: number, attempts: number, error: string];

/**
 * A failure writes the job's data a second time. So `add` can tell a job whose key `failed/ID` may have been deleted from a job that
 * waits, without a search for the ticket of each duplicate.
 */
export function mayHaveFailed(data: { readonly version: number }): boolean {
  return data.version > 1;
}

/** A ticket for a job that is due after this time. */
export function ticketAfter(delayMs: number, id: string, attempts = 0): Ticket {
  // `Date.now` rounds down, and a job must not start early.
  const time = delayMs > 0 ? Math.ceil(Date.now() + 1 + delayMs) * 1000 : nextMicrosecond();
  return { state: delayMs > 0 ? 'delayed' : 'waiting', place: placeAt(time), attempts, id };
}

export function placeAt(microseconds: number): string {
  return String(microseconds).padStart(placeLength, '0');
}

/** In milliseconds since 1970. A job without a delay is due also if the clock of its producer is ahead. */
export function dueTimeOf({ state, place }: Ticket): number {
  return state === 'waiting' ? 0 : Number(place) / 1000;
}

/** The first ticket of a job with a random id. The id begins with the ticket's time, so the ticket is found without a search. */
export function ticketWithNewId(delayMs: number): Ticket {
  const ticket = ticketAfter(delayMs, '');
  return {
    ...ticket,
    id: `${Number(ticket.place).toString(36)}-${crypto.randomUUID().slice(-12)}`,
  };
}

/** The tickets that `ticketWithNewId` may have made for this id. */
export function firstTicketsOf(id: string): Ticket[] {
  if (!/^[\da-z]{1,11}-[\da-f]{12}$/.test(id)) return [];
  const place = placeAt(parseInt(id, 36));
  return (['waiting', 'delayed'] as const).map((state) => ({ state, place, attempts: 0, id }));
}

export function newWorkerId(): string {
  return crypto.randomUUID().replaceAll('-', '').slice(-placeLength);
}

/** The worker that a value of the bell names; null if the value tells of new tickets. */
export function workerIn(bell: string): string | null {
  return bell === newTickets ? null : bell;
}

export class Layout {
  readonly root: string;
  readonly bell: string;

  constructor(readonly name: string) {
    this.root = `queues/${name}/v1/`;
    this.bell = `${this.root}bell`;
  }

  /** Without a name, this is the prefix of the whole folder. */
  key(folder: Folder, name = ''): string {
    return `${this.root}${folder}/${name}`;
  }

  keyOf({ state, place, attempts, id }: Ticket): string {
    return this.key(state, `${place}/${String(attempts).padStart(attemptsLength, '0')}/${id}`);
  }

  ticketIn(key: string): Ticket {
    const [state, place = '', attempts, ...id] = key.slice(this.root.length).split('/');
    return { state: state as Ticket['state'], place, attempts: Number(attempts), id: id.join('/') };
  }

  folderOf(key: string): Folder {
    return key.slice(this.root.length, key.indexOf('/', this.root.length)) as Folder;
  }

  /** The id in any key of a job. */
  idIn(key: string): string {
    const folder = this.folderOf(key);
    const isTicket = folder !== 'jobs' && folder !== 'failed';
    return isTicket ? this.ticketIn(key).id : key.slice(this.key(folder).length);
  }

  put(ticket: Ticket, lastError = ''): Operation {
    return { type: 'set', key: this.keyOf(ticket), value: lastError };
  }

  putJob(ticket: Ticket, json: string): Operation[] {
    return [{ type: 'set', key: this.key('jobs', ticket.id), value: json }, this.put(ticket)];
  }

  /** Tells all workers that there are new tickets, or that this worker has claimed jobs. */
  ring(worker = newTickets): Operation {
    return { type: 'set', key: this.bell, value: worker };
  }
}
