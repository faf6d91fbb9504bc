import { decode, type Token } from '../../values/tokens.js';
import { applyEdit, ownContents } from '../drafts/content.js';
import { mustExist, objectsAt } from './paths.js';

/** Changes to a state as JSON. A patch fits only the state that it was made from. */
export interface Patch {
  /** The objects of that state that the edits change or refer to: see paths.ts. */
  readonly paths: readonly Token[];
  /** The tokens of one flat list. For each changed object it has the object's number, the length of its edit, and the edit. */
  readonly edits: readonly Token[];
}

export function applyPatch(
  root: object,
  patch: Patch,
  beforeChange: (object: object) => void,
): void {
  // All paths are followed first, because an edit can move the objects of other edits.
  const objects = objectsAt(root, patch.paths);
  const items = decode(patch.edits, objects) as unknown[];
  for (let at = 0; at < items.length;) {
    const object = mustExist(objects[items[at] as number]);
    const end = at + 2 + (items[at + 1] as number);
    beforeChange(object);
    applyEdit(ownContents, object, items.slice(at + 2, end));
    at = end;
  }
}
