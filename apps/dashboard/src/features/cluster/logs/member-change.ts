import type { History } from '../../../history/history.js';
import type { NodeLog } from '../../../history/logs/node-log.js';
import { memberChanges } from '../../../history/timeline/memberships.js';
import { timelineOf } from '../../../history/timeline/timeline.js';
import { shortIds } from '../../../text/short-ids.js';

/** As in the ring. */
const nameLength = 6;

/** What the configuration at an index does, such as `+n4`; null unless it is known to change exactly one member. */
export function memberChangeAt(
  history: History,
  logs: readonly NodeLog[],
  index: number,
): string | null {
  // The timeline also has configurations that a later leader has removed from the logs.
  const [before, after] = timelineOf(history)
    .memberships.filter(
      (one) => one.index <= index && logs.some((log) => log.configurations.has(one.index)),
    )
    .slice(-2);
  if (!before || after?.index !== index || before.index === index) return null;
  const { added, removed, promoted, demoted } = memberChanges(before, after);
  const [id, ...others] = [...added, ...removed, ...promoted, ...demoted];
  if (id === undefined || others.length > 0) return null;
  const name = shortIds([id, ...logs.map((log) => log.id)], nameLength).get(id);
  if (added.length > 0) return `+${name}`;
  if (removed.length > 0) return `−${name}`;
  return `${name} ${promoted.length > 0 ? 'votes' : 'learner'}`;
}
