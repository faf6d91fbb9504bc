import { decodeConfiguration, everyMember, firstClusterOf } from '../../core/configuration.js';
import type { Configuration, Member } from '../../core/configuration.js';
import type { LogIndex, Term } from '../../core/entry.js';
import { EntryList } from '../../core/entry-list.js';
import type { LogBase, SnapshotInfo } from '../../core/snapshot.js';
import { StorageError } from '../../errors.js';
import type { StoredState } from '../log-store.js';

/** The state from which a recovery starts. */
export interface RecoveryPlan {
  readonly clusterId: string;
  /** The id of the cluster in which the data began. Present only if that cluster is a predecessor of the cluster `clusterId`. */
  readonly firstClusterId?: string;
  /** The members of the last configuration in this node's log. To return, they must be emptied and joined again. */
  readonly members: readonly Member[];
  /** The members before an earlier restore or recovery. Missing if a member was added since. */
  readonly formerMembers?: readonly Pick<Member, 'id' | 'address'>[];
  /** The features that are enabled in that configuration. Missing if there are none. */
  readonly features?: readonly string[];
  /** The role of this node in that configuration. null if it was not a member. */
  readonly role: Member['role'] | null;
  readonly term: Term;
  /** The last entry that this node has. Later entries are lost, even if the cluster had committed them. */
  readonly last: LogBase;
  /**
   * The commit index that this node knows. Later entries may never have been committed, but the recovery keeps
   * them and they take effect.
   */
  readonly commitIndex: LogIndex;
}

/** @throws StorageError `failed` when the node belongs to no cluster */
export function planOf(
  { identity, hardState, base, commitIndex, entries }: StoredState,
  snapshot: SnapshotInfo | null,
): RecoveryPlan {
  const configuration = lastConfiguration(entries, snapshot);
  if (identity.clusterId === null || configuration === undefined) {
    throw new StorageError(
      'failed',
      `${identity.nodeId} belongs to no cluster yet, so there is nothing to recover. Nothing was changed.`,
    );
  }
  const members = everyMember(configuration);
  const { index, term } = entries.at(entries.length - 1) ?? base;
  const firstClusterId = firstClusterOf(configuration, identity.clusterId) ?? identity.clusterId;
  return {
    clusterId: identity.clusterId,
    ...(firstClusterId !== identity.clusterId && { firstClusterId }),
    members,
    ...(configuration.formerMembers && { formerMembers: configuration.formerMembers }),
    ...(configuration.features && { features: configuration.features }),
    role: members.find(({ id }) => id === identity.nodeId)?.role ?? null,
    term: hardState.term,
    last: { index, term },
    commitIndex,
  };
}

/** The last configuration, committed or not, because all entries of the log take effect. */
function lastConfiguration(
  entries: StoredState['entries'],
  snapshot: SnapshotInfo | null,
): Configuration | undefined {
  const last = EntryList.of(entries).ofType('configuration').at(-1);
  return last === undefined ? snapshot?.configuration : decodeConfiguration(last.data);
}
