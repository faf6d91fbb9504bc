import { maxLeaseLocks, RenewalRequest } from '@quorate/contract';

interface Holder {
  readonly name: string;
  readonly token: number;
  readonly lease: number;
  readonly request: number;
}

/** A body, or a status with the code of an error. */
type Outcome = object | [status: number, code: string];

/** The leases and locks of a `FakeCluster`. No lease expires, and each request gets its lock at once. */
export class FakeLocks {
  /** Whether the feature `evictions` is enabled. */
  recordsEvictions = true;
  holders: Holder[] = [];
  readonly leases = new Map<number, { ttlMs: number; lastEviction: number }>();
  #lastLease = 0;
  #index = 6;

  constructor(private readonly cluster: { term: number; configurationIndex: number }) {}

  /** Forgets all leases and locks, and starts again with the first id. */
  empty(): void {
    this.leases.clear();
    this.holders = [];
    this.#lastLease = 0;
  }

  /** Takes the lock from its first holder, as an operator does. */
  evict(name: string): void {
    const [holder] = this.holders.splice(
      this.holders.findIndex((one) => one.name === name),
      1,
    );
    this.leases.get(holder!.lease)!.lastEviction = ++this.#index;
  }

  answer({ route, query, init }: { route: string; query: string; init: RequestInit }): Outcome {
    const given = new URLSearchParams(query);
    const [, method, kind, part] = /^(\w+) \/(\w+)(?:\/([^/]+))?/.exec(route)!;
    const id = Number(kind === 'leases' ? part : given.get('lease'));
    const request = Number(given.get('request'));
    switch (route) {
      case 'POST /leases':
        this.leases.set(++this.#lastLease, { ttlMs: Number(given.get('ttlMs')), lastEviction: 0 });
        return this.#renew(this.#lastLease);
      case 'POST /leases/renew': {
        const { ids } = RenewalRequest.parse(JSON.parse(init.body as string));
        const items = ids
          .filter((one) => this.leases.has(one))
          .map((one) => ({
            ...this.#renew(one),
            requests: this.#heldBy(one).map((holder) => holder.request),
          }));
        return { items, configurationIndex: this.cluster.configurationIndex };
      }
      case 'GET /locks': {
        const holder = this.holders.find((one) => one.name === given.get('prefix'));
        return { items: holder ? [lockOf(holder)] : [], next: null };
      }
    }
    if (method === 'DELETE') {
      return kind === 'leases' ? this.#revoke(id) : this.#release(id, request);
    }
    if (!this.leases.has(id)) return [404, 'lease-not-found'];
    return this.#acquire(given.get('name')!, id, request);
  }

  #acquire(name: string, lease: number, request: number): Outcome {
    const held = this.#heldBy(lease);
    const known = held.find((holder) => holder.request === request);
    if (known) return lockOf(known);
    if (held.length >= maxLeaseLocks) return [409, 'limit-reached'];
    const holder = { name, lease, request, token: ++this.#index };
    this.holders.push(holder);
    return lockOf(holder);
  }

  #release(lease: number, request: number): object {
    const place = this.holders.findIndex((one) => one.lease === lease && one.request === request);
    if (place >= 0) this.holders.splice(place, 1);
    return { index: ++this.#index, term: 1, existed: place >= 0, ...this.#evictionsOf(lease) };
  }

  #renew(id: number): object {
    const { ttlMs } = this.leases.get(id)!;
    return { index: this.#index, term: this.cluster.term, id, ttlMs, ...this.#evictionsOf(id) };
  }

  #revoke(id: number): object {
    this.holders = this.holders.filter(({ lease }) => lease !== id);
    return { index: ++this.#index, term: 1, existed: this.leases.delete(id) };
  }

  #heldBy(id: number): Holder[] {
    return this.holders.filter(({ lease }) => lease === id);
  }

  #evictionsOf(id: number) {
    return this.recordsEvictions ? { lastEviction: this.leases.get(id)?.lastEviction } : {};
  }
}

function lockOf(holder: Holder) {
  return { ...holder, value: '', encoding: 'utf8', waiters: 0, queue: [] };
}
