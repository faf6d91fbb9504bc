import type { ClusterView } from '../../history/cluster/cluster-view.js';
import type { NodeView } from '../../history/cluster/node-view.js';
import { type Grade, gradeOf } from './grade.js';
import { ifDown, type WhatIf } from './what-if.js';

/** The effect on the cluster of killing, stopping, pausing or restarting a node. */
export interface Impact {
  readonly node: string;
  readonly leads: boolean;
  readonly votes: boolean;
  readonly whatIf: WhatIf;
  readonly grade: Grade;
}

/** @param alsoDown further nodes that count as down afterwards */
export function impactOf(
  node: NodeView,
  view: ClusterView,
  alsoDown: readonly string[] = [],
): Impact {
  const whatIf = ifDown(view, [node.id, ...alsoDown]);
  return {
    node: node.id,
    leads: node.leads,
    votes: node.membership === 'voter',
    whatIf,
    grade: gradeOf(whatIf),
  };
}
