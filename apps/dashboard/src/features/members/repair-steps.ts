import { type Member, posixWord, powerShellString, withVariables } from '@quorate/contract';
import { isQuorum } from '../../history/cluster/quorum.js';
import { clusterInVolume } from '../../history/cluster/volumes.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import { list, verb } from '../../text/phrases.js';
import type { RepairPlan } from './logic/repair-plan.js';

type Step = RepairPlan['steps'][number];
type Known = Pick<Cluster, 'present' | 'machine' | 'hasStore'>;

/**
 * A recovery from the running member with the newest log (Raft paper §5.4.1). null if no running
 * member has the data.
 */
export function recoveryPlan(known: Known): RepairPlan | null {
  const { members, clusterId, voters } = known.present.configuration;
  const holders = members
    .flatMap((member) => {
      const node = nodeOf(member.id, known);
      const status = node?.liveness === 'live' ? node.status : null;
      return status?.clusterId === clusterId ? { ...member, status } : [];
    })
    .sort(
      (a, b) =>
        b.status.lastTerm - a.status.lastTerm ||
        b.status.lastIndex - a.status.lastIndex ||
        Number(voters.includes(b.id)) - Number(voters.includes(a.id)),
    );
  const [survivor] = holders;
  if (!survivor) return null;
  const { id } = survivor;
  const others = members.filter((member) => member.id !== id);
  // A member that this page cannot reach may be part of a working quorum.
  const mayRun = members.filter(
    (one) => mayHaveData(one, known) && nodeOf(one.id, known)?.liveness !== 'dead',
  );
  const steps = [
    {
      text: 'Check the quorum. If one of these commands succeeds, do not recover.',
      commands: mayRun.filter(({ url }) => url).map((member) => sentTo(member, known, 'health')),
    },
    { text: `Stop ${list(idsOf(holders))}.` },
    offlineStep(
      `Recover ${id}, and no other node. Of the running members, it has the newest log.`,
      "npx quorate recover --reason 'the quorum is lost'",
      id,
      known,
    ),
    { text: `Start ${id} at its old address, ${survivor.address}, and check its data.` },
    ...keepingSteps(others, known),
    rejoiningStep(survivor, others, known),
  ];
  const warning = `A recovery loses the writes that only the other nodes have, and applies uncommitted ones.${leasesEnd(known)}`;
  const lost = { clusterId, compared: idsOf(holders) };
  return { warning, steps, members, emptied: idsOf(others), lost };
}

/**
 * Gives all members the state that the members `right` had at the log index `index`. If those are
 * a quorum, they have every committed write, so it is safe to empty the others.
 */
export function differencePlan(right: string[], index: number, known: Known): RepairPlan | null {
  const { electorate, members } = known.present.configuration;
  const source = members.find(({ id }) => right.includes(id));
  if (!source) return null;
  if (isQuorum(electorate, right)) {
    const wrong = members.filter(({ id }) => !right.includes(id));
    const steps = [
      { text: `Stop ${list(idsOf(wrong))}, and wait until another member leads.` },
      ...keepingSteps(wrong, known),
      rejoiningStep(source, wrong, known),
    ];
    const warning = `A quorum has the right state, so it is safe to empty only ${list(idsOf(wrong))}. Compare again afterwards.`;
    return { warning, steps, members, emptied: idsOf(wrong) };
  }
  const { id } = source;
  const file = `index-${index}.snapshot`;
  const others = members.filter((member) => member !== source);
  const steps = [
    {
      text: `Stop all writes, and back up ${id} while it runs.`,
      commands: [sentTo(source, known, 'snapshot', file, '--stale')],
    },
    { text: `Only if that has succeeded, stop ${list(idsOf(members))}.` },
    ...keepingSteps(members, known),
    offlineStep(
      `Restore ${id}, with that file in the current directory.`,
      `npx quorate restore ${file}`,
      id,
      known,
    ),
    { text: `Start ${id} at its old address, ${source.address}.` },
    rejoiningStep(source, others, known),
  ];
  const warning = `No quorum has this state, so the cluster must be restored from ${id}. That loses what only the other nodes have.${leasesEnd(known)}`;
  return { warning, steps, members, emptied: idsOf(members) };
}

/** A command that works on the volume of a stopped node. */
function offlineStep(text: string, command: string, id: string, known: Known): Step {
  const volume = volumeOf(id, known);
  const variables = { RAFT_NODE_ID: id, ...(volume && { RAFT_VOLUME_DIR: volume }) };
  const place = ` Run this in its working directory, with its variables. If it has a configuration file, add --config FILE.`;
  return {
    text: volume ? text : text + place,
    commands: [withVariables(variables, command, known.machine.isOnWindows)],
  };
}

/** Empties the volumes without deleting anything. */
function keepingSteps(members: readonly Member[], known: Known): Step[] {
  const ids = idsOf(members.filter((member) => mayHaveData(member, known)));
  const byHand = ids.filter((id) => !volumeOf(id, known));
  const suffix = `.old-${known.present.configuration.clusterId?.slice(0, 8)}`;
  const word = known.machine.isOnWindows ? powerShellString : posixWord;
  const commands = ids
    .flatMap((id) => volumeOf(id, known) ?? [])
    .map((volume) => `mv ${word(volume)} ${word(volume + suffix)}`);
  const text =
    `Keep the old ${verb(ids, 'volume', 'volumes')} of ${list(ids)}, which may have data that no other node has.` +
    (byHand.length > 0
      ? ` For ${list(byHand)}, move everything in the volume’s directory (RAFT_VOLUME_DIR) to another place.`
      : '');
  return ids.length > 0 ? [{ text, commands }] : [];
}

function rejoiningStep(source: Member, others: readonly Member[], known: Known): Step {
  const toStart = idsOf(
    others.filter((one) => mayHaveData(one, known) || nodeOf(one.id, known)?.liveness !== 'live'),
  );
  const start = `Start ${list(toStart)} with ${verb(toStart, 'an empty volume', 'empty volumes')}, and without RAFT_BOOTSTRAP. Then restore`;
  const change = (...words: string[]) => sentTo(source, known, 'members', ...words);
  return {
    text: `${toStart.length > 0 ? start : 'Restore'} the membership:`,
    commands: [
      ...others.map(({ id, address, role }) =>
        change('add', id, address, ...(role === 'learner' ? ['--learner'] : [])),
      ),
      ...(source.role === 'learner' ? [change('demote', source.id)] : []),
    ],
  };
}

/** A command line that calls this member. */
function sentTo(member: Member, known: Known, ...words: string[]): string {
  const url = nodeOf(member.id, known)?.process?.url ?? member.url;
  return ['npx', 'quorate', ...words, ...(url ? ['--url', url] : [])].map(posixWord).join(' ');
}

function mayHaveData({ id }: Member, known: Known): boolean {
  const node = nodeOf(id, known);
  return !node || clusterInVolume(node) !== null;
}

/** Only the volumes of the local cluster are known. */
const volumeOf = (id: string, known: Known) =>
  nodeOf(id, known)?.process ? `${known.machine.dataDir}/volumes/${id}` : null;

const nodeOf = (id: string, { present }: Known) => present.nodes.find((node) => node.id === id);
const idsOf = (members: readonly Member[]) => members.map(({ id }) => id);
const leasesEnd = ({ hasStore }: Known) => (hasStore ? ' All leases end.' : '');
