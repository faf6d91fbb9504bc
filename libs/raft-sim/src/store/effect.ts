/** A change to a key or a lock, in a form that the model, the store and a watch's events can all be brought into. */
export type Effect = ({ readonly key: string } | { readonly name: string }) & {
  readonly type: 'set' | 'remove' | 'expire' | 'lock';
  /** The new content; null if there is none. */
  readonly content: string | null;
};

/** Values in the simulator are short texts, which the store keeps as strings. */
interface Valued {
  readonly value: string | Uint8Array;
}

export function keySet(key: string, { value, index }: Valued & { index: number }): Effect {
  return { type: 'set', key, content: `${String(value)} from entry ${index}` };
}

export function keyGone(type: 'remove' | 'expire', key: string): Effect {
  return { type, key, content: null };
}

export function lockChanged(
  name: string,
  holder: (Valued & { token: number; lease: number }) | null,
): Effect {
  const content =
    holder && `${String(holder.value)} by lease ${holder.lease} with token ${holder.token}`;
  return { type: 'lock', name, content };
}

export function subjectOf(effect: Effect): string {
  return 'key' in effect ? effect.key : effect.name;
}

/** Keeps only the order of effects on the same key or lock. */
export function inWords(effects: readonly Effect[]): string {
  const sorted = effects.toSorted((one, other) =>
    subjectOf(one).localeCompare(subjectOf(other), 'en'),
  );
  return `[${sorted.map((one) => `${one.type} ${subjectOf(one)}: ${one.content ?? 'none'}`).join(', ')}]`;
}

/** null if both are the same. */
export function mismatch(actual: readonly Effect[], expected: readonly Effect[]): string | null {
  const [one, other] = [inWords(actual), inWords(expected)];
  return one === other ? null : `has ${one} instead of ${other}`;
}
