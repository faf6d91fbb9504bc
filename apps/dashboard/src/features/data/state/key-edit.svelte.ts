import { draftOf, isIndentedInDraft, valueOf } from '../logic/draft.js';
import type { Found } from '../logic/kv-request.js';
import { prettyJson } from '../logic/pretty-json.js';
import { textOf } from '../logic/value-text.js';
import { formatsOf } from '../logic/value-view.js';
import { KeyWrite } from './key-write.svelte.js';
import type { Writes } from './writes.svelte.js';

/** A write whose draft begins as the value that was read. */
export class KeyEdit extends KeyWrite {
  /** The name can be edited only for a new key. */
  readonly isNew: boolean;
  readonly isIndented: boolean;
  readonly #original: string;
  readonly #firstDraft: string;
  readonly #wasJson: boolean;

  constructor(key: string, base: Found | null, writes: Writes) {
    super(key, base, writes);
    this.isNew = base === null;
    if (this.isNew) this.expiry = 'never';
    this.#original = base === null ? '' : (textOf(base.value) ?? '');
    this.#wasJson = base !== null && formatsOf(base.value).best === 'json';
    this.isIndented = isIndentedInDraft(this.#original);
    this.draft = this.#firstDraft = draftOf(this.#original);
  }

  get isUnsaved(): boolean {
    return this.draft !== this.#firstDraft;
  }

  /** The syntax error of a draft whose value was a JSON object or array; null otherwise. */
  get jsonProblem(): string | null {
    if (!this.#wasJson) return null;
    const json = prettyJson(this.draft);
    return 'problem' in json ? json.problem : null;
  }

  override value(): string {
    return valueOf(this.draft, this.#original);
  }
}
