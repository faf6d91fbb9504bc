import { QuorateError } from '@quorate/client';
import { problemOf } from '../../../api/failure.js';
import type { Address } from '../../../api/node-stream.js';
import { pageTime } from '../../../state/page-clock.js';
import { isAsExpected, type KeyState } from '../logic/key-state.js';
import type { WriteOperation } from '../logic/kv-request.js';
import { isConflict, keepsLifetime, type Present, Write } from './write.svelte.js';

/** What an undo may replace: the key in this state, or `any` value of a key that exists. */
export type Expected = KeyState | 'any';

/** Restores what a write has replaced, if the key is as expected. Otherwise it has a conflict. */
export class Undo extends Write {
  override readonly isUndo: boolean;
  /** The write that it undoes, until it has done so. */
  undone: Write | null;
  /** The key as it was found instead. Nothing was written. */
  conflict = $state.raw<{ readonly theirs: Present } | null>(null);
  /** Whether the user has already answered a conflict of this undo. */
  readonly isRepeated: boolean;

  constructor(
    address: Address,
    inverse: WriteOperation,
    undone: Write,
    private readonly expected: Expected,
  ) {
    super(address, inverse, expected === 'any' ? expected : null);
    this.undone = undone;
    this.isUndo = !undone.isUndo;
    this.isRepeated = expected !== undone.left;
  }

  override async send(address: Address): Promise<void> {
    await super.send(address);
    if (this.problem === null) this.undone = null;
    if (!isConflict(this.problem) || this.conflict !== null) return;
    // The key has changed between the read and the write.
    try {
      this.conflict = { theirs: await this.readPresent() };
    } catch (error) {
      this.problem = problemOf(error, 'read');
    }
  }

  protected override async prepare(): Promise<void> {
    const { operation, before, expected, isInDoubt } = this;
    if (before === 'any' || expected === 'any') return;
    const present = await this.readPresent();
    // An earlier attempt may have been applied, and only the same request can find that out.
    if (isInDoubt && present?.index !== before?.index) return;
    const hasNothingToRemove = present === null && operation.verb === 'remove';
    if (hasNothingToRemove || !isAsExpected(expected, present, pageTime())) {
      this.conflict = { theirs: present };
      throw new QuorateError('condition-failed', 'The key is not as this page left it.');
    }
    this.before = present;
    if (!keepsLifetime(operation)) this.replacedExpiry = present?.expiry ?? null;
    // A key that is gone has no TTL or lease to keep. It gets the one that the user last saw.
    else if (present === null && operation.verb === 'set') {
      this.operation = { ...operation, keepTtl: false };
    }
  }
}
