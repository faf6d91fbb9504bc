import { action, type Action, type Confirm } from '../../actions/action.js';
import { wipeText } from '../../actions/impact-texts.js';
import { ifWiped } from '../../actions/what-if/if-wiped.js';
import { backend, type MachineCommand, machineCommands } from '../../api/backend.js';
import type { NodeView } from '../../history/cluster/node-view.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import type { NodeCommands } from '../../state/node-commands.svelte.js';

interface Dependencies {
  readonly cluster: Cluster;
  readonly nodeCommands: NodeCommands;
}

interface MachineWords {
  readonly label: string;
  /** For example `Cut the power of n1`. */
  readonly name: (node: string) => string;
  /** What to expect, in one or two short sentences. */
  readonly effect: (node: string) => string;
}

const texts: Record<MachineCommand, MachineWords> = {
  'clock-fast': {
    label: 'Clock 20% fast',
    name: (node) => `Run the clock of ${node} 20% fast`,
    effect: (node) =>
      `The timeouts of ${node} end early. When the leader fails, ${node} is often the first candidate.`,
  },
  'clock-slow': {
    label: 'Clock 20% slow',
    name: (node) => `Run the clock of ${node} 20% slow`,
    effect: (node) =>
      `The timeouts of ${node} end late. When the leader fails, another node is usually the first candidate.`,
  },
  'clock-ahead': {
    label: 'Clock jumps ahead one hour',
    name: (node) => `Set the clock of ${node} ahead by one hour`,
    effect: () => 'The leader stays: timeouts use another clock, which never jumps.',
  },
  'clock-right': {
    label: 'Correct the clock',
    name: (node) => `Correct the clock of ${node}`,
    effect: (node) => `The clock of ${node} shows the right time again, at normal speed.`,
  },
  'power-cut': {
    label: 'Cut the power',
    name: (node) => `Cut the power of ${node}`,
    effect: (node) =>
      `${node} stops and may lose writes that are not synced to its disk. The cluster loses no committed write.`,
  },
  'torn-write': {
    label: 'Cut the power in the next write',
    name: (node) => `Cut the power of ${node} in its next write`,
    effect: (node) =>
      `${node} stops during its next write to the log. If that is longer than 512 bytes, it may be incomplete: ${node} then removes it at its next start.`,
  },
  'lose-disk': {
    label: 'Lose the disk',
    name: (node) => `Lose the disk of ${node}`,
    effect: (node) => `${node} restarts with an empty disk.`,
  },
};

const needPower: readonly MachineCommand[] = ['power-cut', 'torn-write'];

/** Faults of a simulated node's clock, disk and power. */
export function machineActions(deps: Dependencies): Action[] {
  if (!backend().isSimulated) return [];
  return deps.cluster.present.nodes.flatMap((node) =>
    possible(node).map((command) => machineAction(command, node, deps)),
  );
}

function possible({ process }: NodeView): readonly MachineCommand[] {
  if (process === null) return [];
  return process.state === 'exited'
    ? machineCommands.filter((command) => !needPower.includes(command))
    : machineCommands;
}

function machineAction(command: MachineCommand, node: NodeView, deps: Dependencies): Action {
  const { id } = node;
  const words = texts[command];
  const name = words.name(id);
  const loses = command === 'lose-disk';
  const loss = loses ? ` ${wipeText(id, ifWiped(node, deps.cluster.present))}` : '';
  // A simulated cluster asks for no confirmation, but the button shows the effect as its tooltip.
  const confirm: Confirm = {
    grade: 'click',
    name: `Confirm: ${name}`,
    impact: words.effect(id) + loss,
    whatIf: null,
    word: id,
  };
  return action({
    id: `${command}:${id}`,
    group: 'fault',
    node: id,
    label: words.label,
    name,
    confirm: command === 'clock-right' ? null : confirm,
    loses,
    busy: deps.nodeCommands.pending(id) === command ? words.label : null,
    run: () => void deps.nodeCommands.perform(id, command),
  });
}
