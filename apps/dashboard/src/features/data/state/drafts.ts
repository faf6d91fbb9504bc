import { createContext } from 'svelte';
import type { KeyEdit } from './key-edit.svelte.js';
import { KeyForm } from './key-form.svelte.js';
import { Writes } from './writes.svelte.js';

/** Keeps the key form, unsaved edits, and the writes that can be undone, while the user looks at other keys or pages. */
export class Drafts {
  readonly form = new KeyForm();
  readonly writes = new Writes();
  #edits: readonly KeyEdit[] = [];

  get unsaved(): readonly KeyEdit[] {
    return this.#edits.filter(({ isUnsaved }) => isUnsaved);
  }

  /** The unsaved edit of an existing key. */
  of(key: string | null): KeyEdit | null {
    return this.unsaved.find((edit) => !edit.isNew && edit.key === key) ?? null;
  }

  keep(edit: KeyEdit): KeyEdit {
    this.#edits = [...this.unsaved, edit];
    return edit;
  }

  discard(edit: KeyEdit | null): void {
    this.#edits = this.#edits.filter((one) => one !== edit);
  }
}

export const [useDrafts, provideDrafts] = createContext<Drafts>();
