/** The log of `replicate` holds one state without a name, and no store. README.md says how it moves. */
import type { Configuration } from '../../core/configuration.js';
import { CannotApplyError, RaftError } from '../../errors.js';
import { actionFeature, changesFeature } from '../../replica/features.js';
import { tryAgain } from '../sending/proposer.js';

export const namedStatesFeature = 'named-states';

/** Every program with a store has both features or none. So only a cluster of `replicate` can have the first alone. */
export function isOfFormerCluster({ features = [] }: Configuration): boolean {
  const isTyped = (name: string) => name === changesFeature || name.startsWith(actionFeature(''));
  return features.some(isTyped) && !features.includes(namedStatesFeature);
}

export function needsFormerState(): CannotApplyError {
  return new CannotApplyError(
    'the data was written by replicate() or RaftModule.forRoot({ state }), and its state has no name yet. Nothing was ' +
      "lost. Start the replicas of that application with the option formerState, such as formerState: 'stock'. " +
      'When all of them are ready, the option is no longer needed, and other nodes can join.',
  );
}

export function movedElsewhere(name: string, formerState: string): CannotApplyError {
  return new CannotApplyError(
    `another replica has moved the former state to '${name}', but formerState is '${formerState}' here. Nothing was ` +
      'lost. Use the same name at all replicas.',
  );
}

export function storeNotOpen(): RaftError {
  const message =
    'the store takes no writes until all replicas run with formerState, and their state has moved. Nothing was ' +
    'changed. Finish the release, and try again.';
  return new RaftError('older-member', message, tryAgain);
}
