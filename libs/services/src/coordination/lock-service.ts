import {
  compareKeys,
  maxLockValueBytes,
  type AcquireQuery,
  type EvictQuery,
  type Lock,
  type LockHolder,
  type LockList,
  type LockReleased,
  type LocksQuery,
  type LockValueQuery,
  type ReleaseQuery,
  type Removed,
  type Written,
} from '@quorate/contract';
import { badRequest, errorBody, HttpError } from '@quorate/http';
import {
  refusal,
  toJson,
  type HeldLock,
  type KvStateMachine,
  type Leases,
  type LockRequest,
} from '@quorate/kv';
import type { RaftNode } from '@quorate/raft';
import { Budget, overloaded } from '../budget/budget.js';
import { checkCommand, checkRead } from '../requests/principal.js';
import { checkLockName, checkValue } from '../requests/checks.js';
import { lockHolder } from '../requests/json-values.js';
import { DEFAULT_PAGE, type KvService, type ReadOptions } from '../requests/kv-service.js';
import { refusalError } from '../requests/refusals.js';
import type { RequestContext } from '../requests/request-context.js';
import { writeEnding } from './write-ending.js';

/** An answer lists only the first waiters of a lock, because the values of all can have 4 MiB. */
const LISTED_WAITERS = 5;

/** The timer and promises of a waiting call. Copies of a request share a place in the queue, so the store does not limit them. */
const WAIT_BYTES = 2048;
/** How often a waiting call checks its client and its node. */
const CHECK_MS = 1000;
/** A node that is not ready for this long would not learn of a grant. A normal election is shorter. */
const MAX_UNREADY_MS = 2500;
/** A page ends with the lock with which its names and values reach this size. */
const PAGE_BYTES = 128 * 1024;

/**
 * Locks, with the errors of the REST interface. No call takes an idempotency key: each can be repeated as it is, and a
 * stored answer would report a grant that may have ended.
 */
export class LockService {
  #isClosed = false;

  constructor(
    private readonly node: Pick<RaftNode<unknown>, 'unreadiness'>,
    private readonly kv: Pick<KvService, 'read' | 'write'>,
    private readonly machine: KvStateMachine,
    private readonly budget = new Budget(Infinity),
  ) {}

  /**
   * Resolves when the request holds the lock. If the client abandons it, the call ends, but the request keeps its place.
   * Without a connection and memory for a wait, only a free lock can be taken.
   */
  async acquire(
    context: RequestContext,
    name: string,
    value: Uint8Array,
    { lease, request, waitMs = Infinity, forward }: AcquireQuery,
  ): Promise<LockHolder> {
    checkLockName(name);
    checkValue(value, maxLockValueBytes);
    const wanted = { name, lease, request };
    const command = { type: 'acquire', ...wanted, value, waits: waitMs > 0 } as const;
    // The refusal for lack of room shows whether the lock is held.
    checkCommand(context.caller, command);
    const mayWait = context.holdConnection?.() ?? true;
    const memory = mayWait ? this.budget.reserve(WAIT_BYTES + value.length) : null;
    if (memory === null && waitMs > 0 && this.#hasOtherHolder(wanted)) throw overloaded;
    const end = performance.now() + (memory === null ? 0 : waitMs);
    try {
      await this.kv.write(context, command, { forward });
      return await this.#granted(context, wanted, end);
    } finally {
      memory?.release();
    }
  }

  /**
   * Releases the lock or leaves its queue. Succeeds even if the request has ended.
   * @throws HttpError 400 if it lacks the number of a request that remains
   */
  async release(context: RequestContext, name: string, query: ReleaseQuery): Promise<LockReleased> {
    checkLockName(name);
    const { lease, request } = query;
    const command = { type: 'release', name, lease, request } as const;
    const released = await writeEnding(this.kv, this.machine.store, context, command, query);
    if (released.existed || request !== 0) return released;
    // Only after the write is this node sure to have applied every earlier request.
    const remaining = this.machine.store.locks
      .requestsOf(lease)
      .find((other) => other.name === name && other.request !== 0);
    if (remaining === undefined) return released;
    throw badRequest(
      `The lease ${lease} still holds or waits for the lock '${name}', because its request has a number. Nothing was changed. Send the release with request=${remaining.request}.`,
    );
  }

  /** Takes the lock from its holder. */
  async evict(context: RequestContext, name: string, query: EvictQuery): Promise<Removed> {
    checkLockName(name);
    const command = { type: 'evict', name, token: query.token } as const;
    return writeEnding(this.kv, this.machine.store, context, command, query);
  }

  async setValue(
    context: RequestContext,
    name: string,
    value: Uint8Array,
    { token, forward }: LockValueQuery,
  ): Promise<Written> {
    checkLockName(name);
    checkValue(value, maxLockValueBytes);
    const command = { type: 'set-lock-value', name, token, value } as const;
    const { index, term } = await this.kv.write(context, command, { forward });
    return { index, term };
  }

  /** @throws HttpError 404 */
  async get(context: RequestContext, name: string, query: ReadOptions): Promise<Lock> {
    checkLockName(name);
    checkRead(context.caller, name);
    return this.kv.read(context, query, () => {
      const lock = this.machine.store.locks.get(name);
      if (lock !== undefined) return lockAnswer(name, lock, this.machine.store.leases);
      throw new HttpError(404, errorBody('lock-not-held', `The lock '${name}' has no holder.`));
    });
  }

  async list(context: RequestContext, query: LocksQuery): Promise<LockList> {
    const { prefix = '', after = '', limit = DEFAULT_PAGE } = query;
    checkRead(context.caller, prefix);
    const start = compareKeys(after, prefix) > 0 ? after : prefix;
    return this.kv.read(context, query, () => {
      const items: Lock[] = [];
      let bytes = 0;
      for (const [name, lock] of this.machine.store.locks.from(start)) {
        if (name === after) continue;
        if (!name.startsWith(prefix)) break;
        if (items.length === limit || bytes >= PAGE_BYTES) {
          return { items, next: items.at(-1)?.name ?? null };
        }
        items.push(lockAnswer(name, lock, this.machine.store.leases));
        bytes += name.length + lock.holder.value.length;
        for (const { value } of lock.waiters.slice(0, LISTED_WAITERS)) bytes += value.length;
      }
      return { items, next: null };
    });
  }

  /** Ends all waiting calls, so that their clients go to another node. */
  close(): void {
    this.#isClosed = true;
    this.machine.lockWaits.wakeAll();
  }

  #hasOtherHolder({ name, lease, request }: LockRequest): boolean {
    const holder = this.machine.store.locks.get(name)?.holder;
    return holder !== undefined && (holder.lease !== lease || holder.request !== request);
  }

