import { copy } from '../../values/copy.js';
import { argumentsOf, type Call, encodeCall } from '../calls.js';
import { Workspace } from '../changes/workspace.js';

/** Runs actions as a batch does, without a node. */
export function actionsOn<State extends object>(initial: State) {
  const workspace = new Workspace(copy(initial, 'state'));
  function act<Args extends unknown[], Result>(
    action: (state: State, ...args: Args) => Result,
    ...args: Args
  ): Result {
    const call = encodeCall('act', args);
    return workspace.run((state, { run }) => {
      const given = argumentsOf(JSON.parse(run?.markedCall ?? call) as Call) as Args;
      return copy(action(state as State, ...given), 'result');
    }, call).result;
  }
  return { act, state: () => workspace.run((state) => copy(state as State, 'state')).result };
}
