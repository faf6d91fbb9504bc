import { copy } from '../../values/copy.js';
import { type Fields, isScalar, kindOf } from '../../values/kinds.js';
import { ArrayDraft } from './array-draft.js';
import { mapDraft, setDraft } from './collection-drafts.js';
import type { Draft, Views } from './draft.js';
import { ObjectDraft } from './object-draft.js';

/**
 * One action's or query's access to the state. Only `commit` changes the state, and no object of the state ever reaches
 * the application. The cost depends on the objects that are used, not on the size of the state.
 */
export class Transaction implements Views {
  private readonly drafts = new Map<unknown, Draft>();
  /** The base of each view. During a commit, also the copy of each new object. */
  private readonly bases = new Map<unknown, object>();

  viewOf(stored: unknown): unknown {
    if (typeof stored !== 'object' || stored === null) return stored;
    let draft = this.drafts.get(stored);
    if (draft === undefined) {
      draft = draftOf(stored, this);
      this.drafts.set(stored, draft);
      this.bases.set(draft.view, stored);
    }
    return draft.view;
  }

  baseOf(value: unknown): unknown {
    return typeof value === 'object' ? (this.bases.get(value) ?? value) : value;
  }

  toStore(value: unknown, key: unknown): unknown {
    if (isScalar(value)) return value;
    return copy(value, `the state's ${isScalar(key) ? String(key) : 'entry'}`, this.bases);
  }

  /**
   * Makes all changes, or none. Returns whether there were any.
   * @throws TypeError if something cannot be stored
   */
  commit(beforeChange: (base: object) => void): boolean {
    const writes = [];
    for (const draft of this.drafts.values()) {
      const write = draft.prepare();
      if (write === null) continue;
      beforeChange(draft.base);
      writes.push(write);
    }
    for (const write of writes) write();
    return writes.length > 0;
  }
}

function draftOf(base: object, views: Views): Draft {
  switch (kindOf(base)) {
    case 'Object':
      return new ObjectDraft(base as Fields, views);
    case 'Array':
      return new ArrayDraft(base as unknown[], views);
    case 'Map':
      return mapDraft(base as Map<unknown, unknown>, views);
    case 'Set':
      return setDraft(base as Set<unknown>, views);
    case 'Date':
      return dateDraft(base as Date);
    default:
      return bytesDraft(base as Uint8Array);
  }
}

// Built-in functions refuse a proxy in the place of a date or of bytes, so these views are copies.

function dateDraft(base: Date): Draft {
  const view = new Date(base);
  const write = () => base.setTime(view.getTime());
  return { base, view, prepare: () => (Object.is(base.getTime(), view.getTime()) ? null : write) };
}

function bytesDraft(base: Uint8Array): Draft {
  const view = copy(base, 'bytes');
  const write = () => base.set(view);
  return { base, view, prepare: () => (Buffer.compare(base, view) === 0 ? null : write) };
}
