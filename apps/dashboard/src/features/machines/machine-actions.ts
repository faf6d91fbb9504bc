import { action, type Action, type Confirm } from '../../actions/action.js';
import { backend, type MachineCommand, machineCommands } from '../../api/backend.js';
import type { NodeView } from '../../history/cluster/node-view.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import type { NodeCommands } from '../../state/node-commands.svelte.js';
import { machineWords } from './words.js';

interface Dependencies {
  readonly cluster: Cluster;
  readonly nodeCommands: NodeCommands;
}

const needPower: readonly MachineCommand[] = ['power-cut', 'torn-write'];

/** Faults of a simulated node's clock, disk and power. */
export function machineActions(deps: Dependencies): Action[] {
  if (!backend().isSimulated) return [];
  return deps.cluster.present.nodes.flatMap((node) =>
    possible(node).map((command) => machineAction(command, node.id, deps)),
  );
}

function possible({ process }: NodeView): readonly MachineCommand[] {
  if (process === null) return [];
  return process.state === 'exited'
    ? machineCommands.filter((command) => !needPower.includes(command))
    : machineCommands;
}

function machineAction(command: MachineCommand, id: string, deps: Dependencies): Action {
  const words = machineWords.commands[command];
  const name = words.name(id);
  // A simulated cluster asks for no confirmation, but the button shows the effect as its tooltip.
  const confirm: Confirm = {
    grade: 'click',
    name: `Confirm: ${name}`,
    impact: words.effect(id),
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
    loses: command === 'lose-disk',
    busy: deps.nodeCommands.pending(id) === command ? words.label : null,
    run: () => void deps.nodeCommands.perform(id, command),
  });
}
