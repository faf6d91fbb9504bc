import { gradeOf } from '../../actions/what-if/grade.js';
import { ifTransferred } from '../../actions/what-if/what-if.js';
import type { NodeView } from '../../history/cluster/node-view.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import type { NodeCommands } from '../../state/node-commands.svelte.js';
import { action, type Action, type Confirm } from '../../actions/action.js';

interface Dependencies {
  readonly cluster: Cluster;
  readonly nodeCommands: NodeCommands;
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
  const { present } = deps.cluster;
  const { leader } = present.leadership;
  const wait =
    leader === null ? '' : ` ${leader} leads now; writes wait until the election is over.`;
  const confirm: Confirm = {
    grade: gradeOf(ifTransferred(present, id)),
    name: `Confirm election at ${id}`,
    impact: `${id} starts an election in a new term.${wait}`,
    whatIf: null,
    word: id,
  };
  return action({
    id: `election:${id}`,
    group: 'node',
    node: id,
    label: 'Force an election',
    name: `Force an election at ${id}`,
    key: 'v',
    confirm,
    busy: deps.nodeCommands.pending(id) === 'election' ? `${id} is starting an election…` : null,
    run: () => void deps.nodeCommands.perform(id, 'election'),
  });
}

function snapshot(id: string, deps: Dependencies): Action {
  return action({
    id: `snapshot:${id}`,
    group: 'node',
    node: id,
    label: 'Take a snapshot',
    name: `Take a snapshot on ${id}`,
    busy: deps.nodeCommands.pending(id) === 'snapshot' ? `${id} is taking a snapshot…` : null,
    run: () => void deps.nodeCommands.perform(id, 'snapshot'),
  });
}
