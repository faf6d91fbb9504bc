import type { Operation } from '../world/timed-files.js';
import type { Fault, FaultContext } from './fault.js';
import { victim } from './node-faults.js';

/** Some disk operations fail, in some cases all of them. */
export const diskFailure: Fault = {
  lastsMs: [50, 3000],
  inject(context) {
    const { random } = context;
    const operations = random.pick<readonly Operation[]>([
      ['write'],
      ['datasync'],
      ['read'],
      ['write', 'datasync', 'syncDirectory', 'create', 'rename'],
    ]);
    return fail(context, operations, random.pick([0.2, 1]));
  },
};

/** The process is restarted, and cannot read its volume. */
export const unreadableDisk: Fault = {
  lastsMs: [50, 1500],
  inject(context) {
    const node = victim(context);
    if (node.lifetime === null) return null;
    node.crash('kill');
    node.disk.failing = { operations: new Set(['read', 'open', 'list']), chance: 0.5 };
    node.start();
    return () => {
      node.disk.failing = null;
      node.start();
    };
  },
};

/** Operations that need more space fail. */
export const fullDisk: Fault = {
  lastsMs: [100, 4000],
  inject(context) {
    const { disk } = victim(context);
    disk.full = true;
    return () => {
      disk.full = false;
    };
  },
};

export const slowDisk: Fault = {
  lastsMs: [200, 5000],
  inject(context) {
    const { disk } = victim(context);
    disk.slowness = context.random.between([5, 50]);
    return () => {
      disk.slowness = 1;
    };
  },
};

/** New disk operations hang, in some cases for longer than an election takes. */
export const diskStall: Fault = {
  lastsMs: [50, 6000],
  inject(context) {
    const { disk } = victim(context);
    disk.stall();
    return () => disk.resume();
  },
};

/**
 * Changes bytes on the disk while the node is down. The node must detect this. It is then emptied and added
 * again.
 */
export const damage: Fault = {
  lastsMs: [10, 1000],
  inject(context) {
    const node = victim(context);
    if (node.volume === null || !context.administrator.canLose(node)) return null;
    node.damage();
    return () => node.start();
  },
};

function fail(context: FaultContext, operations: readonly Operation[], chance: number): () => void {
  const { disk } = victim(context);
  disk.failing = { operations: new Set(operations), chance };
  return () => {
    disk.failing = null;
  };
}
