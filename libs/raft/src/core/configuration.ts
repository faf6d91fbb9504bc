import type { LogIndex, NodeId } from './entry.js';

/** A learner receives the log, but does not vote or count towards a majority (thesis §4.2.1, "non-voting member"). */
export type MemberRole = 'voter' | 'learner';

/** One member of the cluster, as the log records it. */
export interface Member {
  readonly id: NodeId;
  /** Where other nodes reach it, `host:port`. A membership change can replace it. */
  readonly address: string;
  /**
   * Random id of the data directory. A node that returns with an emptied volume has another incarnation, and its votes
   * and acknowledgements do not count until it has been added again.
   */
  readonly incarnation: string;
  readonly role: MemberRole;
  /** Whether the leader makes this learner a voter when it has caught up. */
  readonly promote: boolean;
  /** Application metadata, for example the member's HTTP address. The library does not use it. */
  readonly attributes: Readonly<Record<string, string>>;
}

/** The members of the cluster, as one configuration entry defines them. */
export interface Configuration {
  readonly members: readonly Member[];
  /**
   * During joint consensus (thesis §4.3), all members of the old configuration: every decision then needs a majority of
   * both. Otherwise null.
   */
  readonly outgoing: readonly Member[] | null;
  /** The features that are enabled: see `RaftExtensions.features`. Missing if there are none. */
  readonly features?: readonly string[];
  /** The index of the first entry of a restored or recovered cluster. A stored configuration of such a cluster may lack it. */
  readonly replacedAt?: LogIndex;
  /** The cluster in which the data began. Snapshots record it, and a restore or recovery passes it on. */
  readonly firstClusterId?: string;
  /**
   * The members of the cluster that a restore or recovery has replaced. Present until the new
   * cluster adds or removes a member.
   */
  readonly formerMembers?: readonly Pick<Member, 'id' | 'address'>[];
  /** Present if the cluster began with the data of a backup. */
  readonly restored?: {
    /** The id of the snapshot in the backup. */
    readonly backup: string;
    /** The address that the restored node records for itself if it has no list of initial members. */
    readonly address: string;
  };
  /** Present if the cluster was recovered from a member of the cluster `from`. */
  readonly recovery?: {
    readonly at: string;
    readonly reason: string;
    readonly from: string;
    /** The log continues after this index. A stored recovery without it continues at the next index. */
    readonly continuesAfter?: LogIndex;
  };
}

/** A configuration and its log entry. It is in force as soon as the entry is appended (thesis §4.1). */
export interface PlacedConfiguration extends Configuration {
  /** Index of the entry; 0 when there is none. */
  readonly index: LogIndex;
}

/** A change of one server (thesis §4.2). */
export type MembershipChange =
  | {
      /**
       * Adds a learner. If the member exists, changes its address. If it has another incarnation, replaces it by a
       * learner that has to catch up again.
       */
      readonly type: 'add';
      readonly member: Omit<Member, 'role'>;
    }
  | { readonly type: 'promote'; readonly id: NodeId }
  | { readonly type: 'demote'; readonly id: NodeId }
  | { readonly type: 'remove'; readonly id: NodeId };

/** Changes that are applied together: all or none. */
export interface ChangeRequest {
  readonly changes: readonly MembershipChange[];
  /** Apply the changes only if the configuration still has this index; null for any configuration. */
  readonly expectedIndex: LogIndex | null;
  /** Features to enable. Only the leader itself requests this, so it is never sent. */
  readonly features?: readonly string[];
}

export const noConfiguration: PlacedConfiguration = { index: 0, members: [], outgoing: null };

/** All members, including those of the outgoing configuration that are not in the new one. */
export function everyMember({ members, outgoing }: Configuration): readonly Member[] {
  const leaving = outgoing?.filter(({ id }) => !members.some((member) => member.id === id));
  return leaving === undefined || leaving.length === 0 ? members : [...members, ...leaving];
}

export function findMember(configuration: Configuration, id: NodeId): Member | undefined {
  const isWanted = (member: Member) => member.id === id;
  return configuration.members.find(isWanted) ?? configuration.outgoing?.find(isWanted);
}

