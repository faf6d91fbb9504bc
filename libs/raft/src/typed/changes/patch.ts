import { decode, type Token } from '../../values/tokens.js';
import type { Edit } from '../drafts/content.js';
import { mustExist, objectsAt } from './paths.js';

/** Changes to a state as JSON. A patch fits only the state that it was made from. */
export interface Patch {
  /** The objects of that state that the edits change or refer to: see paths.ts. */
  readonly paths: readonly Token[];
  /** The tokens of one flat list. For each changed object it has the object's number, the length of its edit, and the edit. */
  readonly edits: readonly Token[];
}

export type Edits = ReadonlyMap<object, Edit>;

export const noEdits: Edits = new Map();

/** Changes nothing. All paths are followed here, because an edit can move the objects of other edits. */
export function editsOf(root: object, patch: Patch): Edits {
  const objects = objectsAt(root, patch.paths);
  const items = decode(patch.edits, objects) as unknown[];
  const edits = new Map<object, Edit>();
  for (let at = 0; at < items.length;) {
    const end = at + 2 + (items[at + 1] as number);
    edits.set(mustExist(objects[items[at] as number]), items.slice(at + 2, end));
    at = end;
  }
  return edits;
}
