import { copy } from '@quorate/raft/typed-support';
import { argumentsOf, type Call, encodeCall } from '../calls.js';
import { Workspace } from '../changes/workspace.js';
import { BuiltIns } from '../drafts/built-ins.js';

/** The state of an action that is written as in JavaScript. */
// oxlint-disable-next-line typescript/no-explicit-any
export type Tree = Record<string, any>;

/** Runs each action as a batch of its own, without a node. */
export function actionsOn<State extends object>(initial: State) {
  let root = copy(initial, 'state');
  function act<Args extends unknown[], Result>(
    action: (state: State, ...args: Args) => Result,
    ...args: Args
  ): Result {
    const call = encodeCall('act', args);
    const [workspace, { result }] = BuiltIns.during((builtIns) => {
      const changed = new Workspace(root);
      const outcome = changed.run(
        (state, { run }) => {
          const given = argumentsOf(JSON.parse(run?.markedCall ?? call) as Call) as Args;
          return copy(action(state as State, ...given), 'result');
        },
        call,
        builtIns,
      );
      return [changed, outcome] as const;
    });
    root = workspace.run((state) => copy(state as State, 'state')).result;
    return result;
  }
  return { act, state: () => copy(root, 'state') };
}
