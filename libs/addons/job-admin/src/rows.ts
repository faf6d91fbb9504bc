import { Layout as BullmqLayout } from '@quorate/bullmq/internals';
import { type Client, type ListOptions, QuorateError } from '@quorate/client';
import { LockList, withoutOrder } from '@quorate/client/internals';
import { type JobState } from '@quorate/queue';
import { Layout, pendingFolders, StoredJobs } from '@quorate/queue/internals';
import type { QueueAddress } from './keys.js';
import type { Reading } from './search.js';
import { unlessDamaged } from './unless-damaged.js';

/** The search for the oldest job examines only this many priorities, because each costs a request. */
const maxPriorities = 10;
const maxWorkers = 1000;

interface Figures extends Readonly<Record<JobState, number>> {
  /** The number of running workers; null if the client cannot read it. */
  readonly workers: number | null;
  /** The earliest time at which a waiting or delayed job was or will be due, in milliseconds since 1970; null without such a job. */
  readonly firstDueAt: number | null;
  /** Only a queue of BullMQ can be paused. Its workers then take no jobs. */
  readonly isPaused?: true;
}

export interface QueueRow extends QueueAddress, Figures {}

/** Reads one queue after the other, each with about ten requests, however many jobs it has. */
export async function readRows(
  db: Client,
  queues: readonly QueueAddress[],
  reading: Reading = {},
): Promise<QueueRow[]> {
  const rows: QueueRow[] = [];
  for (const { kind, prefix, name } of queues) {
    const read = kind === 'bullmq' ? readBullmqFigures : readFigures;
    rows.push({
      kind,
      prefix,
      name,
      ...(await read(prefix ? db.withPrefix(prefix) : db, name, reading)),
    });
  }
  return rows;
}

/** How long the oldest due job has waited; null if no job is due. */
export function dueForMs({ firstDueAt }: QueueRow, now = Date.now()): number | null {
  return firstDueAt === null || firstDueAt > now ? null : now - firstDueAt;
}

async function readFigures(db: Client, name: string, reading: Reading): Promise<Figures> {
  const layout = new Layout(name);
  const query = { prefix: db.prefix + layout.key('workers'), limit: maxWorkers, ...reading };
  const [counts, locks] = await Promise.all([
    new StoredJobs(db, layout).counts(reading),
    db.request({ path: '/locks', query }, LockList).catch(nullIfRefused),
  ]);
  const folders = counts.waiting + counts.delayed > 0 ? pendingFolders : [];
  const firsts = await Promise.all(folders.map((folder) => first(db, layout.key(folder), reading)));
  const times = firsts.flat().map((key) => Number(layout.ticketIn(key).timeOrWorker) / 1000);
  return { ...counts, workers: locks?.items.length ?? null, firstDueAt: earliest(times) };
}

async function readBullmqFigures(db: Client, name: string, reading: Reading): Promise<Figures> {
  const layout = new BullmqLayout(name);
  const count = (prefix: string) => db.count(prefix, withoutOrder(reading));
  const [waiting, delayed, parents, running, failed, workers, meta] = await Promise.all([
    count(layout.key('ready')),
    count(layout.tickets('delayed')),
    count(layout.tickets('waiting-children')),
    count(layout.tickets('active')),
    count(layout.tickets('failed')),
    count(`${layout.clients}worker/`).catch(nullIfRefused),
    db.getEntry(layout.meta, reading),
  ]);
  const ready = waiting > 0 ? await oldestReadyTickets(db, layout, reading) : [];
  const next = delayed > 0 ? await first(db, layout.tickets('delayed'), reading) : [];
  const firstDueAt = earliest([
    ...ready.map((ticket) => layout.writtenAt(ticket)),
    ...next.map((ticket) => layout.numberIn(ticket)),
  ]);
  const figures = { waiting, delayed: delayed + parents, running, failed, workers, firstDueAt };
  const isPaused = unlessDamaged(() => meta !== null && 'paused' in (meta.json() as object));
  return isPaused ? { ...figures, isPaused } : figures;
}

/** The tickets that may be the oldest: that of the jobs added with `lifo`, that of the other waiting jobs, and one for each priority. */
async function oldestReadyTickets(db: Client, layout: BullmqLayout, reading: Reading) {
  const [waiting, prioritized] = [layout.tickets('waiting'), layout.tickets('prioritized')];
  const tickets = [
    ...(await first(db, `${waiting}a`, { ...reading, reverse: true })),
    ...(await first(db, `${waiting}b`, reading)),
  ];
  let after: string | undefined;
  for (let left = maxPriorities; left > 0; left--) {
    const [ticket] = await first(db, prioritized, { ...reading, after });
    if (ticket === undefined) break;
    tickets.push(ticket);
    // A dot sorts right after a hyphen, so this skips the rest of a priority.
    after = `${ticket.slice(0, ticket.indexOf('-', prioritized.length))}.`;
  }
  return tickets;
}

/** Returns a list with the first key under the prefix, or an empty list. */
async function first(db: Client, prefix: string, options: ListOptions): Promise<string[]> {
  const { value } = await db
    .list(prefix, withoutOrder({ ...options, limit: 1, keysOnly: true }))
    .next();
  return value ? [value.key] : [];
}

/** A key that was written by hand may have no time. */
function earliest(times: readonly number[]): number | null {
  const valid = times.filter(Number.isFinite);
  return valid.length > 0 ? Math.floor(Math.min(...valid)) : null;
}

/** A token may cover only the jobs of a queue. */
function nullIfRefused(error: unknown): null {
  if (error instanceof QuorateError && error.status === 403) return null;
  throw error;
}
