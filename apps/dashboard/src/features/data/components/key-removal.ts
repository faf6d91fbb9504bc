import { type Action, action } from '../../../actions/action.js';
import type { Desk } from '../../../state/desk.svelte.js';

/** Deletes a key after a second click. A first click counts only for the key that it was made for. */
export function keyRemoval(
  { t }: Desk,
  key: string,
  button: Pick<Action, 'face' | 'name' | 'unavailable' | 'run'>,
): Action {
  const name = t.keys.removeConfirm(key);
  return action({
    ...button,
    id: `remove-key:${encodeURIComponent(key)}`,
    group: 'data',
    confirm: { grade: 'click', name, impact: t.keys.removeImpact, whatIf: null, word: '' },
  });
}
