import { hourMs } from '@quorate/test-kit/hours';
import { isIn, isParent, jobCall, noArguments, queueCall } from './call.js';
import { someDelay, someHours, somePriority, someSchedulerId } from './values.js';
import { deduplicationIds } from './view.js';

export const operatorCalls = {
  pause: queueCall(['limits', 1], noArguments, ({ queue }) => queue.pause()),
  resume: queueCall(['always', 3], noArguments, ({ queue }) => queue.resume()),
  setGlobalConcurrency: queueCall(
    ['limits', 2],
    ({ dice }) => [dice.below(4)],
    ({ queue }, count) => queue.setGlobalConcurrency(count),
  ),
  removeGlobalConcurrency: queueCall(['limits', 2], noArguments, ({ queue }) =>
    queue.removeGlobalConcurrency(),
  ),
  setGlobalRateLimit: queueCall(
    ['limits', 2],
    ({ dice }) => [dice.pick(1, 3), someHours(dice)],
    ({ queue }, ...args) => queue.setGlobalRateLimit(...args),
  ),
  removeGlobalRateLimit: queueCall(['limits', 2], noArguments, ({ queue }) =>
    queue.removeGlobalRateLimit(),
  ),
  rateLimit: queueCall(
    ['limits', 1],
    ({ dice }) => [someHours(dice)],
    ({ queue }, ms) => queue.rateLimit(ms),
  ),
  removeRateLimitKey: queueCall(['limits', 2], noArguments, ({ queue }) =>
    queue.removeRateLimitKey(),
  ),

  changePriority: jobCall(
    ['priorities', 5],
    ({ dice }) => [dice.someOf({ priority: somePriority(dice), lifo: true })],
    ({ job }, options) => job.changePriority(options),
  ),
  changeDelay: jobCall(
    ['delays', 3, isIn('delayed')],
    ({ dice }) => [dice.pick(0, someDelay(dice))],
    ({ job }, delay) => job.changeDelay(delay),
  ),
  promote: jobCall(['always', 3, isIn('delayed')], noArguments, ({ job }) => job.promote()),
  promoteJobs: queueCall(
    ['delays', 2],
    ({ dice }) => [dice.someOf({ count: 2 })],
    ({ queue }, options) => queue.promoteJobs(options),
  ),
  retry: jobCall(
    ['retries', 5, isIn('failed', 'completed')],
    ({ dice }, job) => [
      job?.state === 'completed' ? 'completed' : 'failed',
      dice.someOf({ resetAttemptsMade: true, resetAttemptsStarted: true }),
    ],
    ({ job }, ...args) => job.retry(...args),
  ),
  retryJobs: queueCall(
    ['retries', 2],
    ({ dice }) => [dice.someOf({ state: 'completed', count: 2, timestamp: Date.now() - 5000 })],
    ({ queue }, options) => queue.retryJobs(options),
  ),

  removeDeduplicationKey: queueCall(
    ['deduplication', 1],
    ({ dice }) => [dice.pick(...deduplicationIds)],
    ({ queue }, id) => queue.removeDeduplicationKey(id),
  ),
  removeOwnDeduplicationKey: jobCall(
    ['deduplication', 2, (job) => job.deduplicationId !== undefined],
    noArguments,
    ({ job }) => job.removeDeduplicationKey(),
  ),
  removeJobScheduler: queueCall(
    ['schedulers', 2],
    ({ dice }) => [someSchedulerId(dice)],
    ({ queue }, id) => queue.removeJobScheduler(id),
  ),
  removeChildDependency: jobCall(
    ['flows', 2, (job) => job.parent !== undefined],
    noArguments,
    ({ job }) => job.removeChildDependency(),
  ),
  removeUnprocessedChildren: jobCall(['flows', 2, isParent], noArguments, ({ job }) =>
    job.removeUnprocessedChildren(),
  ),
  remove: jobCall(
    ['removal', 6],
    ({ dice }) => [dice.someOf({ removeChildren: false })],
    ({ id, driven }, options) => driven.queue.remove(id, options),
  ),
  clean: queueCall(
    ['removal', 6],
    ({ dice }) => [
      dice.pick(0, 0, 5000, hourMs),
      dice.pick(0, 0, 1, 2, 150),
      dice.pick(
        'completed',
        'failed',
        'wait',
        'waiting',
        'active',
        'paused',
        'prioritized',
        'delayed',
      ),
    ],
    ({ queue }, ...args) => queue.clean(...args),
  ),
  drain: queueCall(
    ['removal', 1],
    ({ dice }) => [dice.oneIn(2)],
    ({ queue }, delayed) => queue.drain(delayed),
  ),
  obliterate: queueCall(
    ['removal', 1],
    ({ dice }) => [dice.someOf({ force: true, count: 2 })],
    async (driven, options) => {
      await driven.queue.obliterate(options);
      driven.rewindEvents();
      // Redis leaves this key behind.
      await driven.queue.removeRateLimitKey();
    },
  ),
};
