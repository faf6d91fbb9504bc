import { isDeepStrictEqual } from '../platform.js';
import type { Configuration, Member } from '../core/configuration.js';
import type { NodeId } from '../core/entry.js';
import type { LocalIdentity, InitialMember } from '../transport/hello-parts.js';
import { type CheckedAddress, type DialerVerdict, MemberAddress } from './member-address.js';

/** For how many dialers that are not in the configuration (yet) the address is stored. */
const MAX_UNKNOWN = 64;

/**
 * The current addresses of the cluster's members, and which processes may use their ids. To find a member, this node
 * tries the address in the configuration first, then the one that the member reported when it dialled this node, then
 * the one in the list of initial members.
 *
 * Deterministic and without I/O: the caller dials, probes and records.
 */
export class AddressBook {
  private readonly members = new Map<NodeId, MemberAddress>();
  private readonly unknown = new Map<NodeId, string>();
  private readonly listed: ReadonlyMap<NodeId, string>;

  constructor(
    private readonly id: NodeId,
    initialMembers: readonly InitialMember[] = [],
  ) {
    this.listed = new Map(initialMembers.map((member) => [member.id, member.address]));
  }

  configure(members: readonly Member[]): void {
    const before = new Map(this.members);
    this.members.clear();
    for (const member of members) {
      const { id, incarnation } = member;
      if (id === this.id) continue;
      const known = before.get(id);
      if (known?.recorded.incarnation === incarnation) {
        known.record(member);
        this.members.set(id, known);
      } else {
        const reported = this.unknown.get(id);
        this.members.set(id, new MemberAddress(member, reported, this.listed.get(id)));
      }
      this.unknown.delete(id);
    }
  }

  /** The address at which to dial a member. */
  addressOf(id: NodeId): string | undefined {
    return this.members.get(id)?.current;
  }

  /**
   * The member has accepted a connection at this address.
   * @returns addresses to probe. Pass the responses to `checked`.
   */
  answered(id: NodeId, address: string, identity: LocalIdentity): readonly string[] {
    return this.members.get(id)?.answered(address, identity) ?? [];
  }

  /** A connection attempt at this address has failed. `refusal` is the rejection code; null if no node responded. */
  failed(id: NodeId, address: string, refusal: string | null): void {
    this.members.get(id)?.failed(address, refusal);
  }

  /** The connection that the member had accepted has closed. */
  closed(id: NodeId): void {
    this.members.get(id)?.closed();
  }

  /**
   * A node has probed this one. A member with an empty log knows no other members and dials none. If it has moved, its
   * probes are the only way to learn its new address.
   */
  probedBy({ nodeId, incarnation, address }: LocalIdentity): void {
    const member = this.members.get(nodeId);
    if (member?.recorded.incarnation === incarnation && address !== undefined) {
      member.heard(address);
    }
  }

  /** Decides whether a dialer may use the id of a member. Accepts dialers that are not members. */
  judge(dialer: LocalIdentity): DialerVerdict {
    const { nodeId, incarnation, address } = dialer;
    const member = this.members.get(nodeId);
    if (member?.recorded.incarnation === incarnation) return member.judge(dialer);
    if (member === undefined && address !== undefined) this.storeUnknown(nodeId, address);
    return { type: 'accepted' };
  }

  /** The results of probing the addresses that `judge` or `answered` returned for this process. */
  checked(process: LocalIdentity, answers: readonly CheckedAddress[]): void {
    this.members.get(process.nodeId)?.checked(process, answers);
  }

  /**
   * The members whose recorded address or attributes are wrong, with the correct values. This node corrects its own
   * address only if it is the only member, or if another member now has its recorded address. Otherwise the others do that.
   * @param own this node's current identity
   */
  corrections({ members }: Configuration, own: LocalIdentity): readonly Member[] {
    const others = members.flatMap((member) => {
      const correction = this.members.get(member.id)?.correction;
      return correction === undefined ? [] : [{ ...member, ...correction }];
    });
    const self = members.find(({ id, incarnation }) => {
      return id === this.id && incarnation === own.incarnation;
    });
    if (self === undefined) return others;
    const isTaken = others.some((member) => member.address === self.address);
    const isOwnTask = isTaken || members.length === 1;
    const { attributes } = own;
    const address = (isOwnTask ? own.address : undefined) ?? self.address;
    const isRight = address === self.address && isDeepStrictEqual(attributes, self.attributes);
    return isRight ? others : [...others, { ...self, address, attributes }];
  }

  /**
   * These corrections are committed. They are not requested again for the same processes: if the record changes after
   * that, another member reaches them at another address, and the two would overwrite each other's records forever.
   */
  corrected(members: readonly Member[]): void {
    for (const { id, address } of members) this.members.get(id)?.corrected(address);
  }

  private storeUnknown(id: NodeId, address: string): void {
    this.unknown.delete(id);
    this.unknown.set(id, address);
    const [oldest] = this.unknown.keys();
    if (oldest !== undefined && this.unknown.size > MAX_UNKNOWN) this.unknown.delete(oldest);
  }
}
