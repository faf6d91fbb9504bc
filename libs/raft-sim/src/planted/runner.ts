import type { Entry, Message, NodeId } from '@quorate/raft';
import type { Applied, DriverParts } from '@quorate/raft/internals';
import type { Observation } from '../world/ledger.js';
import { withDriver, withParts } from './broken-driver.js';
import type { Planted } from './planted.js';

type Replica = DriverParts<Observation>['replica'];

function withApply(replica: Replica, apply: Replica['apply']): { replica: Replica } {
  const { sessions, deadlines } = replica;
  return { replica: { apply, sessions, deadlines, restored: replica.restored.bind(replica) } };
}

/** Faults in the driver, which carries out the effects of the core. */
export const runnerFaults: readonly Planted[] = [
  {
    name: 'sends-what-waits-for-the-disk',
    what: 'sends messages without waiting for the disk write that they depend on',
    product: withDriver(({ outbox }, { peers }) => {
      outbox.hold = ({ to, message }) => peers.send(to, message);
    }),
    breaks: ['durableFirst'],
  },
  {
    name: 'releases-after-a-failed-write',
    what: 'sends messages after the write that they depend on, even if it failed',
    product: withDriver((driver) => {
      const persistFailed = driver.persistFailed.bind(driver);
      driver.persistFailed = (write, error) => {
        driver.outbox.release(write);
        persistFailed(write, error);
      };
    }),
    breaks: ['durableFirst'],
  },
  {
    name: 'skips-an-entry',
    what: 'sometimes skips a command',
    product: withParts(({ replica }) => {
      let last: Applied<Observation> | null = null;
      const apply = (entry: Entry) => {
        if (last === null || entry.index % 50 < 49) last = replica.apply(entry);
        return last;
      };
      return withApply(replica, apply);
    }),
    breaks: ['appliedInOrder', 'acknowledged', 'linearizable', 'liveness'],
  },
  {
    name: 'applies-twice',
    what: 'sometimes applies a command twice',
    product: withParts(({ replica }) => {
      const apply = (entry: Entry) => {
        if (entry.index % 50 === 49) replica.apply(entry);
        return replica.apply(entry);
      };
      return withApply(replica, apply);
    }),
    breaks: ['appliedInOrder'],
  },
  {
    name: 'reads-before-it-has-applied',
    what: 'does not wait until the state has reached the read index',
    product: withDriver(({ calls: { reads } }) => {
      const serveFrom = reads.serveFrom.bind(reads);
      reads.serveFrom = (_index, served) => serveFrom(0, served);
    }),
    breaks: ['linearizable'],
  },
  {
    name: 'takes-any-entry-for-its-own',
    what: 'treats any entry at the index of a command as that command',
    product: withDriver(({ calls: { placed } }) => {
      const settle = placed.settle.bind(placed);
      placed.settle = (write, _term, applied) => settle(write, applied.term, applied);
    }),
    breaks: ['acknowledged'],
  },
  {
    name: 'sends-proposals-twice',
    what: 'sends every forwarded command twice',
    product: withParts(({ peers }) => {
      const send = (to: NodeId, message: Message) => {
        peers.send(to, message);
        if (message.type === 'propose-request') peers.send(to, message);
      };
      return { peers: { send, isConnected: (peer) => peers.isConnected(peer) } };
    }),
    breaks: ['appliedOnce'],
  },
];
