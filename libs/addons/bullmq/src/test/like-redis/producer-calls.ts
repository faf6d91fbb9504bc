import { isIn, jobCall, queueCall, type Situation } from './call.js';
import type { DrivenQueue } from './driven-queue.js';
import {
  someBasicOptions,
  someDeduplication,
  someFailureOption,
  someFlow,
  someJob,
  someRepetition,
  someSchedulerId,
  someValue,
} from './values.js';

function add({ queue }: DrivenQueue, { name, data, opts }: ReturnType<typeof someJob>) {
  return queue.add(name, data, opts);
}

function rootOptions({ dice, uses }: Situation) {
  return uses('deduplication') && dice.oneIn(4) ? someDeduplication(dice) : {};
}

function someJobs(situation: Situation, length: number) {
  return Array.from({ length }, () => someJob(situation, rootOptions(situation)));
}

function smallFlow(situation: Situation) {
  return someFlow(
    situation,
    situation.dice.pick([], [1], [2], [3], [1, 1], [2, 1], [1, 2]),
    rootOptions(situation),
  );
}

export const producerCalls = {
  add: queueCall(['always', 10], (situation) => [someJob(situation)], add),
  addDeduplicated: queueCall(
    ['deduplication', 20],
    (situation) => [someJob(situation, someDeduplication(situation.dice))],
    add,
  ),
  addBulk: queueCall(
    ['always', 2],
    (situation) => [someJobs(situation, situation.dice.below(4))],
    ({ queue }, jobs) => queue.addBulk(jobs),
  ),
  addLargeBulk: queueCall(
    ['always', 0],
    (situation) => [someJobs(situation, 200)],
    ({ queue }, jobs) => queue.addBulk(jobs),
  ),
  addFlow: queueCall(
    ['flows', 6],
    (situation) => [smallFlow(situation)],
    ({ flows }, flow) => flows.add(flow),
  ),
  addFlows: queueCall(
    ['flows', 1],
    (situation) => [smallFlow(situation), smallFlow(situation)],
    ({ flows }, ...both) => flows.addBulk([...both]),
  ),
  addLargeFlow: queueCall(
    ['always', 0],
    (situation) => [someFlow(situation, situation.dice.pick([200], [14, 14]))],
    ({ flows }, flow) => flows.add(flow),
  ),
  addChild: jobCall(
    ['flows', 5, isIn('active', 'waiting-children')],
    (situation, parent) => {
      const { dice, view } = situation;
      return [
        someJob(situation, {
          ...someFailureOption(dice),
          parent: { id: parent?.id ?? 'missing', queue: `bull:${view.name}` },
        }),
      ];
    },
    ({ driven }, child) => add(driven, child),
  ),
  upsertJobScheduler: queueCall(
    ['schedulers', 8],
    ({ dice, uses }) => [
      someSchedulerId(dice),
      someRepetition(dice),
      dice.someOf({
        name: 'repeated',
        data: someValue(dice),
        opts: someBasicOptions({ dice, uses }),
      }),
    ],
    ({ queue }, ...args) => queue.upsertJobScheduler(...args),
  ),
  publishEvent: queueCall(
    ['details', 1],
    ({ dice }) => [{ eventName: 'own', value: dice.pick(1, 'ü', '') }],
    ({ publisher }, event) => publisher.publishEvent(event, 10_000),
  ),
};
