import type { Operation } from '@quorate/client';
import { nextMicrosecond } from '@quorate/client/internals';

// Version 1 of a queue's keys, below `queues/NAME/v1/`. They are users' data, so another layout needs another version.
// A ticket is a small key whose name holds a job's state. A job changes its state when a transaction replaces its ticket.
//
//   jobs/ID                      the job's data, as JSON
//   waiting/TIME/ATTEMPTS/ID     the ticket of a job that was added at that time
//   delayed/TIME/ATTEMPTS/ID     the ticket of a job that is due at that time
//   stalled/TIME/ATTEMPTS/ID     like a delayed ticket, for a job that may have killed its worker
//   running/WORKER/ATTEMPTS/ID   the ticket of a job that this worker runs. A living worker holds the lock `workers/WORKER`
//   failed/ID                    JSON: [time of the failure, attempts, error]
//   bell                         the notification key: zeros after a new ticket, or the id of the worker that claimed jobs last
//
// A job has exactly one ticket, or it has failed. A ticket's value is empty, or the job's last error if there is room. All tickets
// of a job have keys of the same size, and all values of the notification key have the same size. So workers need no free space, and
// a queue still drains in a full store or prefix. Workers watch only the notification key, however long the queue is.

const timeOrWorkerLength = 16;
const attemptsLength = 4;
const newTickets = '0'.repeat(timeOrWorkerLength);

export const maxAttempts = 10 ** attemptsLength - 1;

export interface Ticket {
  readonly state: 'waiting' | 'delayed' | 'stalled' | 'running';
  /** In a running ticket, the id of the worker. In any other ticket, a time in microseconds since 1970. */
  readonly timeOrWorker: string;
  /** How many attempts have begun. */
  readonly attempts: number;
  readonly id: string;
}

/** A worker that claims a job a second time may write the same key again. The index tells the two attempts apart. */
export interface RunningTicket extends Ticket {
  /** The index of the log entry that wrote the ticket. */
  readonly index: number;
}

type Folder = Ticket['state'] | 'jobs' | 'failed' | 'workers';

export type Failure = readonly [failedAt: number, attempts: number, error: string];

/**
 * The data of a job is written a second time when the job fails for good. If the data is still in its first version, `add` knows
 * without a search that the job has a ticket, and is not left over from a failed job whose key `failed/ID` was deleted.
 */
export function mayHaveFailed(data: { readonly version: number }): boolean {
  return data.version > 1;
}

/** Makes the ticket of a job that is due after `delayMs`. */
export function ticketAfter(delayMs: number, id: string, attempts = 0): Ticket {
  // `Date.now` rounds down, and a job must not start early.
  const time = delayMs > 0 ? Math.ceil(Date.now() + 1 + delayMs) * 1000 : nextMicrosecond();
  return {
    state: delayMs > 0 ? 'delayed' : 'waiting',
    timeOrWorker: sortableTime(time),
    attempts,
    id,
  };
}

/** Pads the time with zeros, so that tickets sort by it. */
export function sortableTime(microseconds: number): string {
  return String(microseconds).padStart(timeOrWorkerLength, '0');
}

/** When a job may start, in milliseconds since 1970. A waiting job is always due, even if the clock of its producer is ahead. */
export function dueTimeOf({ state, timeOrWorker }: Ticket): number {
  return state === 'waiting' ? 0 : Number(timeOrWorker) / 1000;
}

/** The first ticket of a job with a random id. The id begins with the ticket's time, so the ticket is found without a search. */
export function ticketWithNewId(delayMs: number): Ticket {
  const ticket = ticketAfter(delayMs, '');
  return {
    ...ticket,
    id: `${Number(ticket.timeOrWorker).toString(36)}-${crypto.randomUUID().slice(-12)}`,
  };
}

/** The tickets that `ticketWithNewId` may have made for this id. */
export function firstTicketsOf(id: string): Ticket[] {
  if (!/^[\da-z]{1,11}-[\da-f]{12}$/.test(id)) return [];
  const timeOrWorker = sortableTime(parseInt(id, 36));
  return (['waiting', 'delayed'] as const).map((state) => ({
    state,
    timeOrWorker,
    attempts: 0,
    id,
  }));
}

export function newWorkerId(): string {
  return crypto.randomUUID().replaceAll('-', '').slice(-timeOrWorkerLength);
}

/** Returns the worker that a value of the notification key names, or null if the value announces new tickets. */
export function workerIn(notification: string): string | null {
  return notification === newTickets ? null : notification;
}

export class Layout {
  readonly root: string;
  readonly notificationKey: string;

  constructor(readonly name: string) {
    this.root = `queues/${name}/v1/`;
    this.notificationKey = `${this.root}bell`;
  }

  /** Without a name, this returns the prefix of the whole folder. */
  key(folder: Folder, name = ''): string {
    return `${this.root}${folder}/${name}`;
  }

  keyOf({ state, timeOrWorker, attempts, id }: Ticket): string {
    return this.key(
      state,
      `${timeOrWorker}/${String(attempts).padStart(attemptsLength, '0')}/${id}`,
    );
  }

  ticketIn(key: string): Ticket {
    const [state, timeOrWorker = '', attempts, ...id] = key.slice(this.root.length).split('/');
    return {
      state: state as Ticket['state'],
      timeOrWorker,
      attempts: Number(attempts),
      id: id.join('/'),
    };
  }

  folderOf(key: string): Folder {
    return key.slice(this.root.length, key.indexOf('/', this.root.length)) as Folder;
  }

  /** Returns the job's id from the key of its data, ticket or failure. */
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

  /** The write that wakes all workers. It announces new tickets or, with the id of a worker, that this worker has claimed jobs. */
  notify(worker = newTickets): Operation {
    return { type: 'set', key: this.notificationKey, value: worker };
  }
}
