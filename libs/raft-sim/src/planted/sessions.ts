import { type Applied, decodeSessionEntry } from '@quorate/raft/internals';
import { type Planted, withApply, withDriver, withNode } from './planted.js';
import { unknownOutcomes } from './conditions.js';

/** Faults in sessions, which apply each command exactly once (thesis §6.3). */
export const sessionFaults: readonly Planted[] = [
  {
    name: 'applies-repeats',
    what: 'applies a command twice if it was sent twice',
    product: withApply((apply) => (entry) => {
      const command = entry.type === 'session' ? decodeSessionEntry(entry.data) : null;
      if (command?.type !== 'command' && command?.type !== 'keyed') return apply(entry);
      return apply({ ...entry, type: 'command', data: command.data });
    }),
    breaks: ['appliedInOrder', 'appliedOnce'],
  },
  {
    name: 'forgets-sessions',
    what: 'snapshots contain no sessions',
    product: withNode(({ replica }) => {
      replica.sessions.image = () => ({ clusterTime: 0, sessions: [], keys: [] });
    }),
    breaks: ['appliedInOrder', 'acknowledged', 'linearizable'],
  },
  {
    name: 'expires-sessions-by-its-own-count',
    what: 'sessions expire by a value that is not in the log',
    // The number of entries since the start of a node differs between nodes.
    product: withApply((apply, { replica: { sessions } }) => {
      let seenHere = 0;
      return (entry) => {
        if (++seenHere % 50 === 0) sessions.replaceBy({ ...sessions.image(), sessions: [] });
        return apply(entry);
      };
    }),
    breaks: ['appliedInOrder', 'notApplied', 'acknowledged'],
  },
  {
    name: 'answers-with-the-latest-result',
    what: 'answers a repeated command with the result of another command',
    product: withApply((apply) => {
      let latest: Applied<unknown> | null = null;
      return (entry) => {
        const applied = apply(entry);
        if (typeof applied === 'string') return applied;
        if (applied.index < entry.index && latest !== null) return latest;
        if (applied.result !== undefined) latest = applied;
        return applied;
      };
    }),
    breaks: ['acknowledged'],
  },
  {
    name: 'forgets-its-doubts',
    what: 'reports a command as not applied if its last attempt was refused, although an earlier one may have succeeded',
    product: withDriver(({ calls: { proposals } }) => {
      const sendAgain = proposals.sendAgain.bind(proposals);
      proposals.sendAgain = (proposal) => sendAgain(proposal, 'not-applied');
    }),
    breaks: ['notApplied'],
    weather: unknownOutcomes,
  },
];
