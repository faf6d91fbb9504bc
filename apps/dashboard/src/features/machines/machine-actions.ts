import { action, type Action, type Confirm } from '../../actions/action.js';
import { backend, type MachineAct, machineActs } from '../../api/backend.js';
import type { NodeView } from '../../history/cluster/cluster-view.js';
import type { Catalogue } from '../../i18n/catalogue.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import type { NodeCommands } from '../../state/node-commands.svelte.js';

interface Dependencies {
  readonly cluster: Cluster;
  readonly nodeCommands: NodeCommands;
  readonly t: Catalogue;
}

const needPower: readonly MachineAct[] = ['power-cut', 'torn-write'];

/** Faults of a simulated node's clock, disk and power. */
export function machineActions(deps: Dependencies): Action[] {
  if (!backend().isSimulated) return [];
  return deps.cluster.present.nodes.flatMap((node) =>
    possible(node).map((act) => machineAction(act, node.id, deps)),
  );
}

function possible({ process }: NodeView): readonly MachineAct[] {
  if (process === null) return [];
  return process.state === 'exited'
    ? machineActs.filter((act) => !needPower.includes(act))
    : machineActs;
}

function machineAction(act: MachineAct, id: string, deps: Dependencies): Action {
  const { acts, confirm: question } = deps.t.machines;
  const words = acts[act];
  const name = words.name(id);
  // A simulated cluster asks for no confirmation, but the button shows the effect as its tooltip.
  const confirm: Confirm = {
    grade: 'click',
    name: question(name),
    impact: words.effect(id),
    whatIf: null,
    word: id,
  };
  return action({
    id: `${act}:${id}`,
    group: 'fault',
    node: id,
    label: words.label,
    name,
    confirm: act === 'clock-right' ? null : confirm,
    loses: act === 'lose-disk',
    busy: deps.nodeCommands.pending(id) === act ? words.label : null,
    run: () => void deps.nodeCommands.perform(id, act),
  });
}
