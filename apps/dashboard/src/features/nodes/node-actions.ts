import { gradeOf } from '../../actions/what-if/grade.js';
import { ifTransferred } from '../../actions/what-if/what-if.js';
import type { NodeView } from '../../history/cluster/node-view.js';
import type { Catalogue } from '../../i18n/catalogue.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import type { NodeCommands } from '../../state/node-commands.svelte.js';
import { action, type Action, type Confirm } from '../../actions/action.js';

interface Dependencies {
  readonly cluster: Cluster;
  readonly nodeCommands: NodeCommands;
  readonly t: Catalogue;
}

/** Actions that a node performs itself. */
export function nodeActions(deps: Dependencies): Action[] {
  return deps.cluster.present.nodes
    .filter(({ liveness }) => liveness === 'live')
    .flatMap((node) => [
      ...(node.membership === 'voter' && !node.leads ? [election(node, deps)] : []),
      ...(isMember(node) ? [snapshot(node.id, deps)] : []),
    ]);
}

const isMember = ({ membership }: NodeView): boolean =>
  membership === 'voter' || membership === 'learner';

/** The node may lose the election, but the leader may change. */
function election({ id }: NodeView, deps: Dependencies): Action {
  const words = deps.t.actions.nodes.election;
  const { present } = deps.cluster;
  const confirm: Confirm = {
    grade: gradeOf(ifTransferred(present, id)),
    name: words.confirm(id),
    impact: deps.t.impact.election(id, present.leadership.leader),
    whatIf: null,
    word: id,
  };
  return action({
    id: `election:${id}`,
    group: 'node',
    node: id,
    label: words.label,
    name: words.name(id),
    key: 'v',
    confirm,
    busy: deps.nodeCommands.pending(id) === 'election' ? words.busy(id) : null,
    run: () => void deps.nodeCommands.perform(id, 'election'),
  });
}

function snapshot(id: string, deps: Dependencies): Action {
  const words = deps.t.actions.nodes.snapshot;
  return action({
    id: `snapshot:${id}`,
    group: 'node',
    node: id,
    label: words.label,
    name: words.name(id),
    busy: deps.nodeCommands.pending(id) === 'snapshot' ? words.busy(id) : null,
    run: () => void deps.nodeCommands.perform(id, 'snapshot'),
  });
}
