import type { CommandEffect, TxnResult } from '@quorate/contract';
import type { KvCommand } from './kv-command.js';
import type { KvResult, TxnDone } from './kv-result.js';

/** How many commands are remembered. */
const CAPACITY = 20_000;

/** What the latest commands have done, for people who read the log. No part of the replicated state. */
export class RecentEffects {
  // Two rings of the same length, so that a usual write allocates nothing.
  readonly #indexes: number[] = [];
  readonly #effects: CommandEffect[] = [];
  #next = 0;

  /** Call this in the order of the log. */
  add(index: number, effect: CommandEffect): void {
    this.#indexes[this.#next] = index;
    this.#effects[this.#next] = effect;
    this.#next = (this.#next + 1) % CAPACITY;
  }

  /** By the index of their entry. The oldest entry may lack the effects of its first commands. */
  between(from: number, to: number): Map<number, CommandEffect[]> {
    const found = new Map<number, CommandEffect[]>();
    const { length } = this.#indexes;
    for (let age = 0; age < length; age++) {
      const at = (this.#next + age) % length;
      const [index = 0, effect] = [this.#indexes[at], this.#effects[at]];
      if (effect === undefined || index < from || index > to) continue;
      found.getOrInsert(index, []).push(effect);
    }
    return found;
  }
}

const changed: CommandEffect = { changed: true };

export const noEffect = (reason: string): CommandEffect => ({ changed: false, reason });

export function effectOf({ type }: KvCommand, result: KvResult): CommandEffect {
  if ('refused' in result) return noEffect(result.refused);
  if ('found' in result) return noEffect('condition-failed');
  if (type === 'set' || type === 'set-limit') return changed;
  if ('succeeded' in result) return effectOfTxn(result);
  if ('removed' in result) return result.removed > 0 ? changed : noEffect('not-found');
  if (!('existed' in result)) return changed;
  if (type === 'acquire') return result.existed ? noEffect('repeat') : changed;
  return result.existed ? changed : noEffect('not-found');
}

function effectOfTxn({ succeeded, results }: TxnDone): CommandEffect {
  const branch = succeeded ? 'success' : 'failure';
  if (results.some(isChange)) return { changed: true, branch };
  return { changed: false, reason: succeeded ? 'nothing-to-change' : 'condition-failed', branch };
}

const isChange = (result: TxnResult) =>
  'existed' in result ? result.existed : result.type !== 'get';
