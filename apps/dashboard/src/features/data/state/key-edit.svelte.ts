import { readKey, type Source } from './kv-api.js';
import { type Problem, problemOf } from '../../../api/failure.js';
import { type DiffLine, diffValues } from '../logic/value-diff.js';
import { pageTime } from '../../../state/page-clock.js';
import type { Expiry, Found } from '../logic/kv-request.js';
import { withLineEndsOf, withLineFeeds } from '../logic/line-ends.js';
import { prettyJson } from '../logic/pretty-json.js';
import { textOf } from '../logic/value-text.js';
import { formatsOf } from '../logic/value-view.js';
import { isConflict, type Writes } from './writes.svelte.js';

/** Another client changed the key while it was edited here. */
export interface Conflict {
  /** The current value; null if the key was removed. */
  readonly theirs: Found | null;
  /** null when the two cannot be compared line by line. */
  readonly lines: readonly DiffLine[] | null;
}

/** A value that is being edited, with the value that was read before. */
export class KeyEdit {
  /** The text in the editor. Its lines get their original ends when it is written. */
  draft = $state('');
  /** Compare and set: write only while the key is as it was read. */
  isGuarded = $state(true);
  /** A write replaces the expiry of its key, so `keep` sends it again. */
  expiry = $state<'keep' | 'never' | 'after'>('keep');
  /** The time for `after`. */
  ttl = $state({ amount: 60, unitMs: 1_000 });
  #base = $state.raw<Found | null>(null);
  /** The text from which the draft began, or which it was last saved as. */
  #original: string;
  readonly #wasJson: boolean;
  #conflict = $state.raw<Conflict | null>(null);
  #problem = $state.raw<Problem | null>(null);
  #isSaving = $state(false);

  /** The name can be edited only for a new key. */
  key = $state('');
  readonly isNew: boolean;

  /** @param base what was read; null for a key that is to be made */
  constructor(
    key: string,
    base: Found | null,
    private readonly writes: Writes,
  ) {
    this.key = key;
    this.isNew = base === null;
    this.#base = base;
    this.#original = base === null ? '' : (textOf(base.value) ?? '');
    this.#wasJson = base !== null && formatsOf(base.value).best === 'json';
    this.draft = withLineFeeds(this.#original);
  }

  /** What the draft replaces. */
  get base(): Found | null {
    return this.#base;
  }

  get isUnsaved(): boolean {
    return this.draft !== withLineFeeds(this.#original);
  }

  /** The syntax error of a draft whose value was a JSON object or array; null otherwise. */
  get jsonProblem(): string | null {
    if (!this.#wasJson) return null;
    const json = prettyJson(this.draft);
    return 'problem' in json ? json.problem : null;
  }

  get conflict(): Conflict | null {
    return this.#conflict;
  }

  get problem(): Problem | null {
    return this.#problem;
  }

  get isSaving(): boolean {
    return this.#isSaving;
  }

  /** Writes the draft. @returns whether it is written */
  async save({ address }: Source): Promise<boolean> {
    this.#isSaving = true;
    this.#problem = null;
    try {
      return await this.#write(address);
    } catch (error) {
      this.#problem = problemOf(error, 'read');
      return false;
    } finally {
      this.#isSaving = false;
    }
  }

  /** Overwrites the other value, unless it has changed again. */
  async overwrite(source: Source): Promise<boolean> {
    this.editAgain();
    this.isGuarded = true;
    return this.save(source);
  }

  /** Continues editing the draft, now based on the other value. */
  editAgain(): void {
    if (this.#conflict === null) return;
    this.#base = this.#conflict.theirs;
    this.#conflict = null;
  }

  /** @throws if a read fails */
  async #write(address: Source['address']): Promise<boolean> {
    const { key, isGuarded } = this;
    const value = withLineEndsOf(this.#original, this.draft);
    const current = () => readKey({ address, consistency: 'linearizable' }, key);
    // Undo restores the value that is overwritten. Without the guard, that may not be the base.
    const before = isGuarded ? this.#base : await current();
    const condition = isGuarded ? { index: before?.index ?? null } : undefined;
    const operation = { ...this.#expiryAfter(before), verb: 'set', key, value, condition } as const;
    const problem = await this.writes.perform(address, operation, before);
    if (problem === null) this.#original = value;
    else if (isConflict(problem)) this.#compare(await current());
    else this.#problem = problem;
    return problem === null;
  }

  #expiryAfter(before: Expiry | null): Expiry {
    if (this.expiry === 'never') return {};
    if (this.expiry === 'keep') return { expiresAt: before?.expiresAt, lease: before?.lease };
    return { expiresAt: pageTime() + this.ttl.amount * this.ttl.unitMs };
  }

  #compare(theirs: Found | null): void {
    const text = theirs === null ? '' : textOf(theirs.value);
    const lines = text === null ? null : diffValues(withLineFeeds(text), this.draft);
    this.#conflict = { theirs, lines };
  }
}
