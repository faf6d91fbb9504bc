import type { Member } from '../core/configuration.js';
import { CannotApplyError } from '../errors.js';
import type { LocalIdentity } from '../transport/hello-parts.js';

type Announced = Pick<Member, 'attributes'>;

/**
 * Why a node cannot share a cluster with the others; null if it can.
 *
 * A node may announce what it runs, in words, as the attribute `quorateKind`. A node of another
 * kind would become a voter, and then stop at the first command that it cannot apply. A node
 * without the attribute fits any cluster.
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

/**
 * Stops another kind of program before it replays a member's volume. Its error at the first
 * command would advise skipping that command.
 * @param recorded this node in the configuration of its volume
 * @throws CannotApplyError
 */
export function mustKeepKind({ attributes }: Announced, recorded: Member | undefined): void {
  const [kind, former] = [attributes.quorateKind, recorded?.attributes.quorateKind];
  if (kind === undefined || former === undefined || kind === former) return;
  throw new CannotApplyError(
    `this node runs ${kind}, but its volume belongs to a program with ${former}. Nothing was changed. Start that program, or give this node another volume.`,
  );
}
