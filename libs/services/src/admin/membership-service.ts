import {
  type MemberChange,
  type MemberChanges,
  type MembersChanged,
  type Probed,
  type ProbeRequest,
  replacementWarnings,
  type WriteQuery,
} from '@quorate/contract';
import { HttpError } from '@quorate/http';
import type { LocalIdentity, MembershipChanges, RaftNode } from '@quorate/raft';
import { knownHttpError, urlOf } from '../requests/raft-http-error.js';
import type { RequestContext } from '../requests/request-context.js';

/** The members of the cluster. */
export class MembershipService {
  /** @param findPeer tries each address first, so that a client sees its errors instead of those of the library */
  constructor(
    private readonly node: Pick<RaftNode<unknown>, 'membership' | 'status'>,
    private readonly findPeer?: (address: string) => Promise<LocalIdentity>,
    private readonly warn?: (text: string) => void,
  ) {}

  /** Resolves once all changes are committed. They are committed together. `signal` stops further attempts. */
  async change(
    { signal }: RequestContext,
    { changes, ...condition }: MemberChanges,
    { forward }: WriteQuery,
  ): Promise<MembersChanged> {
    const wanted = byKind(changes);
    const { findPeer } = this;
    const { members } = this.node.status.configuration;
    const added = findPeer
      ? await Promise.all(
          wanted.add.map(async (member) => ({
            ...member,
            incarnation: (await findPeer(member.address)).incarnation,
          })),
        )
      : [];
    const warnings = replacementWarnings(members, added);
    const { index, term } = await this.node.membership
      .change(wanted, { forward, ...condition, ...(signal && { signal }) })
      .catch((error: unknown) => this.#failWith(warnings, error));
    for (const text of warnings) this.warn?.(text);
    return { index, term, ...(warnings.length > 0 && { warnings }) };
  }

  /** Adds the warnings to an unknown outcome. A member that is itself replaced never learns that the change was committed. */
  #failWith(warnings: readonly string[], cause: unknown): never {
    const known = knownHttpError(cause);
    if (known?.body.outcome !== 'unknown' || warnings.length === 0) throw cause;
    const text = `Check \`quorate members\` at another member, because this may have happened: ${warnings.join(' ')}`;
    this.warn?.(text);
    const message = `${known.body.message} ${text}`;
    throw new HttpError(known.status, { ...known.body, message }, { cause });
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
