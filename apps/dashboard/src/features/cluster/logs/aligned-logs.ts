import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import type { History } from '../../../history/history.js';
import { logsOf, type NodeLog, termAt } from '../../../history/logs/node-log.js';
import { afterWrite } from '../../../history/logs/runs.js';

/**
 * The logs at the moment of the leader's last status. Nodes report at different moments, which under load are many
 * entries apart: side by side, their reports would show entries as committed that no follower has.
 */
export function alignedLogs(history: History, view: ClusterView): NodeLog[] {
  const logs = logsOf(history, view);
  const leaderId = view.leadership.leader;
  const leader = leaderId === null ? null : history.of(leaderId).frames.at(view.at)?.frame.status;
  if (leader?.role !== 'leader') return logs;
  return logs.map((log) => {
    // Only a log that ends in the leader's term is surely a prefix of the leader's (paper §5.3).
    if (termAt(log, log.last) !== leader.term) return log;
    const match = leader.peers.find(({ id }) => id === log.id)?.match ?? 0;
    return {
      ...log,
      last: Math.min(Math.max(log.last, match), leader.lastIndex),
      commit: Math.min(log.commit, leader.commitIndex),
      runs:
        match > log.last ? afterWrite(log.runs, [[log.last + 1, match, leader.term]]) : log.runs,
    };
  });
}
