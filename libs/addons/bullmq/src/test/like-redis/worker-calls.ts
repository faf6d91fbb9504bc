import { hourMs } from '@quorate/test-kit/hours';
import { isIn, isParent, jobCall, noArguments, queueCall, type Situation } from './call.js';
import { token } from './driven-queue.js';
import { lockMs, someDelay, someText, someValue } from './values.js';
import { roundTtl } from './view.js';

const isActive = isIn('active');
// The token '0' is left out, because with it Redis moves a job but leaves the job's lock behind.
const someToken = ({ dice }: Situation) => (dice.oneIn(12) ? 'other' : token);

export const workerCalls = {
  getNextJob: queueCall(['always', 30], noArguments, ({ worker }) =>
    worker.getNextJob(token, { block: false }),
  ),
  moveToCompleted: jobCall(
    ['always', 18, isActive],
    (situation) => [someValue(situation.dice), someToken(situation), situation.dice.oneIn(2)],
    async ({ job, driven }, ...args) => driven.worker.accept(await job.moveToCompleted(...args)),
  ),
  moveToFailed: jobCall(
    ['always', 16, isActive],
    (situation) => {
      const { dice } = situation;
      const name = dice.oneIn(6) ? 'UnrecoverableError' : 'Error';
      const error = {
        name,
        message: dice.pick('no', 'ü"\n', '1', ''),
        stack: `line ${dice.below(9)}`,
      };
      return [error, someToken(situation), dice.oneIn(2)];
    },
    async ({ job, driven }, ...args) => driven.worker.accept(await job.moveToFailed(...args)),
  ),
  moveToDelayed: jobCall(
    ['delays', 4, isActive],
    (situation) => [
      situation.dice.pick(-1, 1, 1) * someDelay(situation.dice),
      someToken(situation),
    ],
    ({ job }, delay, held) => job.moveToDelayed(Date.now() + delay, held),
  ),
  moveToWait: jobCall(
    ['always', 2, isActive],
    (situation) => [someToken(situation)],
    async ({ job }, held) => roundTtl(await job.moveToWait(held)),
  ),
  moveToWaitingChildren: jobCall(
    ['flows', 12, (job) => isActive(job) && isParent(job)],
    (situation) => {
      const { dice, view } = situation;
      const child = {
        id: dice.pick('missing', ...Object.keys(view.jobs)),
        queue: `bull:${view.name}`,
      };
      return [someToken(situation), dice.someOf({ child }, 3)];
    },
    ({ job }, ...args) => job.moveToWaitingChildren(...args),
  ),
  extendLock: jobCall(
    ['always', 1, isActive],
    (situation) => [someToken(situation), lockMs],
    ({ job }, ...args) => job.extendLock(...args),
  ),
  extendJobLocks: queueCall(
    ['always', 1],
    (situation) => {
      const ids = Object.keys(situation.view.jobs);
      return [ids, ids.map(() => someToken(situation)), lockMs];
    },
    ({ worker }, ...args) => worker.extendJobLocks(...args),
  ),
  // Redis recovers several stalled jobs in a random order, so only one lock expires at a time.
  stall: jobCall(
    ['always', 5, isActive],
    noArguments,
    async ({ job, driven: { worker, store } }) => {
      await job.extendLock(token, hourMs / 4);
      // Redis marks jobs in one check and moves them in the next. A short TTL keeps its checks apart.
      const check = () => store.pass(0).then(() => worker.getBackend().moveStalledJobsToWait());
      return [...(await check()), ...(await check())];
    },
  ),
  updateProgress: jobCall(
    ['details', 2],
    ({ dice }) => [dice.pick(0, 50, 'half', '5', true, { done: [1] })],
    ({ job }, progress) => job.updateProgress(progress),
  ),
  updateData: jobCall(
    ['details', 2],
    ({ dice }) => [someValue(dice)],
    ({ job }, data) => job.updateData(data),
  ),
  log: jobCall(
    ['details', 5],
    (situation) =>
      ['a', 'b', ''].slice(situation.dice.below(3)).map((row) => someText(situation, row)),
    ({ job }, ...rows) => Promise.all(rows.map((row) => job.log(row))),
  ),
  clearLogs: jobCall(
    ['details', 2],
    ({ dice }) => [dice.pick(undefined, 0, 1, 2)],
    async ({ job, id, driven }, keep) => {
      for (const row of ['c', 'd']) await job.log(row);
      const before = await driven.queue.getJobLogs(id);
      await job.clearLogs(keep);
      return [before, await driven.queue.getJobLogs(id)];
    },
  ),
};
