import type { MemberChange } from '@quorate/contract';
import { candidatesOf, configurationIndex, memberStatus } from './logic/candidates.js';
import { gradeOf } from '../../actions/what-if/grade.js';
import { ifTransferred, ifMembers, type WhatIf } from '../../actions/what-if/what-if.js';
import type { ClusterView } from '../../history/cluster/cluster-view.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import type { Notices } from '../../state/notices.svelte.js';
import type { Membership } from './membership.svelte.js';
import type { JoinWizard } from './state/join-wizard.svelte.js';
import { action, type Action, type Confirm } from '../../actions/action.js';
import { actionWords } from '../../actions/words.js';
import { impactWords } from '../../actions/impact-words.js';

interface Dependencies {
  readonly cluster: Cluster;
  readonly joinWizard: JoinWizard;
  readonly membership: Membership;
  readonly notices: Notices;
}

/** Actions that change the membership, and leadership transfers. */
export function memberActions(deps: Dependencies): Action[] {
  const { present } = deps.cluster;
  const { members } = present.configuration;
  if (members.length === 0) return bootstrapActions(deps);
  return [
    ...(deps.cluster.runsElsewhere ? [] : [addNode(deps)]),
    ...candidatesOf(present).map(({ id, address }) => joining(id, address, deps)),
    ...members.flatMap(({ id, role }) =>
      role === 'learner'
        ? [changing('promote', id, deps), changing('remove', id, deps)]
        : [...handover(id, deps), changing('demote', id, deps), changing('remove', id, deps)],
    ),
  ];
}

function addNode({ cluster, joinWizard, notices }: Dependencies): Action {
  const { present } = cluster;
  return action({
    id: 'add-node',
    group: 'member',
    name: 'Add a node',
    busy: joinWizard.isAdding ? 'Adding a node…' : null,
    unavailable:
      present.supervisor === 'open' ? whyNoChange(present) : 'The supervisor does not answer.',
    run: () => void joinWizard.startAndJoin((problem) => notices.add({ kind: 'failed', problem })),
  });
}

/** A blank node can become the first member of a new cluster. */
function bootstrapActions(deps: Dependencies): Action[] {
  return deps.cluster.present.nodes
    .filter(({ membership, liveness }) => membership === 'blank' && liveness === 'live')
    .map(({ id }) =>
      action({
        id: `bootstrap:${id}`,
        group: 'member',
        node: id,
        key: 'j',
        label: 'Make it the first member',
        name: `Make ${id} the first member`,
        busy: deps.membership.isPending('bootstrap', id) ? `${id} is creating a cluster…` : null,
        run: () => void deps.membership.bootstrap(id),
      }),
    );
}

/** A node joins as a learner, which cannot endanger the quorum, so no confirmation is needed. */
function joining(id: string, address: string, deps: Dependencies): Action {
  return action({
    id: `join:${id}`,
    group: 'member',
    node: id,
    key: 'j',
    label: 'Join',
    name: `Join ${id}`,
    busy: deps.membership.isPending('add', id) ? `Joining ${id}…` : null,
    unavailable: whyNoChange(deps.cluster.present),
    run: () => void deps.membership.change([{ type: 'add', id, address }]),
  });
}

function changing(type: 'promote' | 'demote' | 'remove', id: string, deps: Dependencies): Action {
  const { present } = deps.cluster;
  const words = actionWords.members[type];
  const changes: readonly MemberChange[] = [{ type, id }];
  const isOnlyVoter = present.configuration.members.every(
    (one) => one.id === id || one.role !== 'voter',
  );
  return action({
    id: `${type}:${id}`,
    group: 'member',
    node: id,
    label: words.label,
    name: words.name(id),
    loses: type === 'remove',
    confirm: memberConfirm(ifMembers(present, changes), words.confirm(id), id),
    busy: deps.membership.isPending(type, id) ? words.busy(id) : null,
    unavailable: isOnlyVoter ? 'A cluster needs one voter.' : whyNoChange(present),
    run: () => void deps.membership.change(changes, configurationIndex(present)),
  });
}

/** Transfers leadership to another voter. Needs a leader. */
function handover(id: string, deps: Dependencies): Action[] {
  const { present } = deps.cluster;
  const { leader } = present.leadership;
  if (leader === null || leader === id) return [];
  const live = present.nodes.some(
    (node) => node.id === id && (node.liveness === 'live' || node.isHeardByPeers),
  );
  return [
    action({
      id: `transfer:${id}`,
      group: 'member',
      node: id,
      key: 'l',
      label: 'Hand leadership over',
      name: `Hand leadership over to ${id}`,
      confirm: memberConfirm(ifTransferred(present, id), `Hand over to ${id}`, id),
      busy: deps.membership.isPending('transfer', id) ? `Handing over to ${id}…` : null,
      unavailable: live ? whyNoChange(deps.cluster.present) : `${id} is not up.`,
      run: () => void deps.membership.transfer(id),
    }),
  ];
}

/** The confirmation of a membership change. */
export function memberConfirm(whatIf: WhatIf, name: string, word: string): Confirm {
  const { before, after } = whatIf;
  const leaderGoes = before.leader !== null && after.leader === null;
  const impact = [
    ...(leaderGoes ? [`${before.leader} leads; another must be elected.`] : []),
    impactWords.remaining(after),
  ];
  return { grade: gradeOf(whatIf), name, impact: impact.join(' '), whatIf, word };
}

/** Why the membership cannot change now; null when it can. */
export function whyNoChange(present: ClusterView): string | null {
  const status = memberStatus(present);
  if (status === null) return 'No member is up.';
  if (!present.leadership.confirmed) return 'There is no leader: the membership cannot change.';
  return status.configurationCommitted && status.outgoing === null
    ? null
    : 'An earlier change of the membership is not committed yet.';
}
