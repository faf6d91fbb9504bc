import { isDeepStrictEqual } from '../platform.js';
import type { Member } from '../core/configuration.js';
import type { RefusalCode } from '../transport/handshake.js';
import type { LocalIdentity } from '../transport/hello-parts.js';

/** The decision about a node that dials this one with a member's id. */
export type DialerVerdict =
  | { readonly type: 'accepted' }
  /**
   * It may run on a copy of the member's volume. Probe these addresses, and pass the responses to `checked`. Reject the
   * dialer until then: it tries again.
   */
  | { readonly type: 'unchecked'; readonly addresses: readonly string[] }
  /** The member itself responds at `original`, so the dialer runs on a copy of its volume. */
  | { readonly type: 'copy'; readonly original: string };

/** The node that responded at an address; null if none did. */
export interface CheckedAddress {
  readonly address: string;
  readonly identity: LocalIdentity | null;
}

/** The process that answers as the member. `run` is optional in a handshake. */
interface RunningMember {
  readonly address: string;
  readonly identity: LocalIdentity;
}

/** Refusals that prove that the node is not the member. After any other refusal it may be the member. */
const otherNodeRefusals: ReadonlySet<string> = new Set<RefusalCode>([
  'node-mismatch',
  'incarnation-mismatch',
  'cluster-mismatch',
]);

/** How many refused copies of one member are remembered. */
const maxCopies = 16;

interface Copy {
  readonly run: string;
  readonly address: string;
  readonly original: string;
}

/**
 * The current address of one member, and which process may use its id. Another address than the recorded one is only
 * used when the member does not answer at the recorded one.
 *
 * Deterministic, without I/O and without a clock.
 */
export class MemberAddress {
  /** The address at which to dial the member. */
  current: string;
  private running: RunningMember | null = null;
  private isConnected = false;
  /** The record has had the attributes from the handshake. After that, only the member knows whether they still hold. */
  private wasRecorded = false;
  /** At the last attempt, the member did not answer at its recorded address. */
  private recordedFailed = false;
  /** The recorded address was checked again after the member had answered at another one, and it was not there. */
  private isConfirmed = false;
  /** The `run` of the last dialer that was checked. undefined when the result of the check no longer holds. */
  private checkedRun: string | undefined;
  /** Processes that were refused as copies. They stay refused while the member is down: it has acknowledged more. */
  private copies: readonly Copy[] = [];
  /** The last correction that was recorded on this node's request. */
  private requested: { readonly run: string | undefined; readonly address: string } | null = null;

  /**
   * @param reported the address that the member itself reported when it dialled this node
   * @param listed its address in the list of initial members
   */
  constructor(
    public recorded: Member,
    private reported: string | undefined,
    private readonly listed: string | undefined,
  ) {
    this.current = recorded.address;
  }

  record(member: Member): void {
    const { address } = this.recorded;
    this.recorded = member;
    this.compareAttributes();
    if (member.address === address) return;
    this.recordedFailed = false;
    this.moveTo(member.address);
  }

  /** The address and attributes to record; undefined if the record is right, as far as this node knows. */
  get correction(): Pick<Member, 'address' | 'attributes'> | undefined {
    const { isConnected, isConfirmed, running, recorded, requested } = this;
    if (!isConnected || running === null) return undefined;
    const { run } = running.identity;
    const { attributes } = this.wasRecorded ? recorded : running.identity;
    const address = isConfirmed ? running.address : recorded.address;
    const isRight =
      address === recorded.address && isDeepStrictEqual(attributes, recorded.attributes);
    const isRepeated = requested?.address === address && requested.run === run;
    return isRight || isRepeated ? undefined : { address, attributes };
  }

  corrected(address: string): void {
    this.requested = { run: this.running?.identity.run, address };
  }

  /** @returns addresses to probe, as for `judge`: the recorded address may only have been unreachable for a moment */
  answered(address: string, identity: LocalIdentity): readonly string[] {
    const { recorded } = this;
    this.current = address;
    this.isConnected = true;
    this.isConfirmed = false;
    this.found(address, identity);
    return address === recorded.address ? [] : [recorded.address];
  }

  failed(address: string, refusal: string | null): void {
    if (refusal !== null && !otherNodeRefusals.has(refusal)) return;
    this.missed(address);
    if (this.current === address) this.moveTo(this.after(address));
  }

