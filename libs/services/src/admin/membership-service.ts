import type {
  MemberChange,
  MemberChanges,
  Probed,
  ProbeRequest,
  WriteQuery,
  Written,
} from '@quorate/contract';
import type { LocalIdentity, MembershipChanges, RaftNode } from '@quorate/raft';
import { urlOf } from '../requests/raft-http-error.js';

/** The members of the cluster. */
export class MembershipService {
  /** @param findPeer tries each address first, so that a client sees its errors instead of those of the library */
  constructor(
    private readonly node: Pick<RaftNode<unknown>, 'membership'>,
    private readonly findPeer?: (address: string) => Promise<LocalIdentity>,
  ) {}

  /** Resolves once all changes are committed. They are committed together. */
  async change(
    { changes, ...condition }: MemberChanges,
    { forward }: WriteQuery,
  ): Promise<Written> {
    const { findPeer } = this;
    const wanted = byKind(changes);
    if (findPeer !== undefined) {
      await Promise.all(wanted.add.map(({ address }) => findPeer(address)));
    }
    const { index, term } = await this.node.membership.change(wanted, {
      forward,
      ...condition,
    });
    return { index, term };
  }

  /** Returns the identity of the node at this address. */
  async probe({ address }: ProbeRequest): Promise<Probed> {
    const found = this.findPeer?.(address) ?? this.node.membership.probe(address);
    const { nodeId: id, clusterId, incarnation, attributes } = await found;
    return { id, clusterId, incarnation, url: urlOf(attributes) };
  }
}

/** Groups the changes by type, as the library expects them. */
function byKind(changes: readonly MemberChange[]): Required<MembershipChanges> {
  const idsOf = (kind: 'promote' | 'demote' | 'remove') =>
    changes.filter(({ type }) => type === kind).map(({ id }) => id);
  const add = changes
    .filter((change) => change.type === 'add')
    .map(({ id, address, learner = false }) => ({ id, address, learner }));
  return { add, promote: idsOf('promote'), demote: idsOf('demote'), remove: idsOf('remove') };
}
