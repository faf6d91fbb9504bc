import { isError, messageOf } from '../../any-error.js';
import { CannotApplyError, RefusedCommandError } from '../../errors.js';
import { warnOnce } from '../../node/mistakes.js';
import type { FailureOptions } from '../../node/options.js';
import type { Command, StateMachine } from '../../node/state-machine.js';
import { CommandFailure, refusalPrefix } from './command-failure.js';

const asyncApply =
  'stateMachine.apply is async. The node does not wait for it, so commands overlap and the states of members can differ. Make it synchronous.';

const rejectedError =
  "stateMachine.apply threw, and the node continues because of failedCommands: 'reject'. If only this machine had the error, its state now differs. Remove the option, and throw RefusedCommandError to refuse a command.";

/** Wraps the state machine's `apply` so that failures are handled as the options say. If it throws, the node stops. */
export function applyWith<Result>(
  machine: Pick<StateMachine<Result>, 'apply'>,
  { failedCommands = 'stop', skipCommands = [] }: FailureOptions,
): (command: Command) => Result | CommandFailure {
  const termsByIndex = new Map(skipCommands.map(({ index, term }) => [index, term]));
  return (command) => {
    if (termsByIndex.get(command.index) === command.term) {
      return new CommandFailure('SkippedCommand', 'the operators of this cluster skip it');
    }
    try {
      const result = machine.apply(command);
      if (result instanceof Promise) warnOnce(asyncApply);
      return result;
    } catch (error) {
      if (isFromThisMachine(error)) throw error;
      if (error instanceof RefusedCommandError) {
        return new CommandFailure(refusalPrefix + error.name, error.message);
      }
      if (failedCommands === 'stop') throw error;
      warnOnce(rejectedError);
      return new CommandFailure(isError(error) ? error.name : 'Error', messageOf(error));
    }
  };
}

/**
 * Whether the error may be caused by this machine, so that other members can apply the command. Storing it as
 * a result would then make the members' states differ. These are system errors, and
 * errors that the state machine marks with `CannotApplyError`.
 */
function isFromThisMachine(error: unknown): boolean {
  if (!isError(error)) return false;
  return (
    error instanceof CannotApplyError ||
    'syscall' in error ||
    'errno' in error ||
    isFromThisMachine(error.cause)
  );
}
