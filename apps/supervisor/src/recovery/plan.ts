import { electorateOf, isQuorum, Member, type ReportedConfiguration } from '@quorate/contract';
import { z } from 'zod';
import type { RecoveryPlan } from '../data/data-directory.js';
import { SupervisorError } from '../errors.js';
import type { NodeProcess } from '../fleet/node-process.js';

/** The part of the report of `recover` without `--reason` that the plan depends on. */
export const LogReport = z.object({
  id: z.string(),
  clusterId: z.string(),
  members: z.array(
    Member.pick({ id: true, address: true, role: true }).extend({
      /** Whether a learner becomes a voter when it has caught up. */
      promote: z.boolean().optional(),
    }),
  ),
  last: z.object({ term: z.number(), index: z.number() }),
});
export type LogReport = z.infer<typeof LogReport>;

type LocalNode = Pick<NodeProcess, 'id' | 'place' | 'removed' | 'clusterId'>;
type Configuration = Omit<ReportedConfiguration, 'configurationIndex'>;

/**
 * Allows a recovery only if this cluster can never have a quorum again. A voter with its data counts even if it is
 * stopped, paused or cut off, and so does one whose volume cannot be read now.
 * @throws SupervisorError `conflict`
 */
export function checkQuorumIsLost(configuration: Configuration, nodes: readonly LocalNode[]): void {
  const { clusterId, members, outgoing } = configuration;
  const foreign = [...members, ...(outgoing ?? [])].find(
    ({ id, address }) =>
      !nodes.some(({ place }) => place.id === id && address.endsWith(`:${place.raftPort}`)),
  );
  if (foreign) {
    throw refusal(
      `The supervisor does not run the member ${foreign.id}, which may have newer data.`,
    );
  }
  const holders = nodes
    .filter((node) => node.clusterId === clusterId || node.clusterId === undefined)
    .map(({ id }) => id);
  if (!isQuorum(electorateOf(configuration), holders)) return;
  throw refusal(
    'A majority of the voters still has its data. If there is no leader, start or resume these nodes, and heal their links.',
  );
}

/**
 * Chooses the member with the newest log (Raft paper §5.4.1), the members that join it, and their roles.
 * @param logs of the nodes that have data and are not removed
 * @param reported the last configuration that a running node has reported
 * @throws SupervisorError `conflict`
 */
export function planRecovery(
  logs: readonly LogReport[],
  nodes: readonly LocalNode[],
  reported: ReportedConfiguration | null,
): Pick<RecoveryPlan, 'survivor' | 'rejoin' | 'learners'> {
  const isVoter = ({ id, members }: LogReport) =>
    Number(members.some((member) => member.id === id && member.role === 'voter'));
  const newestFirst = logs.toSorted(
    (a, b) => b.last.term - a.last.term || b.last.index - a.last.index || isVoter(b) - isVoter(a),
  );
  const [newest] = newestFirst;
  const isListed = (id: string) => newest?.members.some((member) => member.id === id) ?? false;
  const survivor = newestFirst.find(({ id }) => isListed(id));
  if (!newest || !survivor) throw refusal('No member has data to recover from.');
  const { clusterId, last } = newest;
  const stranger = logs.find((log) => log.clusterId !== clusterId);
  if (stranger) {
    throw refusal(`${newest.id} and ${stranger.id} have the data of different clusters.`);
  }
  checkQuorumIsLost(configurationIn(newest, reported), nodes);

  // The entry that added a member can be lost with the other volumes.
  const joinedLater = ({ place: { membership } }: LocalNode) =>
    membership?.clusterId === clusterId && membership.index > last.index;
  const rejoin = nodes
    .filter((node) => node.id !== survivor.id && !node.removed)
    .filter((node) => isListed(node.id) || joinedLater(node));
  // An earlier recovery may have been interrupted before it restored these roles.
  const pending = nodes.filter(({ place }) => place.toBeLearner).map(({ id }) => id);
  const learners = [...new Set([...learnersIn(newest, reported), ...pending])];
  return { survivor: survivor.id, rejoin: rejoin.map(({ id }) => id), learners };
}

/** The members that are meant to stay learners. The last change of a role may be in no log. */
function learnersIn(log: LogReport, reported: ReportedConfiguration | null): string[] {
  const isNewer =
    reported?.clusterId === log.clusterId && reported.configurationIndex > log.last.index;
  const isCatchingUp = (id: string) => log.members.some((one) => one.id === id && one.promote);
  return (isNewer ? reported : log).members
    .filter(({ id, role }) => role === 'learner' && !isCatchingUp(id))
    .map(({ id }) => id);
}

/** A log's report merges the halves of a joint configuration, which only a node's status tells apart. */
function configurationIn(log: LogReport, reported: Configuration | null): Configuration {
  if (reported?.outgoing && reported.clusterId === log.clusterId) return reported;
  const members = log.members.map((member) => ({ ...member, url: null }));
  return { clusterId: log.clusterId, members, outgoing: null };
}

export function refusal(reason: string): SupervisorError {
  const message = `The cluster was not recovered. ${reason} Nothing was changed. See docs/operations/repair.md.`;
  return new SupervisorError('conflict', message);
}
