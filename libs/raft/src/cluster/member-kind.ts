import type { Member } from '../core/configuration.js';
import type { LocalIdentity } from '../transport/hello-parts.js';

type Announced = Pick<Member, 'attributes'>;

/**
 * Why a node cannot share a cluster with the others; null if it can.
 *
 * A node may announce what it runs, in words, as the attribute `quorateKind`. A node of another kind
 * would become a voter, and then stop at the first command that it cannot apply. A node without
 * the attribute fits any cluster.
 */
export function whyOtherKind(
  { nodeId, attributes }: Pick<LocalIdentity, 'nodeId' | 'attributes'>,
  others: readonly Announced[],
): string | null {
  const { quorateKind: kind } = attributes;
  const other = others
    .map((node) => node.attributes.quorateKind)
    .find((each) => each !== undefined && each !== kind);
  if (kind === undefined || other === undefined) return null;
  return `${nodeId} runs ${kind}, but another member runs ${other}, so they cannot apply each other's commands. Start the same program on all nodes`;
}
