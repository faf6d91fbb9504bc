import { type ProcessAction, processControlObstacle } from '@quorate/contract';
import { ifWiped } from '../../actions/what-if/if-wiped.js';
import { impactOf } from '../../actions/what-if/impact.js';
import type { ClusterView } from '../../history/cluster/cluster-view.js';
import { isListed } from '../../history/cluster/configuration.js';
import type { NodeView } from '../../history/cluster/node-view.js';
import { clusterInVolume } from '../../history/cluster/volumes.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import type { NodeCommands } from '../../state/node-commands.svelte.js';
import { action, type Action, type Confirm } from '../../actions/action.js';
import { impactText, wipeText } from '../../actions/impact-texts.js';

interface Dependencies {
  readonly cluster: Cluster;
  readonly nodeCommands: NodeCommands;
}

const commands: Record<ProcessAction, { label: string; doing: string; key: string | null }> = {
  pause: { label: 'Pause', doing: 'Pausing', key: 'p' },
  resume: { label: 'Resume', doing: 'Resuming', key: 'p' },
  restart: { label: 'Restart', doing: 'Restarting', key: 'r' },
  start: { label: 'Start', doing: 'Starting', key: 'r' },
  stop: { label: 'Stop', doing: 'Stopping', key: 's' },
  kill: { label: 'Kill', doing: 'Killing', key: 'k' },
  wipe: { label: 'Wipe', doing: 'Wiping', key: null },
};

const startAdvice = 'its service manager can start it, or you can run its command again.';

/** Actions on node processes. The supervisor performs them for its own nodes, and any other node for itself. */
export function processActions(deps: Dependencies): Action[] {
  return deps.cluster.present.nodes.flatMap((node) => [
    ...possible(node).map((command) => processAction(command, node, deps)),
    ...(isForgettable(node, deps.cluster.present) ? [forgetting(node, deps)] : []),
  ]);
}

/** Data can be wiped only while the node is down. */
function possible({ process }: NodeView): readonly ProcessAction[] {
  switch (process?.state) {
    case 'running':
    case 'starting':
      return ['pause', 'restart', 'stop', 'kill'];
    case 'paused':
      return ['resume', 'kill'];
    case 'stopping':
      return ['kill'];
    case 'exited':
      return ['start', 'wipe'];
    case undefined:
      return ['restart', 'kill'];
  }
}

function processAction(command: ProcessAction, node: NodeView, deps: Dependencies): Action {
  const { label, doing, key } = commands[command];
  const unavailable = whyUnavailable(node, deps);
  const menuOnly = !node.process && unavailable !== null;
  return action({
    id: `${command}:${node.id}`,
    group: 'node',
    node: node.id,
    label,
    name: `${label} ${node.id}`,
    key: menuOnly ? null : key,
    menuOnly,
    loses: command === 'wipe',
    confirm: confirmation(command, node, deps),
    busy: deps.nodeCommands.pending(node.id) === command ? `${doing} ${node.id}…` : null,
    unavailable,
    run: () => void deps.nodeCommands.perform(node.id, command),
  });
}

function whyUnavailable(
  { id, process, liveness, status }: NodeView,
  deps: Dependencies,
): string | null {
  const { supervisor, recovery } = deps.cluster.present;
  if (recovery && recovery.step !== 'done') return 'The recovery has to finish first.';
  if (process) return supervisor === 'open' ? null : 'The supervisor is not responding.';
  if (liveness === 'live') return processControlObstacle(id, status?.processControl);
  return `${id} does not report to this page. If it is down, ${startAdvice}`;
}

/** Only a stopped node that is known to be no member can be deleted. The supervisor checks too. */
function isForgettable(node: NodeView, { configuration }: ClusterView): boolean {
  if (node.process?.state !== 'exited' || isListed(node.id, configuration)) return false;
  if (node.membership === 'removed') return true;
  return configuration.members.length > 0 && clusterInVolume(node) === null;
}

/** Also deletes the node's data. */
function forgetting(node: NodeView, deps: Dependencies): Action {
  const { id } = node;
  return action({
    id: `forget:${id}`,
    group: 'node',
    node: id,
    label: 'Delete node',
    name: `Delete node ${id}`,
    loses: true,
    confirm: {
      grade: 'dialog',
      name: `Delete node ${id}`,
      impact: `${id} is not a member. Its data is deleted, and it disappears from this page.`,
      whatIf: null,
      word: id,
    },
    busy: deps.nodeCommands.pending(id) === 'forget' ? `Deleting ${id}…` : null,
    unavailable: whyUnavailable(node, deps),
    run: () => void deps.nodeCommands.perform(id, 'forget'),
  });
}

/** One click starts or resumes a supervisor's node again, so there only the loss of the quorum or of data needs a confirmation. */
function confirmation(command: ProcessAction, node: NodeView, deps: Dependencies): Confirm | null {
  if (command === 'start' || command === 'resume') return null;
  if (command === 'wipe') return wipeConfirmation(node, deps);
  const impact = impactOf(node, deps.cluster.present, deps.nodeCommands.busyNodes);
  if (node.process && impact.whatIf.after.tolerance >= 0) return null;
  const staysDown = !node.process && command === 'kill';
  const warning = staysDown ? ` This page cannot start ${node.id} again: ${startAdvice}` : '';
  return {
    grade: staysDown && impact.grade === 'click' ? 'dialog' : impact.grade,
    name: `Confirm ${command} ${node.id}`,
    impact: impactText(impact) + warning,
    whatIf: null,
    word: node.id,
  };
}

function wipeConfirmation(node: NodeView, { cluster }: Dependencies): Confirm {
  const after = ifWiped(node, cluster.present);
  return {
    grade: after.outcome === 'nothing' ? 'click' : 'typed',
    name: `Confirm wipe ${node.id}`,
    impact: wipeText(node.id, after),
    whatIf: null,
    word: node.id,
  };
}
