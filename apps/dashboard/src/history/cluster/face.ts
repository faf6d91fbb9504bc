import type { NodeView } from './cluster-view.js';

/** The symbol and colour of a node's role or state. The shape alone identifies it. */
export type Shape =
  | 'leader'
  | 'candidate'
  | 'pre-candidate'
  | 'follower'
  | 'learner'
  | 'blank'
  | 'outsider'
  | 'dead'
  | 'paused'
  | 'starting'
  | 'silent';

export interface Face {
  readonly shape: Shape;
  /** The word beside the symbol: a key of `t.cluster.faces`. */
  readonly word: Shape | 'stopping' | 'unreachable';
}

export function faceOf(node: NodeView): Face {
  if (node.isHeardByPeers) {
    const role = node.membership === 'learner' ? 'learner' : 'follower';
    return node.leads ? { shape: 'leader', word: 'leader' } : { shape: role, word: role };
  }
  if (node.liveness === 'stopping') return { shape: 'dead', word: 'stopping' };
  if (node.liveness === 'unreachable') return { shape: 'silent', word: 'unreachable' };
  const shape = shapeOf(node);
  return { shape, word: shape };
}

function shapeOf({ liveness, membership, status }: NodeView): Shape {
  switch (liveness) {
    case 'dead':
    case 'stopping':
      return 'dead';
    case 'paused':
      return 'paused';
    case 'starting':
      return 'starting';
    case 'silent':
    case 'unreachable':
      return 'silent';
    case 'live':
      if (membership === 'blank' || membership === 'outsider') return membership;
      if (membership === 'learner' && status?.role === 'follower') return 'learner';
      return status?.role ?? 'starting';
  }
}
