import type { SnapshotTransfer } from '@quorate/contract';
import { away } from '../../../history/cluster/reasons.js';
import type { ActiveFault } from '../../../history/faults/active-faults.js';
import { answer, type Answer } from './answer.js';
import type { Evidence } from './evidence.js';
import { Lag } from './lag.js';
import { explainReason } from './verdict.js';

export type BehindCause = { readonly node: string } & (
  | { readonly kind: 'unknown-node' }
  | { readonly kind: 'not-behind' }
  | { readonly kind: 'not-a-member' }
  | { readonly kind: 'nobody-leads' }
  | {
      readonly kind: 'link-faults';
      readonly leader: string;
      readonly faults: readonly ActiveFault[];
    }
  | { readonly kind: 'not-connected'; readonly leader: string; readonly error: string }
  | {
      readonly kind: 'snapshot';
      readonly leader: string;
      readonly transfer: SnapshotTransfer | null;
    }
  | { readonly kind: 'conflict'; readonly leader: string; readonly next: number }
  | { readonly kind: 'disk-refuses'; readonly fault: 'full' | 'failed' | 'stalled' }
  | { readonly kind: 'disk-slow'; readonly undurable: number; readonly syncMs: number }
  | { readonly kind: 'stalls'; readonly ms: number }
  | { readonly kind: 'just-started'; readonly ms: number; readonly missing: number }
  | { readonly kind: 'applying'; readonly unapplied: number }
  | {
      readonly kind: 'catching-up';
      readonly leader: string;
      readonly missing: number;
      readonly inflight: number;
    }
);

/** Why a node lacks entries that are committed, or has not applied what it has: the main cause first. */
export function whyBehind(evidence: Evidence, id: string): Answer[] {
  const node = evidence.node(id);
  if (!node) return [answer({ kind: 'unknown-node', node: id })];
  if (node.liveness !== 'live' && !node.isHeardByPeers) {
    return [explainReason(evidence, away(node))];
  }
  if (node.membership === 'blank' || node.membership === 'outsider') {
    return [answer({ kind: 'not-a-member', node: id }, { remedies: [`join:${id}`] })];
  }
  const found = new Lag(evidence, node).causes();
  return found.length > 0 ? found : [answer({ kind: 'not-behind', node: id })];
}