  closed(): void {
    const { address } = this.recorded;
    this.isConnected = false;
    this.setRunning(null);
    this.moveTo(this.recordedFailed ? this.after(address) : address);
  }

  /** The member has probed this node, and reported this address. */
  heard(address: string): void {
    if (this.running === null && !this.hasCopyAt(address)) this.reported = address;
  }

  judge({ run, address = this.recorded.address }: LocalIdentity): DialerVerdict {
    const { running, recorded } = this;
    // A process that sends no `run` cannot be checked.
    if (run === undefined) return { type: 'accepted' };
    const copy = this.copies.find((each) => each.run === run);
    if (copy !== undefined) return { type: 'copy', original: copy.original };
    const isChecked = this.checkedRun === run;
    const isExpected = running === null && (address === recorded.address || isChecked);
    if (running?.identity.run === run || isExpected) {
      this.reported = address;
      return { type: 'accepted' };
    }
    if (running !== null && isChecked) {
      const { address: original } = running;
      this.copies = [...this.copies, { run, address, original }].slice(-maxCopies);
      if (this.reported === address) this.reported = undefined;
      return { type: 'copy', original };
    }
    const addresses = new Set([recorded.address, running?.address ?? recorded.address]);
    return { type: 'unchecked', addresses: [...addresses] };
  }

  /** The results of probing the addresses that were returned for this process. */
  checked({ run, clusterId }: LocalIdentity, answers: readonly CheckedAddress[]): void {
    for (const { address, identity } of answers) {
      if (identity !== null && this.isMember(identity, clusterId)) {
        this.answeredCheck(address, identity);
        this.checkedRun = run;
        return;
      }
      // A busy process may answer the probe too late. It still runs as long as its connection is open.
      if (this.isConnected && address === this.current) continue;
      this.missed(address);
      this.isConfirmed = this.isConnected && this.recordedFailed;
    }
    if (this.running === null) this.checkedRun = run;
  }

  /** One process may have several addresses. If a different process answers at the recorded one, that is the member. */
  private answeredCheck(address: string, identity: LocalIdentity): void {
    if (address === this.recorded.address) this.recordedFailed = false;
    if (this.running !== null && this.running.identity.run === identity.run) return;
    this.moveTo(address);
    this.found(address, identity);
  }

  /** Whether this is the member. A copy of its volume that was recovered into a new cluster is not. */
  private isMember(identity: LocalIdentity, clusterId: string | null): boolean {
    const { id, incarnation } = this.recorded;
    const isOfCluster = identity.clusterId === null || identity.clusterId === clusterId;
    return identity.nodeId === id && identity.incarnation === incarnation && isOfCluster;
  }

  private moveTo(address: string): void {
    if (address === this.current) return;
    this.current = address;
    this.isConnected = false;
    this.setRunning(null);
  }

  private found(address: string, identity: LocalIdentity): void {
    this.setRunning({ address, identity });
    if (address !== this.recorded.address) return;
    this.recordedFailed = false;
    // The configuration decides which process is the member.
    this.copies = this.copies.filter(({ run }) => run !== identity.run);
  }

  private hasCopyAt(address: string | undefined): boolean {
    return this.copies.some((copy) => copy.address === address);
  }

  private missed(address: string): void {
    if (address === this.recorded.address) this.recordedFailed = true;
    if (address === this.running?.address) this.setRunning(null);
  }

  private setRunning(running: RunningMember | null): void {
    if (running?.identity.run !== this.running?.identity.run) this.checkedRun = undefined;
    this.running = running;
    this.wasRecorded = false;
    this.compareAttributes();
  }

  private compareAttributes(): void {
    const { running, recorded } = this;
    this.wasRecorded ||= isDeepStrictEqual(running?.identity.attributes, recorded.attributes);
  }

  /** The address to try after this one. */
  private after(address: string): string {
    const listed = this.hasCopyAt(this.listed) ? undefined : this.listed;
    const known = [this.recorded.address, this.reported, listed];
    const addresses = [...new Set(known.filter((each) => each !== undefined))];
    return addresses[addresses.indexOf(address) + 1] ?? this.recorded.address;
  }
}
