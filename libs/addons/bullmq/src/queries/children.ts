import type { DependenciesOpts, IQueueBackend } from 'bullmq';
import type { Child } from '../job-record.js';
import { Layout, type Link } from '../layout.js';
import type { QueueAccess } from '../queue-access.js';
import { withData } from './jobs.js';
import { keysInRange, type Range } from './ranges.js';

const defaultPageLength = 20;

/** For each kind of link: the name of its cursor in BullMQ's result, and the function that formats the children. */
const forms = {
  processed: { cursor: 'nextProcessedCursor', of: resultsOf },
  unprocessed: { cursor: 'nextUnprocessedCursor', of: (all: Child[]) => all.map(keyOf) },
  ignored: { cursor: 'nextIgnoredCursor', of: outcomesOf },
  failed: { cursor: 'nextFailedCursor', of: (all: Child[]) => all.map(keyOf) },
};

export async function childrenOf(access: QueueAccess, id: string, link: Link, range?: Range) {
  const prefix = await folderOf(access, id, link);
  if (prefix === null) return [];
  if (range === undefined) return (await access.entries(prefix)).map((one) => one.json() as Child);
  const keys = await keysInRange(access, prefix, range);
  const children = await Promise.all(keys.map((key) => access.read<Child>(key)));
  return children.filter((child) => child !== undefined);
}

export async function countChildren(access: QueueAccess, id: string, link: Link): Promise<number> {
  const prefix = await folderOf(access, id, link);
  return prefix === null ? 0 : access.count(prefix);
}

/** Returns a page of each kind of link that the options name, or all links without options. The cursor after the last page is 0. */
export async function dependenciesOf(access: QueueAccess, id: string, options: DependenciesOpts) {
  const isPaged = Object.values(options).some(Boolean);
  const fields = (Object.keys(forms) as (keyof typeof forms)[]).map(async (link) => {
    const form = forms[link];
    if (!isPaged) return { [link]: form.of(await childrenOf(access, id, link)) };
    if (!options[link]) return {};
    const { cursor: start = 0, count = defaultPageLength } = options[link];
    const children = await childrenOf(access, id, link, { start, end: start + count });
    const next = children.length > count ? start + count : 0;
    return { [link]: form.of(children.slice(0, count)), [form.cursor]: next };
  });
  return Object.assign({}, ...(await Promise.all(fields))) as object;
}

export async function pageOfChildren(
  access: QueueAccess,
  id: string,
  link: Link,
  range: Range,
): ReturnType<IQueueBackend['paginate']> {
  const children = await childrenOf(access, id, link, range);
  const jobs = children.map(async (child) => {
    const keys = new Layout(child.queue);
    return withData(access, await access.job(child.id, keys), keys);
  });
  return {
    cursor: '0',
    jobs: (await Promise.all(jobs)).filter((job) => job !== undefined),
    items: children.map((child) => ({
      id: keyOf(child),
      ...(link === 'processed' && { v: resultOf(child) }),
    })),
    total: await countChildren(access, id, link),
  };
}

export function outcomesOf(children: Child[]): Record<string, string> {
  return Object.fromEntries(children.map((child) => [keyOf(child), child.outcome ?? '']));
}

function resultsOf(children: Child[]): Record<string, unknown> {
  return Object.fromEntries(children.map((child) => [keyOf(child), resultOf(child)]));
}

function resultOf({ outcome = 'null' }: Child): unknown {
  return JSON.parse(outcome);
}

function keyOf({ queue, id }: Child): string {
  return `${queue}:${id}`;
}

async function folderOf(access: QueueAccess, id: string, link: Link): Promise<string | null> {
  const job = await access.job(id);
  return job?.hasChildren ? access.keys.links(job.folder ?? '', link) : null;
}
