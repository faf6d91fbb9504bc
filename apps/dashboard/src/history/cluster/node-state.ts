import type { NodeView } from './node-view.js';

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

export interface NodeState {
  readonly shape: Shape;
  /** The word beside the symbol. */
  readonly word: Shape | 'removed' | 'stopping' | 'unreachable' | 'unknown';
}

export function nodeStateOf(node: NodeView): NodeState {
  // The cluster does not need a removed node, so it never looks failed.
  if (node.membership === 'removed' && !node.leads) return { shape: 'outsider', word: 'removed' };
  const word = node.liveness === 'live' || node.isHeardByPeers ? roleOf(node) : node.liveness;
  if (word === 'stopping') return { shape: 'dead', word };
  if (word === 'unreachable' && node.refusal) return { shape: 'silent', word: 'unknown' };
  return { shape: word === 'unreachable' ? 'silent' : word, word };
}

function roleOf({ membership, status, isHeardByPeers, leads }: NodeView): Shape {
  if (leads) return 'leader';
  if (membership === 'blank' || membership === 'outsider') return membership;
  const role = isHeardByPeers ? 'follower' : (status?.role ?? 'starting');
  return role === 'follower' && membership === 'learner' ? 'learner' : role;
}
