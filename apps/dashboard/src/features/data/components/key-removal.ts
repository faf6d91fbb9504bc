import { type Action, action } from '../../../actions/action.js';
import type { Catalogue } from '../../../i18n/catalogue.js';

/** Deletes a key after a second click. A first click counts only for the key that it was made for. */
export function keyRemoval(
  t: Catalogue,
  key: string,
  button: Pick<Action, 'label' | 'name' | 'unavailable' | 'run'>,
): Action {
  const name = t.keys.removeConfirm(key);
  return action({
    ...button,
    id: `remove-key:${encodeURIComponent(key)}`,
    group: 'data',
    confirm: { grade: 'click', name, impact: t.keys.removeImpact, whatIf: null, word: '' },
  });
}
