const periodMs = 60_000;
/** Each removal of a further token gets its own line. */
const maxTokens = 1000;

/** One or more requests of a token that have each removed several keys. */
export interface Removals {
  readonly address: string;
  readonly requests: number;
  /** How many of the requests have an unknown outcome. */
  readonly unknown: number;
  readonly keys: number;
  /** All keys begin with this text. */
  readonly prefix: string;
}

interface Period {
  readonly timer: NodeJS.Timeout;
  sum: Removals | null;
}

/** Sums up the removals that follow a token's first removal, by the minute. A worker of a queue removes keys for each job. */
export class DeleteAuditAggregator {
  readonly #periods = new Map<string, Period>();
  #isClosed = false;

  constructor(private readonly report: (who: string, sum: Removals) => void) {}

  /** Returns false if the request is in no sum, and so needs its own line. */
  add(who: string, address: string, keys: readonly string[], isUnknown: boolean): boolean {
    const period = this.#periods.get(who);
    if (period === undefined) {
      if (!this.#isClosed && this.#periods.size < maxTokens) this.#begin(who);
      return false;
    }
    const sum = period.sum ?? { address, requests: 0, unknown: 0, keys: 0, prefix: keys[0] ?? '' };
    period.sum = {
      address: sum.address === address ? address : 'several addresses',
      requests: sum.requests + 1,
      unknown: sum.unknown + Number(isUnknown),
      keys: sum.keys + keys.length,
      prefix: keys.reduce(commonPrefix, sum.prefix),
    };
    return true;
  }

  /** Reports all sums, and begins no more. */
  close(): void {
    this.#isClosed = true;
    for (const [who, period] of this.#periods) this.#end(who, period);
  }

  #begin(who: string): void {
    const timer = setTimeout(() => this.#end(who, period), periodMs).unref();
    const period: Period = { timer, sum: null };
    this.#periods.set(who, period);
  }

  #end(who: string, { timer, sum }: Period): void {
    clearTimeout(timer);
    this.#periods.delete(who);
    if (sum === null) return;
    this.report(who, sum);
    if (!this.#isClosed) this.#begin(who);
  }
}

function commonPrefix(a: string, b: string): string {
  if (b.startsWith(a)) return a;
  let length = 0;
  while (a.codePointAt(length) === b.codePointAt(length)) length++;
  return a.slice(0, length);
}
