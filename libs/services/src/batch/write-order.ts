import { HttpError } from '@quorate/http';
import type { KvResult } from '@quorate/kv';
import { knownHttpError } from '../requests/raft-http-error.js';
import type { WriteLists } from '../requests/write-lists.js';

type Lists = Pick<WriteLists<KvResult>, 'propose'>;

/** What the checks of a write have led to. */
type Checked =
  | { readonly propose: () => void; readonly reject: (error: HttpError) => void }
  | { readonly error: unknown };

/**
 * Proposes the writes of a batch in their order, once the checks of all have ended. A write is
 * withheld if an earlier write of one of its keys has to be sent again, because it would overtake.
 */
export class WriteOrder<Write> {
  readonly #checked = new Map<Write, Checked>();

  constructor(
    private readonly writes: readonly Write[],
    private readonly keysOf: (write: Write) => readonly string[],
    private readonly lists: Lists,
  ) {}

  /** Takes the write when it has passed its checks. */
  placeOf(write: Write): Lists {
    return {
      propose: (...proposal) =>
        new Promise((resolve, reject) => {
          const propose = () => resolve(this.lists.propose(...proposal));
          this.#add(write, { propose, reject });
        }),
    };
  }

  /** Call this for each write that fails. It has no effect after the write's checks. */
  failed(write: Write, error: unknown): void {
    if (!this.#checked.has(write)) this.#add(write, { error });
  }

  #add(write: Write, checked: Checked): void {
    if (this.#checked.set(write, checked).size === this.writes.length) this.#proposeAll();
  }

  #proposeAll(): void {
    const withheld = new Map<string, HttpError>();
    for (const write of this.writes) {
      const checked = this.#checked.get(write);
      if (checked === undefined) continue;
      const keys = 'error' in checked || withheld.size > 0 ? this.keysOf(write) : [];
      const error =
        'error' in checked
          ? errorForLater(checked.error)
          : keys.map((key) => withheld.get(key)).find(Boolean);
      if (error !== undefined) for (const key of keys) withheld.set(key, error);
      if ('error' in checked) continue;
      if (error === undefined) checked.propose();
      else checked.reject(error);
    }
  }
}

/** It has the code of the earlier error, so that a client treats both writes alike. */
function errorForLater(earlier: unknown): HttpError | undefined {
  const error = knownHttpError(earlier);
  if (!error?.body.retryable) return undefined;
  const message =
    'An earlier operation of this batch on the same key has to be sent again, so this one has not run. Nothing was changed. Send both again, in their order.';
  return new HttpError(error.status, { ...error.body, message, outcome: 'not-applied' });
}
