import type { NodeId } from '../../core/entry.js';
import { RaftError } from '../../errors.js';
import { changesFeature } from '../../node/features/support.js';
import type { RaftNode } from '../../node/raft-node.js';
import { encodeCommand } from '../commands.js';
import type { Proposer } from '../sending/proposer.js';
import type { TypedMachine } from '../typed-machine.js';
import type { OldCalls } from './interpreter.js';

/** How long a replica waits for a majority with one digest. Without one, the first replica to stop waiting decides. */
const majorityMs = 3000;
const pollMs = 10;

/** Resolves when the cluster has switched from calls to changes: see README.md. */
export async function switchToChanges(oldCalls: OldCalls, proposer: Proposer): Promise<void> {
  const { id: from, clock, node } = proposer;
  const digest = oldCalls.digest();
  await proposer.prepare(encodeCommand({ from, type: 'digest', digest }));
  const end = clock.now() + majorityMs;
  while (oldCalls.awaitsSwitch) {
    const common = majorityOf(oldCalls.digests, node.status.configuration.members.length);
    if (common === digest || (common === undefined && clock.now() >= end)) {
      await proposer.prepare(encodeCommand({ from, type: 'switch', digest }));
    } else await proposer.pause(pollMs);
  }
}

function majorityOf(digests: ReadonlyMap<NodeId, string>, members: number): string | undefined {
  const all = [...digests.values()];
  return all.find((digest) => all.filter((other) => other === digest).length > members / 2);
}

/** Why this replica may still need the old actions, although all members are upgraded. undefined if it does not. */
export function unfinishedSwitch(
  { oldCalls, history }: TypedMachine,
  { features, status }: Pick<RaftNode<unknown>, 'features' | 'status'>,
): string | undefined {
  const waitsForOthers = features.status.waiting.some(
    ({ feature, members }) => feature === changesFeature && members.length > 0,
  );
  const isDone =
    oldCalls.areOver && !oldCalls.awaitsSwitch && status.snapshotIndex >= history.switchedAt;
  if (waitsForOthers || isDone) return undefined;
  return `${status.id} has not finished the upgrade from Quorate 0.1: it compares its state with the others, and takes a snapshot.`;
}

export function stateDiffers(id: NodeId, other: NodeId): RaftError {
  const message =
    `${id} does not serve, because its state differs from that of ${other}. Before Quorate 0.2, each replica ran the ` +
    'actions itself, so a changed action, a clock or chance could cause this. Nothing was changed. To take the state of ' +
    `${other}: stop ${id}, move its data directory away, and start it again. Repair one replica at a time.`;
  return new RaftError('state-differs', message, { outcome: 'not-applied', retryable: false });
}