/** The voters. During joint consensus, those of the new configuration. */
export function voters({ members }: Pick<Configuration, 'members'>): readonly Member[] {
  return members.filter(({ role }) => role === 'voter');
}

/** Whether a node with this id is a voter. During joint consensus, of either configuration. */
export function isVoter({ members, outgoing }: Configuration, id: NodeId): boolean {
  const isWanted = (member: Member) => member.id === id && member.role === 'voter';
  return members.some(isWanted) || outgoing?.some(isWanted) === true;
}

/** The cluster in which the data of this one began. null if it was restored from a backup that does not name it. */
export function firstClusterOf(
  { firstClusterId, recovery, restored }: Configuration,
  clusterId: string | null,
): string | null {
  if (firstClusterId !== undefined && firstClusterId !== clusterId) return firstClusterId;
  return recovery?.from ?? (restored === undefined ? clusterId : null);
}

/**
 * What a restore or recovery records as `formerMembers`. A repeated one keeps those of the first.
 */
export function formerMembersOf({
  members,
  formerMembers,
}: Pick<Configuration, 'members' | 'formerMembers'>): NonNullable<Configuration['formerMembers']> {
  const former = members.length > 1 ? members : (formerMembers ?? members);
  return former.map(({ id, address }) => ({ id, address }));
}

/** Adds features to a configuration. Returns the same object if it has all of them. */
export function withFeatures<C extends Configuration>(
  configuration: C,
  added: readonly string[] = [],
): C {
  const { features: before = [] } = configuration;
  const features = [...new Set([...before, ...added])];
  return features.length === before.length ? configuration : { ...configuration, features };
}

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true });

/**
 * Encodes a configuration as the data of a log entry, without the index. `outgoing` is left out when it is null, so that
 * versions without joint consensus can read the entry.
 *
 * A configuration with features is nested in `upgraded`, so that versions that know no features cannot read it. They then
 * neither append the entry nor open a log that has it, and so never reach a command that they would misread.
 */
export function encodeConfiguration(configuration: Configuration): Uint8Array {
  const { outgoing, features } = configuration;
  const content = { ...configuration, index: undefined, outgoing: outgoing ?? undefined };
  return encoder.encode(JSON.stringify(features === undefined ? content : { upgraded: content }));
}

/**
 * Decodes a configuration. Keeps fields that this version does not know, so that the next configuration contains them.
 * @throws SyntaxError when the data is not a configuration.
 */
export function decodeConfiguration(data: Uint8Array): Configuration {
  const parsed = parse(data);
  const value = isRecord(parsed) && 'upgraded' in parsed ? parsed.upgraded : parsed;
  if (!isRecord(value)) throw new SyntaxError('not a configuration');
  const { members, outgoing = null, features = [] } = value;
  if (!isMembers(members) || (outgoing !== null && !isMembers(outgoing)) || !isNames(features)) {
    throw new SyntaxError('not a configuration');
  }
  return { ...value, members, outgoing };
}

function parse(data: Uint8Array): unknown {
  try {
    return JSON.parse(decoder.decode(data));
  } catch (cause) {
    throw new SyntaxError('not JSON in UTF-8', { cause });
  }
}

/** Whether the value is a list of members with unique ids. */
function isMembers(value: unknown): value is readonly Member[] {
  return (
    Array.isArray(value) &&
    value.every(isMember) &&
    new Set(value.map(({ id }) => id)).size === value.length
  );
}

function isMember(value: unknown): value is Member {
  return (
    isRecord(value) &&
    typeof value.id === 'string' &&
    typeof value.address === 'string' &&
    typeof value.incarnation === 'string' &&
    (value.role === 'voter' || value.role === 'learner') &&
    typeof value.promote === 'boolean' &&
    isRecord(value.attributes) &&
    Object.values(value.attributes).every((attribute) => typeof attribute === 'string')
  );
}

function isNames(value: unknown): boolean {
  return Array.isArray(value) && value.every((name) => typeof name === 'string');
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}
