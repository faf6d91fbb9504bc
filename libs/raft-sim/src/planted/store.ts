import { decodeCommand, encodeCommand, type KvResult } from '@quorate/kv';
import { type Command, Deadlines } from '@quorate/raft';
import { SimStore } from '../store/sim-store.js';
import { type Planted, withDriver } from './planted.js';

/** Faults in transactions, watches, expiry, locks and limits. */
export const storeFaults: readonly Planted[] = [
  {
    name: 'applies-half-a-transaction',
    what: 'keeps the first write of a transaction that is refused',
    store: class extends SimStore {
      override apply(command: Command): KvResult {
        const result = super.apply(command);
        const txn = decodeCommand(command.data);
        if (txn.type !== 'txn' || !('refused' in result)) return result;
        const half = { ...txn, success: txn.success.slice(0, 1), failure: txn.failure.slice(0, 1) };
        super.apply({ ...command, data: encodeCommand(half) });
        return result;
      }
    },
    breaks: ['transactions'],
  },
  {
    name: 'hides-missing-history',
    what: 'resumes a watch at the oldest kept change, without a reset',
    store: class extends SimStore {
      override open(...[request, sink]: Parameters<SimStore['open']>) {
        const { oldestIndex } = this.hub.metrics;
        const after = request.after && {
          ...request.after,
          index: Math.max(request.after.index, oldestIndex),
        };
        return super.open({ ...request, after }, sink);
      }
    },
    breaks: ['watches'],
  },
  {
    name: 'expires-early',
    what: 'counts a TTL from the time entry before its command',
    store: class extends SimStore {
      constructor() {
        super();
        const { deadlines } = this;
        let previous = 0;
        deadlines.advance = (now, expired) => {
          for (const time of [previous, now]) {
            Deadlines.prototype.advance.call(deadlines, time, expired);
          }
          previous = now;
        };
      }
    },
    breaks: ['neverEarly'],
  },
  {
    name: 'keeps-a-long-timer',
    what: 'does not advance the clock sooner for a short TTL',
    store: SimStore,
    product: withDriver(({ clusterClock }) => {
      clusterClock.intervalMs = () => 2000;
    }),
    breaks: ['expiresInTime'],
  },
  {
    name: 'accepts-a-former-holder',
    what: 'checks that a lock is held, but not with which token',
    store: class extends SimStore {
      override apply(command: Command): KvResult {
        const write = decodeCommand(command.data);
        if (write.type !== 'set' || !write.fence || this.holderOf(write.fence.lock) === null) {
          return super.apply(command);
        }
        return super.apply({ ...command, data: encodeCommand({ ...write, fence: undefined }) });
      }
    },
    breaks: ['locks'],
  },
  {
    name: 'counts-expired-keys',
    what: 'does not take the TTL of an expired key from the sum of its prefix',
    store: class extends SimStore {
      constructor() {
        super();
        this.watch({
          applied: (_index, changes) => {
            for (const change of changes) {
              if (change.type === 'expire') this.store.limits.changed(change.key, 256);
            }
          },
          replaced: () => undefined,
        });
      }
    },
    breaks: ['limits'],
  },
  {
    name: 'ignores-limits-in-transactions',
    what: 'checks only single writes against the limits',
    store: class extends SimStore {
      override apply(command: Command): KvResult {
        if (decodeCommand(command.data).type !== 'txn') return super.apply(command);
        const { limits } = this.store;
        limits.refusalOfGrowth = () => null;
        const result = super.apply(command);
        Reflect.deleteProperty(limits, 'refusalOfGrowth');
        return result;
      }
    },
    breaks: ['limits'],
  },
];
