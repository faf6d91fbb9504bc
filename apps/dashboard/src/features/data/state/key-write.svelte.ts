import { type Problem, problemOf } from '../../../api/failure.js';
import type { Address } from '../../../api/node-stream.js';
import type { Found, Lifetime, Shown } from '../logic/kv-request.js';
import { readKey } from './kv-api.js';
import { isConflict } from './write.svelte.js';
import type { Writes } from './writes.svelte.js';

/** The one way to write a value: it replaces only what the user was shown, and has a conflict otherwise. */
export class KeyWrite {
  key = $state('');
  draft = $state('');
  expiry = $state<'keep' | 'never' | 'after'>('keep');
  /** The time for `after`. */
  ttl = $state({ amount: 60, unitMs: 1_000 });
  /** What the draft replaces; null if the key must not exist. */
  base = $state.raw<Shown | null>(null);
  /** The key is not as it was shown. `theirs` is null if it has expired or was deleted. */
  conflict = $state.raw<{ readonly theirs: Found | null; readonly isRepeated: boolean } | null>(
    null,
  );
  problem = $state.raw<Problem | null>(null);
  isSaving = $state(false);
  /** Stays when the key is gone, so that a key that expired does not come back for ever. */
  #lastBase: Lifetime | null = null;

  constructor(
    key: string,
    base: Shown | null,
    private readonly writes: Writes,
  ) {
    this.key = key;
    this.base = this.#lastBase = base;
  }

  get lifetime(): Lifetime {
    if (this.expiry === 'after') return { ttlMs: this.ttl.amount * this.ttl.unitMs };
    const { ttlMs, lease } = this.#lastBase ?? {};
    return this.expiry === 'keep' ? { ttlMs, lease } : {};
  }

  /**
   * After a conflict, this replaces the other value, unless that has changed again.
   * @param isForced replaces whatever value the key has. It does not create a key that is gone
   * @returns whether it is written
   */
  async save(address: Address, isForced = false): Promise<boolean> {
    const isRepeated = this.conflict !== null;
    this.editAgain();
    this.isSaving = true;
    this.problem = null;
    const { key, base, lifetime } = this;
    const keepTtl = this.expiry === 'keep' && base !== null;
    const content = { ...lifetime, keepTtl, value: this.value() };
    const replaced = isForced ? 'any' : base;
    const problem = await this.writes.perform(address, { verb: 'set', key, ...content }, replaced);
    if (isConflict(problem)) await this.#readTheirs(address, isRepeated);
    else this.problem = problem;
    this.isSaving = false;
    return problem === null;
  }

  /** Takes the other value of a conflict as what the draft replaces. */
  editAgain(): void {
    if (this.conflict === null) return;
    this.base = this.conflict.theirs;
    this.#lastBase = this.base ?? this.#lastBase;
    this.conflict = null;
  }

  /** What a save writes. */
  value(): Shown['value'] {
    return this.draft;
  }

  async #readTheirs(address: Address, isRepeated: boolean): Promise<void> {
    try {
      const theirs = await readKey({ address, consistency: 'linearizable' }, this.key);
      this.conflict = { theirs, isRepeated };
    } catch (error) {
      this.problem = problemOf(error, 'read');
    }
  }
}
