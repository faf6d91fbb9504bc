import { shellWord, withVariables } from '@quorate/contract';
import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import { allVoters } from '../../../history/cluster/configuration.js';
import { emptiedVoters } from '../../../history/cluster/volumes.js';
import { list, verb } from '../../../text/phrases.js';

export interface RepairStep {
  readonly text: string;
  readonly commands?: readonly string[];
}

/** Where the dashboard server runs. */
export interface Machine {
  /** The data directory of the local cluster. */
  readonly dataDir: string;
  readonly isOnWindows: boolean;
}

/** The members whose processes the supervisor does not control. */
export function foreignMembers({ configuration, nodes }: ClusterView): string[] {
  return [...configuration.members, ...configuration.leaving]
    .map(({ id }) => id)
    .filter((id) => !nodes.some((node) => node.id === id && node.process !== null));
}

/** The voters that do not respond, and may still have their data. */
export function votersToStart(view: ClusterView): string[] {
  const emptied = emptiedVoters(view);
  return allVoters(view.configuration).filter(
    (id) =>
      !emptied.includes(id) &&
      !view.nodes.some((node) => node.id === id && node.liveness === 'live'),
  );
}

/**
 * The steps of a manual recovery from the running member with the newest log (Raft paper §5.4.1).
 * null if no running member has the data.
 */
export function recoverySteps(view: ClusterView, machine: Machine): RepairStep[] | null {
  const { members, clusterId, voters } = view.configuration;
  const holders = members
    .flatMap((member) => {
      const node = view.nodes.find(({ id }) => id === member.id);
      const status = node?.liveness === 'live' ? node.status : null;
      return status?.clusterId === clusterId ? { ...member, status, process: node?.process } : [];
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
  const otherIds = others.map((member) => member.id);
  const variables = {
    RAFT_NODE_ID: id,
    ...(survivor.process && { RAFT_VOLUME_DIR: `${machine.dataDir}/volumes/${id}` }),
  };
  const recover = "npx quorate recover --reason 'the quorum is lost'";
  const url = survivor.process?.url ?? survivor.url;
  const change = (...words: string[]) =>
    ['npx quorate members', ...[...words, ...(url ? ['--url', url] : [])].map(shellWord)].join(' ');
  return [
    { text: `Stop ${list(holders.map((holder) => holder.id))}.` },
    {
      text:
        `Recover ${id}, and no other node. Of the running members, it has the newest log.` +
        (survivor.process
          ? ''
          : ` Run this in its working directory, with its variables. If it has a configuration file, add --config FILE.`),
      commands: [withVariables(variables, recover, machine.isOnWindows)],
    },
    { text: `Start ${id} at its old address, ${survivor.address}, and check its data.` },
    {
      text:
        `Start ${list(otherIds)} with ${verb(otherIds, 'an empty volume', 'empty volumes')}, and without RAFT_BOOTSTRAP. ` +
        `Keep any old volume: it may have writes that ${id} lacks. Then restore the membership:`,
      commands: [
        ...others.map((member) =>
          change(
            'add',
            member.id,
            member.address,
            ...(member.role === 'learner' ? ['--learner'] : []),
          ),
        ),
        ...(survivor.role === 'learner' ? [change('demote', id)] : []),
      ],
    },
  ];
}
