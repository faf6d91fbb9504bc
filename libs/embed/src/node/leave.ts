import { type Member, RaftError, type RaftNode } from '@quorate/raft';
import { now } from '../real-timers.js';

type Node = RaftNode<unknown>;

/** The time limit of each of the two changes of the members. */
const changeMs = 10_000;
const probeMs = 2000;

/**
 * The first step of a member that leaves for good. It becomes a learner, which still serves its requests and jobs. From then
 * on, no majority needs it, even if it is killed. The change is made only with the configuration that was checked, so members
 * that leave at the same moment are checked one after the other.
 * @throws RaftError `last-voter`; `peer-unreachable` if the other voters would have no majority; the errors of an outage
 */
export async function giveUpVote(node: Node, isStopping: (id: string) => boolean): Promise<void> {
  const end = now() + changeMs;
  const limit = () => ({ timeoutMs: Math.max(Math.ceil(end - now()), 1) });
  while (!node.status.removed) {
    await node.barrier(limit());
    const { id, configuration } = node.status;
    const voters = configuration.members.filter(({ role }) => role === 'voter');
    const others = voters.filter((voter) => voter.id !== id);
    if (others.length < voters.length) await checkMajority(node, others, isStopping);
    try {
      await node.membership.demote(id, { expectedIndex: configuration.index, ...limit() });
      return;
    } catch (error) {
      const mayRepeat =
        error instanceof RaftError && (error.retryable || error.code === 'configuration-changed');
      if (!mayRepeat || now() >= end) throw error;
    }
  }
}

/** A connection stays open for a while after its peer hangs, so each voter must answer now. */
async function checkMajority(
  node: Node,
  others: readonly Member[],
  isStopping: (id: string) => boolean,
): Promise<void> {
  const { id, rolledBack } = node.status;
  const unchanged = `Nothing was changed, and ${id} keeps running.`;
  if (others.length === 0) {
    const message = `${id} cannot leave, because it is the last voter. ${unchanged} To shut the cluster down, stop this node without leaving.`;
    throw new RaftError('last-voter', message, { outcome: 'not-applied', retryable: false });
  }
  const answers = await Promise.all(
    others.map(({ address }) =>
      node.membership.probe(address, { timeoutMs: probeMs }).catch(() => null),
    ),
  );
  const missing = others
    .filter(
      (voter, n) =>
        answers[n]?.incarnation !== voter.incarnation ||
        isStopping(voter.id) ||
        rolledBack.includes(voter.id),
    )
    .map((voter) => voter.id);
  if (missing.length < others.length / 2) return;
  const message = `${id} cannot leave, because the other voters would have no majority. Down or stopping: ${missing.join(', ')}. ${unchanged} Start or remove these voters first.`;
  throw new RaftError('peer-unreachable', message, { outcome: 'not-applied', retryable: true });
}

/** The last step of a member that leaves for good. Resolves with null, or with the error that says what is left to do. */
export async function removeSelf(node: Node): Promise<RaftError | null> {
  const { id } = node.status;
  try {
    await node.membership.remove(id, { timeoutMs: changeMs });
    return null;
  } catch (cause) {
    if (!(cause instanceof RaftError)) throw cause;
    if (node.status.removed || cause.code === 'unknown-member') return null;
    const message = `${id} has stopped and has no vote, but may still be a member. Run: quorate members remove ${id}. Its own removal failed: ${cause.message}`;
    return new RaftError(cause.code, message, { outcome: 'unknown', retryable: false, cause });
  }
}
