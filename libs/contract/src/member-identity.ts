import type { Member } from './node.js';

type Identity = Pick<Member, 'id' | 'incarnation'>;
type Located = Identity & Pick<Member, 'address'>;

/** Whether both have the same id and volume. Without an incarnation, as in old recordings, only the ids are compared. */
export function isSameNode(a: Identity, b: Identity): boolean {
  return a.id === b.id && (!a.incarnation || !b.incarnation || a.incarnation === b.incarnation);
}

/** A warning for each former member that an added node at another address has replaced. That member may still be healthy. */
export function replacementWarnings(
  before: readonly Located[],
  added: readonly Located[],
): string[] {
  return added.flatMap((node) => {
    const { id, address } = node;
    const old = before.find((member) => member.id === id);
    if (old === undefined || old.address === address || isSameNode(old, node)) return [];
    return (
      `The node at ${address} has replaced the member ${id} at ${old.address}, which no longer counts towards the quorum. ` +
      `If that was a mistake, keep both nodes running, and run \`quorate members add ${id} ${old.address}\` with the --url of another member. ` +
      `Stop the node at ${address} only after that command has succeeded.`
    );
  });
}
