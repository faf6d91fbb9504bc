import type { NodeId } from '../../core/entry.js';
import { RaftError } from '../../errors.js';
import { encodeCommand } from '../commands.js';
import type { Proposer } from '../sending/proposer.js';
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

export function stateDiffers(id: NodeId, other: NodeId): RaftError {
  const message =
    `${id} does not serve, because its state differs from that of ${other}. Before Quorate 0.2, each replica ran the ` +
    'actions itself, so a changed action, a clock or chance could cause this. Nothing was changed. To take the state of ' +
    `${other}: stop ${id}, move its data directory away, and start it again. Repair one replica at a time.`;
  return new RaftError('state-differs', message, { outcome: 'not-applied', retryable: false });
}
