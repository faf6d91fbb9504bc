import { mergedEffect, type NameSample, nameSample, type StoreEffect } from '@quorate/contract';
import type { StoreChange, EndedLease, Holder, StoreWatcher } from '@quorate/kv';
import { preview } from '../status/preview.js';

const MAX_NAME_LENGTH = 80;

/** Collects what the applied entries do to the store. Keeps one effect of each type, however many entries there are. */
export class StoreTrace implements StoreWatcher {
  readonly #effects = new Map<StoreEffect['type'], StoreEffect>();
  /** Keys that the present entry removes with their lease, whose effect names them. */
  readonly #leaseKeys = new Set<string>();
  #actions: NameSample | undefined;

  /** @param isHidden whether to leave out a key or lock. A page cannot do that, because it gets only a few names. */
  constructor(private readonly isHidden: (name: string) => boolean = () => false) {}

  /** The actions of named states since the previous call. */
  takeActions(): NameSample | undefined {
    const actions = this.#actions;
    this.#actions = undefined;
    return actions;
  }

  actionRan(name: string): void {
    this.#actions = nameSample([...(this.#actions?.first ?? []), cut(name)], this.#actions?.more);
  }

  /** The effects since the previous call. */
  take(): StoreEffect[] {
    const effects = [...this.#effects.values()];
    this.#effects.clear();
    return effects;
  }

  leaseEnded({ id, hasExpired, ...held }: EndedLease): void {
    const keys = held.keys.filter((key) => !this.isHidden(key));
    const locks = held.locks.filter((name) => !this.isHidden(name));
    // Workers of queues also leave leases that hold nothing.
    if (keys.length + locks.length === 0) return;
    for (const key of keys) this.#leaseKeys.add(key);
    this.#add({
      type: hasExpired ? 'lease-expired' : 'lease-revoked',
      names: sample([String(id)]),
      keys: sample(keys),
      locks: sample(locks),
    });
  }

  applied(index: number, changes: readonly StoreChange[]): void {
    const keys: Record<Exclude<StoreChange['type'], 'lock'>, string[]> = {
      set: [],
      remove: [],
      expire: [],
    };
    for (const change of changes) {
      if (this.isHidden(change.type === 'lock' ? change.name : change.key)) continue;
      if (change.type === 'lock') this.#lockChanged(change.name, change.holder, index);
      else if (!this.#leaseKeys.delete(change.key)) keys[change.type].push(change.key);
    }
    for (const type of ['set', 'remove', 'expire'] as const) {
      if (keys[type].length > 0) this.#add({ type, names: sample(keys[type]) });
    }
  }

  replaced(): void {
    // A snapshot has an event of its own.
  }

  #lockChanged(name: string, holder: Holder | null, index: number): void {
    const names = sample([name]);
    if (holder === null) this.#add({ type: 'unlock', names });
    // A holder with an older token has only changed its value.
    else if (holder.token === index) {
      const text = typeof holder.value === 'string' ? holder.value : preview(holder.value);
      this.#add({ type: 'lock', names, holder: { lease: holder.lease, value: text && cut(text) } });
    }
  }

  /** The latest effect comes last: a lock that is released and taken again must not read as free. */
  #add(effect: StoreEffect): void {
    const known = this.#effects.get(effect.type);
    this.#effects.delete(effect.type);
    this.#effects.set(effect.type, known ? mergedEffect(known, effect) : effect);
  }
}

function sample(names: readonly string[]): NameSample {
  const { first, more } = nameSample(names);
  return { first: first.map(cut), more };
}

function cut(text: string): string {
  return text.length > MAX_NAME_LENGTH ? `${text.slice(0, MAX_NAME_LENGTH)}…` : text;
}
