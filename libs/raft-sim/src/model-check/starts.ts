import type { NodeId } from '@quorate/raft';
import type { Script } from './script.js';

/** A prepared first state, which a search from a new cluster would reach too late. */
export interface Start {
  readonly about: string;
  prepare(cluster: Script): void;
}

export function ledWith(...peers: NodeId[]): Start {
  return {
    about: `n1 leads, and has committed its first entry with ${peers.join(', ')}.`,
    prepare(cluster) {
      cluster.act('n1', 'timeout');
      cluster.exchange('n1', peers);
      cluster.loseMessages();
    },
  };
}

export const restartedLeader: Start = {
  about:
    'n1 has served a read, restarted and been elected again. Its messages to n2 since that read are still under way.',
  prepare(cluster) {
    ledWith('n2', 'n3').prepare(cluster);
    cluster.act('n1', 'read');
    cluster.exchange('n1', ['n3']);
    cluster.act('n1', 'crash');
    cluster.act('n1', 'timeout');
    cluster.exchange('n1', ['n3']);
  },
};

export const deposedLeader: Start = {
  about: 'n1 has a write that no other node has, and does not know that n2 leads a later term.',
  prepare(cluster) {
    ledWith('n2', 'n3').prepare(cluster);
    cluster.act('n1', 'write');
    cluster.act('n2', 'timeout');
    cluster.exchange('n2', ['n3']);
    cluster.loseMessages();
  },
};

export const figure8: Start = {
  about: 'As in figure 8 (b) of the paper, n1 and n3 each have an entry that no other node has.',
  prepare(cluster) {
    cluster.act('n1', 'timeout');
    cluster.exchange('n1', ['n2'], 1);
    cluster.loseMessages();
    cluster.act('n3', 'timeout');
    cluster.act('n3', 'timeout');
    cluster.exchange('n3', ['n2'], 1);
    cluster.act('n1', 'crash');
    cluster.act('n3', 'crash');
    cluster.loseMessages();
  },
};

export const pendingRemoval: Start = {
  about:
    'n1 has appended the removal of n4 and crashed. No other node has that entry, and n2 has just been elected.',
  prepare(cluster) {
    ledWith('n2', 'n3', 'n4').prepare(cluster);
    cluster.change('n1', [{ type: 'remove', id: 'n4' }]);
    cluster.exchange('n1', ['n2', 'n3', 'n4']);
    cluster.change('n1', [{ type: 'remove', id: 'n4' }]);
    cluster.act('n1', 'crash');
    cluster.loseMessages();
    cluster.act('n2', 'timeout');
    cluster.exchange('n2', ['n3', 'n4'], 1);
  },
};

export const pendingJoint: Start = {
  about: 'n1 leads, and has just sent the joint configuration in which the learner n4 replaces it.',
  prepare(cluster) {
    const change = [
      { type: 'promote', id: 'n4' },
      { type: 'remove', id: 'n1' },
    ] as const;
    ledWith('n2', 'n3', 'n4').prepare(cluster);
    cluster.change('n1', change);
    cluster.exchange('n1', ['n2', 'n3', 'n4']);
    cluster.loseMessages();
    cluster.change('n1', change);
  },
};
