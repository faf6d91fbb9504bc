import type { InitialMember } from '@quorate/raft';
import { type FileOperation, type ProtocolRange, PROTOCOLS } from '@quorate/raft/internals';
import { allProtocols } from '../system-under-test.js';
import type { CrashKind } from '../world/disk.js';
import type { SimNode } from '../world/sim-node.js';
import { type FaultsByKind, victim } from './fault.js';

const crashKinds: readonly CrashKind[] = ['kill', 'power-loss'];

const isOfLog = ({ path }: FileOperation) => path.endsWith('.log');
const places: readonly ((operation: FileOperation) => boolean)[] = [
  () => true,
  (operation) => operation.kind === 'write' && isOfLog(operation),
  (operation) => operation.kind === 'datasync' && isOfLog(operation),
];

export const nodeFaults = {
  crash: {
    lastsMs: [10, 3000],
    inject(context) {
      const node = victim(context);
      if (node.lifetime === null) return null;
      node.crash(context.random.pick(crashKinds));
      return () => node.start();
    },
  },

  /** The process crashes during a disk operation: the current one or a later one. */
  'crash-in-write': {
    lastsMs: [500, 4000],
    inject(context) {
      const node = victim(context);
      if (node.lifetime === null) return null;
      const { random } = context;
      node.disk.crashPoint = { matches: random.pick(places), left: random.integer([1, 4]) };
      return () => {
        node.disk.crashPoint = null;
        node.start();
      };
    },
  },

  /** All nodes lose power at the same time. */
  'power-loss': {
    lastsMs: [10, 1000],
    inject({ cluster }) {
      for (const node of cluster.nodes) node.crash('power-loss');
      return () => {
        for (const node of cluster.nodes) node.start();
      };
    },
  },

  /**
   * Restarts a process again and again. It crashes each time, soon after the start or while it reads its log.
   */
  'restart-storm': {
    lastsMs: [300, 3000],
    inject(context) {
      const { cluster, random } = context;
      const { timeline } = cluster.world;
      const node = victim(context);
      let isOver = false;
      const again = () => {
        if (isOver) return;
        node.crash(random.pick(crashKinds));
        node.start();
        timeline.after(random.early([1, 400]), again);
      };
      again();
      return () => {
        isOver = true;
        node.start();
      };
    },
  },

  /** Pauses the process. When it resumes, it receives everything that has arrived in the meantime. */
  pause: {
    lastsMs: [50, 4000],
    inject(context) {
      const node = victim(context);
      const { lifetime } = node;
      if (lifetime?.isAwake !== true) return null;
      node.pause();
      return () => {
        if (node.lifetime === lifetime) node.resume();
      };
    },
  },

  /** Empties the volume of a node that keeps its id. Only while a majority keeps its data. */
  wipe: {
    lastsMs: [10, 1000],
    inject(context) {
      const node = victim(context);
      if (!context.administrator.canLose(node)) return null;
      node.wipe();
      return () => node.start();
    },
  },

  /**
   * Replaces the process by an older version, which speaks only the oldest protocol version. Updates it again
   * later.
   */
  'old-version': {
    lastsMs: [500, 8000],
    inject(context) {
      const node = victim(context);
      if (node.lifetime === null || node.protocols !== allProtocols) return null;
      const become = (protocols: ProtocolRange) => {
        node.protocols = protocols;
        node.crash('kill');
        node.start();
      };
      become({ oldest: PROTOCOLS.oldest, newest: PROTOCOLS.oldest });
      return () => become(allProtocols);
    },
  },

  /**
   * Restarts a node with another list of initial members. All lists contain the first node, so two lists can
   * never form two clusters.
   */
  'wrong-list': {
    lastsMs: [500, 5000],
    inject(context) {
      const { cluster, random } = context;
      const [first, ...others] = cluster.initialMembers;
      if (first === undefined || others.length === 0) return null;
      const node = victim(context);
      const some = random.shuffled(others).slice(0, random.integer([1, others.length]));
      restart(node, random.shuffled([first, ...some]));
      return () => restart(node, cluster.initialMembers);
    },
  },

  /**
   * Restarts a machine with a new address. Without lists of initial members, one node moves at a time, after
   * all others have durably stored the previous change. With lists, which always contain the current addresses,
   * all nodes can move at the same time.
   */
  'new-address': {
    lastsMs: [0, 1000],
    inject(context) {
      const { cluster, random } = context;
      const { hasInitialMembers } = cluster.world;
      const canMove = hasInitialMembers
        ? cluster.areAddressesCommitted
        : cluster.areAddressesDurable;
      if (!canMove) return null;
      const moved = hasInitialMembers && random.chance(0.3) ? cluster.nodes : [victim(context)];
      for (const node of moved) {
        node.crash(random.pick(crashKinds));
        node.address = `${node.id}:${random.integer([9001, 65_535])}`;
      }
      for (const node of cluster.nodes) node.initialMembers = cluster.initialMembers;
      return () => {
        for (const node of moved) node.start();
        // A node with an empty log finds the others only with the addresses in its list.
        const emptied = cluster.nodes.filter(({ process }) => process?.core.lastIndex === 0);
        for (const node of emptied) restart(node, cluster.initialMembers);
      };
    },
  },

  /**
   * Copies the volume of a node, and starts a second process on the copy, at another address. Other faults may
   * affect the node in the meantime. Its peers may accept the copy only while they cannot reach the node.
   */
  'copied-volume': {
    lastsMs: [500, 5000],
    inject(context) {
      const node = victim(context);
      if (node.process === null) return null;
      node.crash(context.random.pick(crashKinds));
      const copy = node.copy();
      node.start();
      copy.start();
      return () => {
        copy.crash('kill');
        // If the copy has taken its place meanwhile, the node's process stays refused.
        restart(node, node.initialMembers);
      };
    },
  },
} satisfies FaultsByKind;

function restart(node: SimNode, initialMembers: readonly InitialMember[]): void {
  node.initialMembers = initialMembers;
  node.crash('kill');
  node.start();
}
