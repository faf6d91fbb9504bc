import { type EventHead, isEvent, type NodeStatus } from '@quorate/contract';
import type { History } from './history.js';

/**
 * A node's last status up to a time, with the role, term and leader that its events have reported since.
 * A status arrives some milliseconds after the change that it reports, which is long in slow motion;
 * events carry the time at which they happened.
 */
export function statusAt(history: History, id: string, t: number): NodeStatus | null {
  const frame = history.nodes.get(id)?.frames.at(t)?.frame;
  if (!frame) return null;
  const reportedAt = history.clocks.timeOf(frame.run, frame.at);
  return history.events
    .of(id)
    .entries.between(reportedAt, t)
    .reduce((status, entry) => {
      const isNewer = entry.kind === 'event' && entry.run === frame.run;
      return isNewer ? after(status, entry.event) : status;
    }, frame.status);
}

function after(status: NodeStatus, event: EventHead): NodeStatus {
  if (!isEvent(event, ['role-changed', 'leader-changed']) || event.term < status.term) {
    return status;
  }
  const { term } = event;
  if (event.type === 'role-changed') return { ...status, role: event.role, term };
  const leader = event.leader === null ? null : { id: event.leader, address: '', url: null };
  return { ...status, leader, term };
}
