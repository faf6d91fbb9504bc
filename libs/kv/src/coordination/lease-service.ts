import type {
  LeaseDetails,
  LeaseGranted,
  LeaseList,
  LeasesQuery,
  LeaseSummary,
  Removed,
  RenewalList,
} from '@quorate/contract';
import { HttpError } from '@quorate/http';
import { Budget } from '../budget/budget.js';
import { overloaded } from '../budget/request-memory.js';
import {
  DEFAULT_PAGE,
  type KvService,
  type ReadOptions,
  type RequestOptions,
  type WriteOptions,
} from '../requests/kv-service.js';
import { mayRead } from '../requests/limits.js';
import { refusalError } from '../requests/refusals.js';
import { type KeyChanged, type LeaseExtended, refusal } from '../store/kv-result.js';
import type { KvStateMachine } from '../store/kv-state-machine.js';
import type { Lease } from '../store/leases.js';
import { leaseContents } from '../store/queries/lease-contents.js';

/** A renewal that waits for the cluster. */
const RENEWAL_BYTES = 2048;

/** Leases, with the errors of the REST interface. */
export class LeaseService {
  constructor(
    private readonly kv: Pick<KvService, 'read' | 'write'>,
    private readonly machine: KvStateMachine,
    /** The whole budget: renewals may use the part that other requests must leave. */
    private readonly budget = new Budget(Infinity),
  ) {}

  grant(ttlMs: number, options: WriteOptions): Promise<LeaseGranted> {
    return this.kv.write<LeaseExtended>({ type: 'grant-lease', ttlMs }, options);
  }

  /** Takes no idempotency key: a stored answer would report a renewal that did not happen now. */
  renew(lease: number, { forward }: RequestOptions): Promise<LeaseGranted> {
    return this.kv.write<LeaseExtended>({ type: 'renew-lease', lease }, { forward });
  }

  /** Also names the open requests for locks, so that one request keeps all locks of a client and checks them. */
  async renewAll(ids: readonly number[], { forward }: RequestOptions): Promise<RenewalList> {
    const memory = this.budget.reserve(RENEWAL_BYTES * ids.length);
    if (memory === null) throw overloaded;
    const renewals = await Promise.all(
      ids.map((id) => this.renew(id, { forward }).catch(unlessEnded)),
    ).finally(() => memory.release());
    const renewed = renewals.filter((renewal) => renewal !== null);
    const minIndex = Math.max(0, ...renewed.map(({ index }) => index));
    const withRequests = (renewal: LeaseGranted) => ({
      ...renewal,
      requests: this.machine.store.locks.requestsOf(renewal.id).map(({ request }) => request),
    });
    const options = { forward, consistency: 'local', minIndex } as const;
    return this.kv.read(() => ({ items: renewed.map(withRequests) }), options);
  }

  /** Succeeds even if the lease has ended. */
  revoke(lease: number, { forward }: RequestOptions): Promise<Removed> {
    return this.kv.write<KeyChanged>({ type: 'revoke-lease', lease }, { forward });
  }

  /** @throws HttpError 404 */
  get(id: number, options: ReadOptions): Promise<LeaseDetails> {
    return this.kv.read(() => {
      const { leases, locks } = this.machine.store;
      const lease = leases.alive(id);
      if (lease === undefined) throw refusalError(refusal('lease-not-found', id));
      const isShown = (name: string) => mayRead(options.caller, name);
      return {
        ...this.summary(lease),
        keys: leases.keysOf(id).filter(isShown),
        locks: locks.namesOf(id).filter(isShown),
      };
    }, options);
  }

  list(query: LeasesQuery & ReadOptions): Promise<LeaseList> {
    const { after = 0, limit = DEFAULT_PAGE, caller } = query;
    const isShown = caller?.limits ? (name: string) => mayRead(caller, name) : undefined;
    return this.kv.read(() => {
      const { store } = this.machine;
      const items: LeaseList['items'] = [];
      for (const lease of store.leases.after(after)) {
        if (items.length === limit) return { items, next: items.at(-1)?.id ?? null };
        const contents = query.contents === true && {
          contents: leaseContents(store, lease.id, isShown),
        };
        items.push({ ...this.summary(lease), ...contents });
      }
      return { items, next: null };
    }, query);
  }

  private summary({ id, ttlMs }: Lease): LeaseSummary {
    return { id, ttlMs, remainingMs: this.machine.store.leases.remainingMs(id) };
  }
}

function unlessEnded(error: unknown): null {
  if (error instanceof HttpError && error.body.code === 'lease-not-found') return null;
  throw error;
}