  /** The answer comes from the present state, so it never names a grant whose end this node has applied. */
  async #granted(context: RequestContext, wanted: LockRequest, end: number): Promise<LockHolder> {
    let readyAt = performance.now();
    for (;;) {
      const { locks, leases } = this.machine.store;
      if (leases.alive(wanted.lease) === undefined) {
        throw refusalError(refusal('lease-not-found', wanted.lease));
      }
      const place = locks.placeOf(wanted);
      if (place === null) throw refusalError(refusal('request-ended', wanted.name));
      if (place !== 'waiting') return lockHolder(wanted.name, place);

      const now = performance.now();
      if (now >= end || context.isAbandoned?.(wanted.name) === true) {
        throw stillWaiting(409, 'lock-waiting', `The lock '${wanted.name}' has another holder`);
      }
      if (this.#isClosed) throw stillWaiting(503, 'stopped', 'This node is stopping');
      if (this.node.unreadiness === null) readyAt = now;
      if (now - readyAt >= MAX_UNREADY_MS) {
        throw stillWaiting(503, 'no-leader', 'This node does not keep up with a leader');
      }
      await this.#decisionOrTimeout(wanted, Math.min(CHECK_MS, end - now));
    }
  }

  #decisionOrTimeout(wanted: LockRequest, ms: number): Promise<void> {
    return new Promise((resolve) => {
      const wake = () => {
        clearTimeout(timer);
        forget();
        resolve();
      };
      const timer = setTimeout(wake, ms);
      const forget = this.machine.lockWaits.add(wanted, wake);
    });
  }
}

function lockAnswer(name: string, { holder, waiters }: HeldLock, leases: Leases): Lock {
  const ownerOf = (lease: number) => {
    const owner = leases.get(lease)?.owner;
    return owner !== undefined && { owner };
  };
  const queue = waiters
    .slice(0, LISTED_WAITERS)
    .map(({ lease, request, value }) => ({ lease, request, ...toJson(value), ...ownerOf(lease) }));
  return { ...lockHolder(name, holder), ...ownerOf(holder.lease), waiters: waiters.length, queue };
}

function stillWaiting(
  status: number,
  code: 'lock-waiting' | 'stopped' | 'no-leader',
  reason: string,
): HttpError {
  const message = `${reason}. The request keeps its place and may get the lock at any time. Send it again to any node, or cancel it with DELETE.`;
  return new HttpError(status, errorBody(code, message, { outcome: 'unknown', retryable: true }));
}
