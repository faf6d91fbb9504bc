import {
  dueForMs,
  findQueues,
  type JobChange,
  type JobState,
  type ListedJob,
  ManagedQueue,
  type QueueAddress,
  type QueueRow,
  jobStates,
  readablePrefixes,
  readRows,
} from '@quorate/job-admin';
import { jsonOf, printable } from '@quorate/transfer';
import { type Context, show, showChange } from '../context.js';
import { CommandError, exitCodes, messageOf } from '../errors.js';
import { table } from '../output.js';
import { prefixWarnings } from './full-prefixes.js';

type Address = Omit<QueueAddress, 'kind'>;

/** Characters of a job's data in a table. */
const previewLength = 60;

const words = {
  retry: { state: 'failed', done: 'retried' },
  remove: { state: 'failed', done: 'removed' },
  cancel: { state: 'waiting or delayed', done: 'cancelled' },
  run: { state: 'delayed', done: 'ended the delay of' },
};

export async function listQueues(context: Context, { prefix }: { prefix?: string }): Promise<void> {
  const { client } = context;
  const { queues, isComplete } = await findQueues(client, await readablePrefixes(client, prefix));
  const rows = await readRows(client, queues);
  if (context.json) {
    for (const row of rows) await show(context, { ...row, oldestDueMs: dueForMs(row) }, '');
  } else {
    const counts = jobStates.map((state) => state.toUpperCase());
    const header = ['QUEUE', 'PREFIX', 'KIND', ...counts, 'WORKERS', 'OLDEST DUE', 'PAUSED'];
    await context.print(`${table(header, rows.map(cellsOfQueue))}\n`);
  }
  if (rows.length === 0) {
    context.printError('quorate: No queue was found. A queue appears with its first job.\n');
  }
  const roots = queues.map(({ root }) => root);
  for (const text of await prefixWarnings(client, roots)) {
    context.printError(`quorate: warning: ${text}\n`);
  }
  if (isComplete) return;
  context.printError(
    'quorate: warning: The search has reached its limit, so there may be more queues. Narrow it with --prefix.\n',
  );
}

export async function listJobs(
  context: Context,
  address: Address,
  state: JobState,
  limit: number,
): Promise<void> {
  const queue = await existingQueue(context, address);
  const rows: string[][] = [];
  let listed = 0;
  for await (const job of jobsIn(queue, state)) {
    if (listed++ === limit) break;
    if (context.json) await show(context, { ...job, cursor: undefined }, '');
    else rows.push(cellsOfJob(job));
  }
  const time = state === 'failed' ? 'FAILED' : 'DUE';
  const header = ['ID', 'ATTEMPTS', state === 'running' ? 'WORKER' : time, 'DATA', 'ERROR'];
  if (!context.json) await context.print(`${table(header, rows)}\n`);
  if (listed > limit) {
    context.printError('quorate: There are more jobs. Raise --limit to see them.\n');
  }
}

export async function changeJob(
  context: Context,
  address: Address,
  change: JobChange,
  id: string,
): Promise<void> {
  const queue = await existingQueue(context, address);
  const { state, done } = words[change];
  if (!(await queue.change(change, { id }))) {
    const message = `No ${state} job has the id ${printable(id)}. Nothing was changed.`;
    throw new CommandError(exitCodes.notFound, message);
  }
  await showChange(context, { changed: 1 }, `${done} ${jobCount(1)}`);
}

export async function changeFailedJobs(
  context: Context,
  address: Address,
  change: 'retry' | 'remove',
  { id, all = false }: { id: string | undefined; all?: boolean },
): Promise<void> {
  if (all === (id !== undefined)) {
    throw new CommandError(exitCodes.usage, 'Give either the id of a job or --all.');
  }
  if (id !== undefined) return changeJob(context, address, change, id);
  const queue = await existingQueue(context, address);
  let changed = 0;
  const summary = () => `${words[change].done} ${jobCount(changed)}`;
  try {
    for await (changed of queue.changeFailed(change)) context.progress(summary());
  } catch (cause) {
    if (changed === 0) throw cause;
    const message = `The command has ${summary()}. Run it again for the rest. The request that failed: ${messageOf(cause)}`;
    throw new CommandError(exitCodes.unknownOutcome, message, { cause });
  }
  await showChange(context, { changed }, summary());
}

async function existingQueue({ client }: Context, address: Address): Promise<ManagedQueue> {
  const queue = new ManagedQueue(client, address);
  if (await queue.exists()) return queue;
  throw new CommandError(
    exitCodes.notFound,
    `quorate/queue has no queue ${printable(address.name)} here. \`quorate queues\` shows the --prefix of each queue. For the jobs of BullMQ, use Bull Board.`,
  );
}

async function* jobsIn(queue: ManagedQueue, state: JobState): AsyncGenerator<ListedJob> {
  for (let after: string | null = ''; after !== null;) {
    const { items, next } = await queue.page(state, after);
    yield* items.filter(({ hasEnded }) => !hasEnded);
    after = next;
  }
}

function cellsOfQueue(row: QueueRow): string[] {
  const dueMs = dueForMs(row);
  return [
    printable(row.name),
    printable(row.prefix) || '-',
    row.kind,
    ...jobStates.map((state) => String(row[state])),
    row.workers === 0 ? 'no worker' : String(row.workers ?? 'unknown'),
    dueMs === null ? '-' : duration(dueMs),
    row.isPaused ? 'yes' : 'no',
  ];
}

function cellsOfJob(job: ListedJob): string[] {
  const time = job.failedAt ?? job.dueAt;
  const data = jsonOf(job.data);
  return [
    job.id,
    String(job.attempts),
    job.state === 'running' ? (job.worker ?? 'gone') : fromNow(time),
    data.length > previewLength ? `${data.slice(0, previewLength)}...` : data,
    job.error ?? '',
  ].map(printable);
}

function fromNow(time: number | undefined): string {
  if (time === undefined) return '-';
  const ms = time - Date.now();
  return ms > 0 ? `in ${duration(ms)}` : `${duration(-ms)} ago`;
}

function duration(ms: number): string {
  const units = Object.entries({ d: 86_400_000, h: 3_600_000, min: 60_000 });
  const [unit, unitMs] = units.find(([, size]) => ms >= 2 * size) ?? ['s', 1000];
  return `${Math.floor(ms / unitMs)}${unit}`;
}

function jobCount(count: number): string {
  return count === 1 ? '1 job' : `${count} jobs`;
}
