import type { ProcessAction } from '@quorate/contract';
import { impactOf, type Disruption } from '../../actions/what-if/impact.js';
import type { NodeView } from '../../history/cluster/node-view.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import type { NodeCommands } from '../../state/node-commands.svelte.js';
import { action, type Action, type Confirm } from '../../actions/action.js';
import { impactText } from '../../actions/impact-texts.js';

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

const disruptions: readonly ProcessAction[] = ['kill', 'stop', 'pause', 'restart', 'wipe'];

/** Actions of the supervisor on node processes. */
export function processActions(deps: Dependencies): Action[] {
  return deps.cluster.present.nodes.flatMap((node) => [
    ...possible(node).map((command) => processAction(command, node, deps)),
    ...(isForgettable(node) ? [forgetting(node.id, deps)] : []),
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
      return [];
  }
}

function processAction(command: ProcessAction, node: NodeView, deps: Dependencies): Action {
  const { label, doing, key } = commands[command];
  const { supervisor } = deps.cluster.present;
  return action({
    id: `${command}:${node.id}`,
    group: 'node',
    node: node.id,
    label,
    name: `${label} ${node.id}`,
    key,
    loses: command === 'wipe',
    confirm: isDisruption(command) ? confirmation(command, node, deps) : null,
    busy: deps.nodeCommands.pending(node.id) === command ? `${doing} ${node.id}…` : null,
    unavailable: supervisor === 'open' ? null : 'The supervisor is not responding.',
    run: () => void deps.nodeCommands.perform(node.id, command),
  });
}

/** Only a stopped node that is not a member can be forgotten. */
function isForgettable({ process, membership }: NodeView): boolean {
  return process?.state === 'exited' && membership !== 'voter' && membership !== 'learner';
}

/** Also deletes the node's data. */
function forgetting(id: string, deps: Dependencies): Action {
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
    unavailable:
      deps.cluster.present.supervisor === 'open' ? null : 'The supervisor is not responding.',
    run: () => void deps.nodeCommands.perform(id, 'forget'),
  });
}

/** One click starts or resumes the node again, so only the loss of the quorum or of data needs a confirmation. */
function confirmation(command: Disruption, node: NodeView, deps: Dependencies): Confirm | null {
  const impact = impactOf(command, node, deps.cluster.present, deps.nodeCommands.busyNodes);
  if (command !== 'wipe' && impact.whatIf.after.tolerance >= 0) return null;
  return {
    grade: impact.grade,
    name: `Confirm ${command} ${node.id}`,
    impact: impactText(impact),
    whatIf: null,
    word: node.id,
  };
}

function isDisruption(command: ProcessAction): command is Disruption {
  return disruptions.includes(command);
}
