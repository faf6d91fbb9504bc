import type { NodeStatus } from '@quorate/contract';
import type { NodeView } from '../../../history/cluster/node-view.js';
import { away } from '../../../history/cluster/reasons.js';
import { activeFaults } from '../../../history/faults/active-faults.js';
import { answer, type Explanation } from './answer.js';
import { type Evidence, proofOf } from './evidence.js';
import { explainReason } from './verdict.js';

/** A process younger than this may still be catching up, ms. */
const youngMs = 15_000;
const recentMs = 5_000;
/** A longer fsync or stall slows a node down, ms. */
const slowMs = 100;

/** Why a node lacks entries that are committed, or has not applied what it has: the main cause first. */
export function whyBehind(evidence: Evidence, node: string): Explanation[] {
  const view = evidence.node(node);
  if (!view) return [answer({ kind: 'unknown-node', node })];
  if (view.liveness !== 'live') return [explainReason(evidence, away(view))];
  if (view.membership === 'blank' || view.membership === 'outsider') {
    return [answer({ kind: 'not-a-member', node }, { remedies: [`join:${node}`] })];
  }
  const { leader } = evidence;
  if (!leader) return [answer({ kind: 'leader-missing', node }, { next: { kind: 'no-leader' } })];
  const found = [...inReplication(evidence, leader, node), ...onNode(evidence, view)];
  if (found.length > 0) return found;
  const missing = view.differs.behind;
  if (missing === 0) return [answer({ kind: 'not-behind', node })];
  const inflight = leader.peers.find(({ id }) => id === node)?.inflight ?? 0;
  const proofs = evidence.ofProgress(leader, [node]);
  return [answer({ kind: 'catching-up', node, leader: leader.id, missing, inflight }, { proofs })];
}

function* inReplication(
  evidence: Evidence,
  status: NodeStatus,
  node: string,
): Generator<Explanation> {
  const { id: leader, connections, peers } = status;
  const eventsOf = (type: 'peer-disconnected' | 'snapshot-sending' | 'append-rejected') =>
    evidence.events([type], youngMs, leader).filter(({ event }) => event.peer === node);
  const faults = activeFaults(evidence.view).filter(({ at, peer }) =>
    [at, peer].every((id) => id === leader || id === node),
  );
  if (faults.length > 0) {
    yield answer({ kind: 'link-faults', node, leader, faults }, evidence.ofFaults(faults));
  }
  const lost = connections.find(({ id, connected }) => id === node && !connected);
  if (lost) {
    const proofs = eventsOf('peer-disconnected').map(proofOf);
    yield answer({ kind: 'not-connected', node, leader, error: lost.error ?? '' }, { proofs });
  }
  const progress = peers.find(({ id }) => id === node);
  if (progress?.state === 'snapshot') {
    const proofs = eventsOf('snapshot-sending').map(proofOf);
    yield answer({ kind: 'snapshot', node, leader, transfer: progress.snapshot }, { proofs });
  }
  const rejections = eventsOf('append-rejected').map(proofOf);
  if (progress?.state === 'probe' && rejections.length > 0) {
    yield answer({ kind: 'conflict', node, leader, next: progress.next }, { proofs: rejections });
  }
}

function* onNode(evidence: Evidence, view: NodeView): Generator<Explanation> {
  const { id: node, status, process, differs } = view;
  if (!status) return;
  if (status.storageFault) {
    const proofs = evidence.latest(['storage-fault', 'disk-stalled'], node);
    yield answer({ kind: 'disk-refuses', node, fault: status.storageFault }, { proofs });
  }
  const syncMs = evidence.history.metricsAt(node, evidence.t)?.log.sync.p99 ?? 0;
  const unsynced = Math.max(0, status.lastIndex - status.durableIndex);
  if (syncMs >= slowMs) yield answer({ kind: 'disk-slow', node, unsynced, syncMs });
  const stallMs = evidence.loopDelayMs(node, recentMs);
  if (differs.behind > 0 && stallMs >= slowMs) yield answer({ kind: 'stalls', node, ms: stallMs });
  const ms = evidence.t - (process?.startedAt ?? -Infinity);
  if (differs.behind > 0 && ms <= youngMs) {
    const proofs = evidence.latest(['started'], node);
    yield answer({ kind: 'just-started', node, ms, missing: differs.behind }, { proofs });
  }
  const unapplied = status.commitIndex - status.appliedIndex;
  if (unapplied > 0) yield answer({ kind: 'applying', node, unapplied });
}
