/** The quota that follows from the attributes of the members. It decides the results of commands, so a change needs a new feature. */
import type { QuotaCause } from '@quorate/contract';
import type { Configuration, Member } from '@quorate/raft';
import { reachedByQuorum } from '@quorate/raft/internals';

/** The feature of the cluster with which writes can be refused. Entries before it are replayed without a quota. */
export const quotaFeature = 'quota';

/** The feature with which `heapAttributes` count. Entries before it are replayed without them. */
export const majorityQuotaFeature = 'majority-quota';

export interface ClusterQuota {
  /** Infinity if there is no quota. */
  readonly bytes: number;
  readonly cause?: QuotaCause;
  /** The members whose heaps have room for less than `bytes`. */
  readonly shortMembers: string[];
}

/** The attributes with which a member publishes its configured quota. */
export function quotaAttributes(bytes: number): Record<string, string> {
  return { quotaBytes: String(bytes) };
}

/**
 * The attributes with which a member publishes what it has measured.
 * @param bytes the quota for which its heap has room; null if that is its whole configured quota
 * @param unreachable the voters to which it has no connection
 */
export function heapAttributes(
  bytes: number | null,
  unreachable: readonly string[],
): Record<string, string> {
  return { heapQuotaBytes: String(bytes ?? ''), unreachable: unreachable.join() };
}

/** Infinity if the member's heap has room for its whole configured quota. */
export function heapQuotaOf({ attributes }: Member): number {
  return attributes.heapQuotaBytes ? bytesIn(attributes.heapQuotaBytes) : Infinity;
}

/** The smallest configured quota of all members, or less if the heaps of a majority need that. */
export function clusterQuotaOf(configuration: Configuration): ClusterQuota {
  const { members, outgoing, features = [] } = configuration;
  const all = [...members, ...(outgoing ?? [])];
  const voters = all.filter(({ role }) => role === 'voter');
  const configured = Math.min(...all.map(configuredQuotaOf));
  if (!features.includes(quotaFeature) || configured === Infinity) {
    return { bytes: Infinity, shortMembers: [] };
  }
  const measured = features.includes(majorityQuotaFeature)
    ? heldByMajority(configuration, voters)
    : Infinity;
  const bytes = Math.min(configured, measured);
  const cause: QuotaCause =
    measured < configured
      ? { kind: 'heap', members: idsOf(voters, (voter) => heapQuotaOf(voter) <= bytes) }
      : { kind: 'configured', members: idsOf(all, (one) => configuredQuotaOf(one) === bytes) };
  return { bytes, cause, shortMembers: idsOf(all, (member) => heapQuotaOf(member) < bytes) };
}

/**
 * The room of a dead voter must not count: the store would outgrow a voter that the majority now needs. So each voter's view
 * counts only the voters that it reaches. The view of a majority holds, so the last report of a dead voter decides nothing.
 */
function heldByMajority(configuration: Configuration, voters: readonly Member[]): number {
  const held = reachedByQuorum(configuration, ({ attributes }) => {
    const unreachable = attributes.unreachable?.split(',') ?? [];
    return reachedByQuorum(configuration, (voter) =>
      unreachable.includes(voter.id) ? 0 : heapQuotaOf(voter),
    );
  });
  // Missing connections alone lower nothing.
  return Math.max(held, Math.min(...voters.map(heapQuotaOf)));
}

function configuredQuotaOf({ attributes }: Member): number {
  return bytesIn(attributes.quotaBytes);
}

function bytesIn(attribute: string | undefined): number {
  const bytes = Number(attribute);
  return Number.isSafeInteger(bytes) ? bytes : Infinity;
}

function idsOf(members: readonly Member[], isWanted: (member: Member) => boolean): string[] {
  return [...new Set(members.filter(isWanted).map(({ id }) => id))].toSorted();
}
