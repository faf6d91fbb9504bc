import type { Log } from './log.js';

const repeatSeconds = 300;
const quietSeconds = 60;
const maxVariants = 8;

interface Condition {
  /** Follows the fact, and may change while the condition lasts. */
  readonly detail?: string;
  /** How long the condition must last before it is logged. */
  readonly afterSeconds?: number;
  /** A `recurring` condition ends after a minute without a report. A `setting` may be intended, so it is logged only once. */
  readonly kind?: 'recurring' | 'setting';
  /** A new variant, such as another error, is logged immediately. */
  readonly variant?: string | number;
}

interface Reported {
  readonly condition: Condition;
  readonly since: number;
  readonly last: number;
  logged?: { readonly at: number; readonly variants: readonly unknown[] };
}

/** Warns when a condition has lasted, repeats the warning every five minutes, and logs its end. */
export class LastingWarnings {
  readonly #reported = new Map<string, Reported>();
  /** Counts ticks, so that a pause of this process does not count against its peers. */
  #second = 0;

  constructor(private readonly log: Pick<Log, 'warn'>) {}

  /** Call this before each tick while the condition holds. The fact identifies it. */
  report(fact: string, condition: Condition): void {
    const now = this.#second;
    this.#reported.set(fact, { since: now, ...this.#reported.get(fact), condition, last: now });
  }

  /** Call this once a second. */
  tick(): void {
    const now = this.#second++;
    for (const [fact, reported] of this.#reported) {
      const { condition, since, last, logged } = reported;
      const { detail = '', afterSeconds = 0, kind, variant } = condition;
      const isRecent = logged && (kind === 'setting' || now - logged.at < repeatSeconds);
      const known = isRecent ? logged.variants : [];
      const isNew = !known.includes(variant) && known.length < maxVariants;
      if (last === now && isNew && now - since >= afterSeconds) {
        reported.logged = { at: now, variants: [...known, variant] };
        this.log.warn(fact + detail);
      } else if (now - last >= (kind === 'recurring' ? quietSeconds : 1)) {
        this.#reported.delete(fact);
        // A warning too, because an embedded node prints nothing less by default.
        if (logged && kind !== 'setting') this.log.warn(`warning cleared: ${fact.split('. ')[0]}`);
      }
    }
  }
}
