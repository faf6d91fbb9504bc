import { checkContent, nextMicrosecond } from '@quorate/client/internals';
import type { JobState } from 'bullmq';

// Version 1 of the keys, below `bullmq/v1/`. They are users' data, so another layout needs another version.
//
//   queues/QUEUE/                      QUEUE is BullMQ's prefix, a colon and the name
//     jobs/ID                          a job's record: see job-record.ts
//     data/ID                          a job's data, if it is too long for the record
//     ready/0/ORDER/ID                 the ticket of a waiting job
//     ready/1/PRIORITY-ORDER/ID        the ticket of a prioritized job
//     STATE/TIME-ORDER/ID              the ticket of a job in another state. A delayed job is due at that time
//     counts/STATE                     the number of tickets
//     locks/ID                         exists while an active job's worker renews its TTL
//     attached/FOLDER/logs/NUMBER      a row of the log of the job whose record names the folder
//     attached/FOLDER/LINK/CHILD       a link from that job to a child, with the child's result or error
//     attached/FOLDER/pending          the number of links for which that job waits
//     events/NAME-WEIGHT, events-weight  the events of one transaction, and the sum of all weights: see steps/streams.ts
//     schedulers/ID, schedule/TIME/ID  a job scheduler, and the time of its next job
//     deduplication/ID, metrics/…, limiter, meta, last-id
//   PREFIX%reserve                     the reserve of a limited prefix, such as a queue's folder: see steps/reserve.ts
//   trash/FOLDER                       marks the folder of a removed job for removal. The value is the job's queue
//   clients/QUEUE/KIND/NAME            a running Worker or QueueEvents, with a TTL
//   batches, batches/BATCH/…           additions that need several transactions: see tasks/batches.ts
//   receipts/NAME                      shows whether a transaction was applied: see steps/committer.ts
//   turns/KEY                          a step that keeps losing conflicts on that key is next, with a TTL: see steps/turns.ts
//   reserve                            keeps room for workers in a full store: see steps/reserve.ts
//
// A ticket is an empty key that gives a job its position in a state. A job has exactly one ticket, which its record names.
// The key of a ticket is never used again.

export const root = 'bullmq/v1/';

export const queuesRoot = `${root}queues/`;

/** The key of a reserve is its limited prefix with this suffix. The escaped name of a queue never contains the suffix. */
export const reserveSuffix = '%reserve';

export const trash = `${root}trash/`;

const turns = `${root}turns/`;

export const states = [
  'active',
  'delayed',
  'completed',
  'failed',
  'prioritized',
  'waiting',
  'waiting-children',
] as const satisfies JobState[];

/** A `hold` keeps a parent waiting while more of its children are being added. */
export type Link = 'unprocessed' | 'processed' | 'ignored' | 'failed' | 'hold';

export const maxNameBytes = 200;

/** Returns the number with leading zeros, so that keys sort in numeric order. */
export function sortable(number: number, digits = 15): string {
  return String(Math.min(Math.max(Math.ceil(number), 0), 10 ** digits - 1)).padStart(digits, '0');
}

/** Returns text for a ticket that sorts after all earlier results. With `isFirst`, it sorts before them. */
export function nextOrder(isFirst = false): string {
  const now = nextMicrosecond();
  const place = isFirst ? Number.MAX_SAFE_INTEGER - now : now;
  return (isFirst ? 'a' : 'b') + place.toString(36).padStart(11, '0');
}

/** Returns the time at which `nextOrder` made this text, in milliseconds since 1970. */
function timeOfOrder(order: string): number {
  const place = parseInt(order.slice(1), 36);
  return (order.startsWith('a') ? Number.MAX_SAFE_INTEGER - place : place) / 1000;
}

/** Returns the state that BullMQ means by a name. Returns undefined for a name such as `paused`, which is no state of a job. */
export function stateNamed(name: string): JobState | undefined {
  return name === 'wait' ? 'waiting' : states.find((state) => state === name);
}

/** @throws QuorateError `payload-too-large` */
export function escapedName(queue: string): string {
  const escaped = queue.replace(/[%/]/g, encodeURIComponent);
  checkContent('name of the queue, with its prefix,', escaped, maxNameBytes);
  return escaped;
}

