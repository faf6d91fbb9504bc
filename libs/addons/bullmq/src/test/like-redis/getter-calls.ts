import type { JobNode } from 'bullmq';
import { isParent, jobCall, noArguments, queueCall } from './call.js';
import { someDelay, someSchedulerId } from './values.js';
import { childrenOf, roundTtl, states } from './view.js';

// BullMQ promises no order of children, so they are compared by their ids.

function byId(items: { id?: string }[]): object {
  return Object.fromEntries(items.map((item) => [String(item.id), item]));
}

function treeOf(node: JobNode | undefined): { id?: string; children?: object } {
  if (!node) return {};
  return {
    id: `${node.job.queueName}:${node.job.id}`,
    children: byId(node.children?.map(treeOf) ?? []),
  };
}

export const getterCalls = {
  getJobs: queueCall(
    ['always', 3],
    ({ dice }) => [
      [...states, 'wait' as const].filter(() => dice.oneIn(3)),
      ...dice.range(),
      dice.oneIn(2),
    ],
    async ({ queue }, ...args) => (await queue.getJobs(...args)).map((job) => job.id),
  ),
  getCounts: queueCall(
    ['always', 1],
    ({ dice }) => [someDelay(dice)],
    ({ queue }, delay) =>
      Promise.all([
        queue.count(),
        queue.getJobCounts('wait', 'repeat'),
        queue.getDelayedCount(Date.now() + delay),
        queue.getCountsPerPriority([0, 1, 2, 3, 2 ** 21 - 1]),
      ]),
  ),
  getState: jobCall(['always', 2], noArguments, ({ job, id, driven }) =>
    Promise.all([
      job.getState(),
      job.isWaiting(),
      job.isActive(),
      job.isDelayed(),
      job.isWaitingChildren(),
      job.isCompleted(),
      job.isFailed(),
      driven.queue
        .getBackend()
        .isFinished(id, true)
        .then((answer) => [answer].flat().join('')),
    ]),
  ),
  getLimits: queueCall(
    ['limits', 3],
    ({ dice }) => [dice.below(4)],
    ({ queue }, max) =>
      Promise.all([
        queue.isPaused(),
        queue.isMaxed(),
        queue.getGlobalConcurrency(),
        queue.getGlobalRateLimit(),
        queue.getRateLimitTtl(max).then(roundTtl),
      ]),
  ),
  getJobLogs: jobCall(
    ['details', 5],
    ({ dice }) => [...dice.range(), dice.oneIn(2)],
    ({ id, driven }, ...args) => driven.queue.getJobLogs(id, ...args),
  ),
  getMetrics: queueCall(
    ['details', 3],
    ({ dice }) => [dice.pick('completed', 'failed'), ...dice.range()],
    ({ queue }, ...args) => queue.getMetrics(...args),
  ),
  getJobSchedulers: queueCall(
    ['schedulers', 2],
    ({ dice }) => [someSchedulerId(dice), ...dice.range(), dice.oneIn(2)],
    ({ queue }, id, ...range) =>
      Promise.all([
        queue.getJobScheduler(id),
        queue.getJobSchedulers(...range),
        queue.getJobSchedulersCount(),
      ]),
  ),
  getChildren: jobCall(
    ['flows', 2, isParent],
    ({ dice }) => {
      const all = { count: 1000 };
      return [dice.someOf({ processed: all, unprocessed: all, ignored: all, failed: all })];
    },
    ({ job }, pages) =>
      Promise.all([
        childrenOf(job, pages),
        job.getDependenciesCount(),
        job.getChildrenValues(),
        job.getIgnoredChildrenFailures(),
      ]),
  ),
  getDependencies: jobCall(
    ['flows', 2, isParent],
    ({ dice }) => [dice.pick('processed', 'pending')],
    async ({ id, driven }, type) => {
      const { items, jobs, total } = await driven.queue.getDependencies(id, type, 0, -1);
      return { total, items: byId(items.map((item, at) => ({ ...item, name: jobs[at]?.name }))) };
    },
  ),
  getFlow: jobCall(['flows', 1, isParent], noArguments, async ({ id, job, driven }) =>
    treeOf(await driven.flows.getFlow({ id, queueName: job.queueName, maxChildren: 1000 })),
  ),
};
