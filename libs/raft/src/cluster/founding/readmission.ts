import { findMember, type Member, type PlacedConfiguration } from '../../core/configuration.js';
import type { NodeId } from '../../core/entry.js';
import { asksToReturn } from '../../transport/handshake.js';
import type { LocalIdentity, HelloTarget } from '../../transport/hello-parts.js';
import type { Reply } from './rule.js';

export interface ReadmissionPorts {
  clusterId(): string | null;
  configuration(): PlacedConfiguration;
  leader(): NodeId | null;
  isConnected(peer: NodeId): boolean;
  /** Asks which node answers at an address. Calls `done` once. */
  probe(address: string, done: (reply: Reply) => void): void;
  /**
   * Replaces the member's old volume by the new one, if the configuration has not changed since. Calls `done` with null
   * when that is committed, or with the reason why it failed.
   */
  replace(
    member: Member,
    by: LocalIdentity,
    configuration: PlacedConfiguration,
    done: (error: string | null) => void,
  ): void;
  takesBack(id: NodeId): void;
  refuses(id: NodeId, reason: string): void;
}

/** A node probes the others every second. After this number of probes, a follower asks the leader to add it again. */
const probesBeforeFollower = 3;

/**
 * Adds members again that have lost their volume. Such a node has a new volume and a list of initial members. It probes
 * these, and the members that have dialled it. It joins like any new server, but only if its old volume is not in use.
 */
export class Readmission {
  private readonly underWay = new Set<NodeId>();
  /** How often each of them has probed this follower. */
  private readonly probes = new Map<NodeId, number>();

  constructor(
    private readonly id: NodeId,
    private readonly ports: ReadmissionPorts,
  ) {}

  /** Another node has identified itself. `to` is null for a probe. */
  greeted(from: LocalIdentity, to: HelloTarget | null): void {
    const { ports, underWay } = this;
    const configuration = ports.configuration();
    const member = findMember(configuration, from.nodeId);
    if (to !== null || member === undefined || member.incarnation === from.incarnation) return;
    // A node with an empty log can have this cluster's id already, if it has voted for a candidate. The candidate's
    // configuration contained the new volume, but was never committed.
    const isFree = from.clusterId === null || from.clusterId === ports.clusterId();
    if (!isFree || !asksToReturn(from) || underWay.has(member.id)) return;
    if (!this.isResponsible(member.id)) return;

    this.probes.delete(member.id);
    underWay.add(member.id);
    const end = () => underWay.delete(member.id);
    const refuse = (reason: string) => {
      end();
      ports.refuses(member.id, reason);
    };
    const inUse = `${member.id} still runs with its old volume at ${member.address}: give the new node a different id`;
    if (ports.isConnected(member.id)) {
      refuse(inUse);
      return;
    }
    ports.probe(member.address, (reply) => {
      if ('identity' in reply && reply.identity.incarnation === member.incarnation) {
        refuse(inUse);
        return;
      }
      ports.takesBack(member.id);
      ports.replace(member, from, configuration, (error) => {
        if (error === null) end();
        else refuse(error);
      });
    });
  }

  /**
   * Whether this node handles the request. Normally the leader does. A follower only does if the leader has not
   * reacted: the leader may not be in the node's list, or may run an older version.
   */
  private isResponsible(prober: NodeId): boolean {
    const leader = this.ports.leader();
    if (leader === null || leader === this.id) return leader !== null;
    const probes = (this.probes.get(prober) ?? 0) + 1;
    this.probes.set(prober, probes);
    return probes > probesBeforeFollower;
  }
}