/** Splits BullMQ's `PREFIX:QUEUE:ID`. A prefix and an id may contain colons, but the name of a queue may not. */
export function parseJobKey(key: string, ownPrefix: string) {
  const prefix = key.startsWith(`${ownPrefix}:`) ? ownPrefix : key.replace(/(:[^:]*){2}$/, '');
  const [queueName = '', ...id] = key.slice(prefix.length + 1).split(':');
  return { prefix, queueName, id: id.join(':') };
}

/** The folder of the queue that a key belongs to, or undefined. */
export function queueRootOf(key: string): string | undefined {
  const end = key.indexOf('/', queuesRoot.length);
  return key.startsWith(queuesRoot) && end !== -1 ? key.slice(0, end + 1) : undefined;
}

export function isJobRecord(key: string): boolean {
  return key.startsWith('/jobs/', key.indexOf('/', queuesRoot.length));
}

/** The turns of queues and of shared keys never clash, because only a queue's name contains a colon. */
export function turnKeyOf(key: string): string {
  return turns + key.slice((key.startsWith(queuesRoot) ? queuesRoot : root).length);
}

export function isTurn(key: string): boolean {
  return key.startsWith(turns);
}

/** Whether a prefix contains whole queues, but not the keys that all queues share. */
export function isPrefixOfQueues(prefix: string): boolean {
  if (queuesRoot.startsWith(prefix)) return prefix.length > root.length;
  return prefix.startsWith(queuesRoot) && (queueRootOf(prefix) ?? prefix) === prefix;
}

/** Returns the name of the event stream of the queue with this folder. */
export function streamIn(queueRoot: string): string {
  return `${queueRoot}events`;
}

type Folder =
  | 'jobs'
  | 'data'
  | 'ready'
  | 'counts'
  | 'locks'
  | 'attached'
  | 'schedulers'
  | 'schedule'
  | 'deduplication'
  | 'metrics';

/** The keys of one queue. */
export class Layout {
  readonly root: string;
  readonly clients: string;
  readonly events: string;
  readonly lastId: string;
  readonly limiter: string;
  readonly meta: string;

  /** @param name the queue's name with BullMQ's prefix, such as `bull:mail` */
  constructor(readonly name: string) {
    const escaped = escapedName(name);
    this.root = `${queuesRoot}${escaped}/`;
    this.clients = `${root}clients/${escaped}/`;
    this.events = streamIn(this.root);
    this.lastId = `${this.root}last-id`;
    this.limiter = `${this.root}limiter`;
    this.meta = `${this.root}meta`;
  }

  /** Without a name, this is the prefix of the whole folder. */
  key(folder: Folder, name = ''): string {
    return `${this.root}${folder}/${name}`;
  }

  /** The name by which BullMQ refers to a job across queues. */
  jobKey(id: string): string {
    return `${this.name}:${id}`;
  }

  tickets(state: JobState): string {
    if (state === 'waiting') return this.key('ready', '0/');
    return state === 'prioritized' ? this.key('ready', '1/') : `${this.root}${state}/`;
  }

  ticket({ state, place, id }: { state: JobState; place: string; id: string }): string {
    return `${this.tickets(state)}${place}/${id}`;
  }

  /** Returns the job's id in a ticket, or the scheduler's id in a key of the schedule. */
  idIn(ticket: string): string {
    return ticket.slice(ticket.indexOf('/', this.#startOfPlace(ticket)) + 1);
  }

  /** Returns the time or the priority by which a ticket is sorted, or 0 for a waiting job. */
  numberIn(ticket: string): number {
    return parseInt(ticket.slice(this.#startOfPlace(ticket)), 10) || 0;
  }

  /** When a ticket was written, in milliseconds since 1970. */
  writtenAt(ticket: string): number {
    const [place = ''] = ticket.slice(this.#startOfPlace(ticket)).split('/');
    return timeOfOrder(place.slice(place.indexOf('-') + 1));
  }

  links(folder: string, link: Link): string {
    return this.key('attached', `${folder}/${link}/`);
  }

  pending(folder: string): string {
    return this.key('attached', `${folder}/pending`);
  }

  logRow(folder: string, row?: number): string {
    return this.key('attached', `${folder}/logs/${row === undefined ? '' : sortable(row, 10)}`);
  }

  #startOfPlace(ticket: string): number {
    const start = ticket.indexOf('/', this.root.length) + 1;
    return ticket.startsWith('ready/', this.root.length) ? start + 2 : start;
  }
}
