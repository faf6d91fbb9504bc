import type { ProcessAction } from '@quorate/contract';
import type { ClusterView } from '../../history/cluster/cluster-view.js';
import type { NodeView } from '../../history/cluster/node-view.js';
import { type Grade, gradeOf } from './grade.js';
import { ifDown, type WhatIf } from './what-if.js';

/** Actions that stop a node or delete its data. The others never need a confirmation. */
export type Disruption = Extract<ProcessAction, 'kill' | 'stop' | 'pause' | 'restart' | 'wipe'>;

/** The effect of such an action on the cluster. */
export interface Impact {
  readonly act: Disruption;
  readonly node: string;
  readonly leads: boolean;
  readonly votes: boolean;
  readonly whatIf: WhatIf;
  readonly grade: Grade;
}

/** @param alsoDown further nodes that count as down afterwards */
export function impactOf(
  act: Disruption,
  node: NodeView,
  view: ClusterView,
  alsoDown: readonly string[] = [],
): Impact {
  const whatIf = ifDown(view, [node.id, ...alsoDown]);
  const losesData = act === 'wipe' && node.membership !== 'blank';
  return {
    act,
    node: node.id,
    leads: node.leads,
    votes: node.membership === 'voter',
    whatIf,
    grade: gradeOf(whatIf, losesData),
  };
}
