import { backend } from '../api/backend.js';
import type { Confirmation } from '../state/confirmation.svelte.js';
import type { Action } from './action.js';

/**
 * Handles a click on an action's button. The first click on a dangerous action asks for confirmation.
 * @param ofButton see `Confirmation.ask`
 */
export function press(
  action: Action,
  confirmation: Confirmation,
  ofButton?: () => Action | null,
): void {
  if (confirmOf(action)?.grade !== 'click') return invoke(action, confirmation, ofButton);
  if (!isPossible(action)) return;
  if (!confirmation.isArmed(action.id)) confirmation.arm(action.id);
  else if (confirmation.settled) perform(action, confirmation);
}

/** Runs an action from a shortcut or the palette. All confirmations use the dialog. */
export function invoke(
  action: Action,
  confirmation: Confirmation,
  ofButton?: () => Action | null,
): void {
  if (!isPossible(action)) return;
  if (confirmOf(action)) confirmation.ask(action, ofButton);
  else perform(action, confirmation);
}

/** Runs an action that is confirmed or needs no confirmation. */
export function perform(action: Action, confirmation: Confirmation): void {
  confirmation.withdraw();
  action.run();
}

const isPossible = ({ busy, unavailable }: Action) => busy === null && unavailable === null;

/** Nothing can be lost in a simulated cluster. */
const confirmOf = ({ confirm }: Action) => (backend().isSimulated ? null : confirm);
