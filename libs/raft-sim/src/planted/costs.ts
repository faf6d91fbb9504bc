import { distantConfig } from '../distant/distant-config.js';
import { beforeStep, type Planted, withDriver, withStep } from './planted.js';

const weather = distantConfig({ delayMs: [120, 120], bytesPerMs: 20 });

/** Bugs that are safe, but waste time or bytes between distant nodes. */
export const costFaults: readonly Planted[] = [
  {
    name: 'splits-votes-again',
    what: 'never yields to a rival, and retries a split vote within one heartbeat interval',
    product: withStep((step, raft) => {
      const schedule = raft.scheduleEarlyElection.bind(raft);
      raft.scheduleEarlyElection = () => schedule();
      return (input) => {
        raft.yieldedTerm = raft.term;
        return step(input);
      };
    }),
    breaks: ['fewTerms'],
    weather,
  },
  {
    name: 'repeats-entries-in-probes',
    what: 'sends the entries of a probe again after each heartbeat response',
    product: beforeStep(({ leadership }) => {
      for (const progress of leadership?.progress.values() ?? []) {
        progress.heartbeatAnswered = () =>
          Object.assign(progress, { probing: false, cannotStore: false });
      }
    }),
    breaks: ['fewBytes'],
    weather,
  },
  {
    name: 'appends-each-retry',
    what: 'appends a slow write again for each retry',
    product: withDriver(({ calls }) => (calls.appended.find = () => undefined)),
    breaks: ['oneEntry'],
    weather,
  },
  {
    name: 'promotes-only-without-lag',
    what: 'promotes a learner only when it has all that was committed at the latest heartbeat',
    product: beforeStep(({ leadership }) => {
      for (const progress of leadership?.progress.values() ?? []) {
        Object.defineProperty(progress, 'caughtUpAt', {
          get: () => -Infinity,
          set: () => {
            // The lag stays unknown.
          },
        });
      }
    }),
    breaks: ['promotion'],
    weather,
  },
];
