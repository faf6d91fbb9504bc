import { QuorateError } from '@quorate/client';
import { problemOf } from '../../../api/failure.js';
import type { Address } from '../../../api/node-stream.js';
import { pageTime } from '../../../state/page-clock.js';
import { visible } from '../../../text/visible.js';
import { isAsExpected, type KeyState } from '../logic/key-state.js';
import { renamedKeyOf, type WriteOperation } from '../logic/kv-request.js';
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
    const isRename = renamedKeyOf(operation) !== undefined;
    const present = await this.readPresent();
    // An earlier attempt may have been applied, and only the same request can find that out.
    if (isInDoubt && (isRename || present?.index !== before?.index)) return;
    // Such an undo has no meaning for a key that has expired, even on time.
    const needsKey = operation.verb === 'remove' || isRename || keepsLifetime(operation);
    const isGone = needsKey && present === null && expected !== null;
    if (isGone || !isAsExpected(expected, present, pageTime())) {
      this.conflict = { theirs: present };
      throw new QuorateError('condition-failed', 'The key is not as this page left it.');
    }
    this.before = present;
    if (isRename && present) await this.#prepareRename(present);
    else if (!keepsLifetime(operation)) this.replacedExpiry = present?.expiry ?? null;
    // A key that is gone has no TTL or lease to keep. It gets the one that the user last saw.
    else if (present === null && operation.verb === 'set') {
      this.operation = { ...operation, keepTtl: false };
    }
  }

  /** The key moves back with its present value and expiry, and overwrites nothing. */
  async #prepareRename({ value, ttlMs, lease }: NonNullable<Present>): Promise<void> {
    const { key } = this.operation;
    if (await this.readPresent(key)) {
      throw new QuorateError('invalid-argument', `“${visible(key)}” exists again.`);
    }
    this.operation = { verb: 'set', key, from: renamedKeyOf(this.operation), value, ttlMs, lease };
  }
}
