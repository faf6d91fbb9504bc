import {
  KeyCount,
  KeyList,
  type Lock,
  type LockHolder,
  LockList,
  type MemberChange,
  MemberList,
  NodeStatus,
  PrefixRemoved,
  type Removed,
  Written,
} from '@quorate/contract';
import { checkOptions, warnOfUnknownFields } from './arguments/check-options.js';
import { checkRequest } from './arguments/check-request.js';
import type { CallName } from './arguments/known-options.js';
import { warnOnce } from './arguments/warn-once.js';
import type { Lease } from './coordination/lease.js';
import { defaultLeaseTtlMs, Leases } from './coordination/leases.js';
import { checkLockName, holderRequest, lockIn } from './coordination/lock-names.js';
import type { LockWork } from './coordination/lock-request.js';
import { Locks } from './coordination/locks.js';
import { Requests } from './coordination/requests.js';
import { closedError, hasCode, must, needsServer, QuorateError } from './error.js';
import { type Download, wholeBody } from './http/download.js';
import type { Endpoint, HttpRequest, Schema } from './http/endpoint.js';
import type { Query } from './http/urls.js';
import { Entry } from './keys/entry.js';
import {
  conditionOf,
  fenceOf,
  KeyCall,
  type KeyOperation,
  type KeyResults,
  type KeySender,
  lifetimeOf,
  readQuery,
  targetOf,
} from './keys/key-call.js';
import { checkKey, checkValue, encodeValue, jsonOf } from './keys/values.js';
import { type MemberStatus, memberStatuses, statusOf } from './member-statuses.js';
import type {
  CallOptions,
  CampaignOptions,
  ChangeMembersOptions,
  IncrementOptions,
  LeaseOptions,
  LockOptions,
  OnceOptions,
  ReadOptions,
  RemovePrefixOptions,
  SetOptions,
  UnlockOptions,
  WriteOptions,
} from './options.js';
import { type CallTerms, type Effect, maxTimeoutMs } from './routing/call.js';
import type { KnownNode } from './routing/known-node.js';
import type { Nodes } from './routing/nodes.js';
import { callAlone, type Router } from './routing/router.js';
import {
  encodeTransaction,
  resultOf,
  type Transaction,
  type TransactionResult,
} from './keys/transaction.js';
import type { FollowOptions, Watched, WatchEvent, WatchOptions } from './watch/events.js';
import { holderStates, keyStates } from './watch/states.js';
import { Watches } from './watch/watches.js';

const defaultClaimTtlMs = 24 * 60 * 60 * 1000;
/** The short forms, which change something although they are sent with GET. */
const changingPaths = /^\/(set|remove|join)\b/;

/** The whole store as a file, with the last log entry that it covers. */
export interface Backup extends Pick<Download, 'body'> {
  readonly index: number;
  readonly term: number;
  readonly bytes: number;
}

/** Reads and changes a cluster. Every call ends within its time limit, with a result or a `QuorateError`. */
export class Client {
  readonly #leases: Leases;
  readonly #locks: Locks;
  readonly #watches: Watches;
  #isClosed = false;

  constructor(
    private readonly nodes: Nodes,
    private readonly router: Router,
    private readonly keys: KeySender,
    private readonly timeoutMs = 15_000,
  ) {
    const requests = new Requests(nodes, router, timeoutMs);
    this.#leases = new Leases(requests);
    this.#locks = new Locks(requests, this.#leases);
    this.#watches = new Watches(router, Math.min(timeoutMs, maxTimeoutMs));
  }

  /** The value as text; null if there is no such key. */
  async get(key: string, options?: ReadOptions): Promise<string | null> {
    return (await this.#read('get', key, options))?.text() ?? null;
  }

  /** The parsed value; undefined if there is no such key, because null is a value of JSON. */
  async getJson(key: string, options?: ReadOptions): Promise<unknown> {
    return (await this.#read('getJson', key, options))?.json();
  }

  /** null if there is no such key. */
  async getBytes(key: string, options?: ReadOptions): Promise<Uint8Array<ArrayBuffer> | null> {
    return (await this.#read('getBytes', key, options))?.bytes() ?? null;
  }

  /** The value with its index and version; null if there is no such key. */
  getEntry(key: string, options?: ReadOptions): Promise<Entry | null> {
    return this.#read('getEntry', key, options);
  }

  /** Resolves when the write is committed. */
  async set(key: string, value: string | Uint8Array, options: SetOptions = {}): Promise<Written> {
    checkOptions('set', options);
    return this.#set(key, value, options);
  }

  async setJson(key: string, value: unknown, options: SetOptions = {}): Promise<Written> {
    checkOptions('setJson', options);
    return this.#set(key, jsonOf(value), options);
  }

  /** Succeeds even if there is no such key. */
  async remove(key: string, options: WriteOptions = {}): Promise<Removed> {
    checkOptions('remove', options);
    return this.#perform(
      { type: 'remove', key, ...conditionOf(options), ...fenceOf(options) },
      options,
    );
  }

  /** The keys with a prefix, in the order of their bytes. Each page is a read of its own, with its own time limit. */
  async *list(prefix = '', options: ReadOptions = {}): AsyncGenerator<Entry, void> {
    checkOptions('list', options);
    checkKey(prefix, 'prefix');
    let after: string | undefined;
    do {
      const query = { prefix, after, limit: 1000, ...readQuery(options) };
      const { items, next } = await this.#json({ path: '/kv', query }, KeyList, options);
      for (const item of items) yield new Entry(item.key, item);
      after = next ?? undefined;
    } while (after !== undefined);
  }

  async count(prefix = '', options: ReadOptions = {}): Promise<number> {
    checkOptions('count', options);
    checkKey(prefix, 'prefix');
    const query = { prefix, count: true, ...readQuery(options) };
    return (await this.#json({ path: '/kv', query }, KeyCount, options)).keys;
  }

  /** Removes the keys with a prefix, 1000 at a time. The empty prefix needs `all`, because it is often a mistake. */
  async removePrefix(
    prefix: string,
    options: RemovePrefixOptions = {},
  ): Promise<{ removed: number }> {
    checkOptions('removePrefix', options);
    checkKey(prefix, 'prefix');
    must(
      prefix !== '' || options.all === true,
      'The prefix is empty. To remove all keys, pass { all: true }.',
    );
    const query = { ...(prefix === '' ? { all: true } : { prefix }), ...fenceOf(options).fence };
    let removed = 0;
    try {
      for (;;) {
        const step = await this.#json(
          { method: 'DELETE', path: '/kv', query },
          PrefixRemoved,
          options,
        );
        removed += step.removed;
        if (!step.more) return { removed };
      }
    } catch (cause) {
      if (removed === 0) throw cause;
      const { code, retryable, status, url } = cause as QuorateError;
      const message = `At least ${removed} keys were removed before the error '${code}'. Repeat the call for the rest.`;
      throw new QuorateError(code, message, { outcome: 'unknown', retryable, status, url, cause });
    }
  }

  /** Checks the conditions and runs one branch, all at one index. A false condition is no error. */
  async txn(transaction: Transaction, options: CallOptions = {}): Promise<TransactionResult> {
    checkOptions('txn', options);
    return this.#txn(transaction, options);
  }

  /** Adds to a decimal number, and returns the sum. A missing key counts as 0. */
  async increment(key: string, options: IncrementOptions = {}): Promise<number> {
    must(typeof options === 'object', 'Pass the amount as an option: increment(key, { by: 5 }).');
    checkOptions('increment', options);
    const { by, ttlMs, lease, fence } = options;
    const then = [{ type: 'increment', key, by, ttlMs, lease }] as const;
    const [result] = (await this.#txn({ if: fence && [fence], then }, options)).results;
    if (result?.value !== undefined) return result.value;
    throw new QuorateError(
      'lock-lost',
      'The grant of the fence no longer holds its lock. Nothing was changed.',
    );
  }

  /** True for at most one of all calls with this key, for `ttlMs` (default one day). The claim is the key `once/KEY`. */
  async once(key: string, options: OnceOptions = {}): Promise<boolean> {
    checkOptions('once', options);
    checkKey(key);
    const { ttlMs = defaultClaimTtlMs } = options;
    try {
      await this.#set(`once/${key}`, '', { ...options, ttlMs, ifAbsent: true });
      return true;
    } catch (error) {
      if (hasCode(error, 'condition-failed')) return false;
      throw error;
    }
  }

  /** A lease that renews itself. Keys and locks that are bound to it end with it. */
  async lease(options: LeaseOptions = {}): Promise<Lease> {
    checkOptions('lease', options);
    return this.#leases.grant(options.ttlMs ?? defaultLeaseTtlMs, this.#terms(options));
  }

  /**
   * Waits for the lock, runs the work, and releases the lock. Passes the result or the error of the work on, unless the
   * lock was lost meanwhile, or may have been: then the code is `lock-lost`. A lock is not reentrant.
   */
  async lock<T>(name: string, work: LockWork<T>, options: LockOptions = {}): Promise<T> {
    checkOptions('lock', options);
    return this.#locks.lock(name, work, options, this.#terms(options));
  }

  /** Takes part in an election: like `lock`, but queues again after each loss, through outages of any length. */
  async campaign<T>(name: string, work: LockWork<T>, options: CampaignOptions = {}): Promise<T> {
    checkOptions('campaign', options);
    const { value, ttlMs } = options;
    return this.#locks.campaign(name, work, { value, ttlMs }, this.#terms(options));
  }

  /** The grant that holds a lock, with its value; null if the lock is free. */
  async holder(name: string, options: ReadOptions = {}): Promise<Lock | null> {
    checkOptions('holder', options);
    checkLockName(name);
    const { path, query } = holderRequest(name);
    const request = { path, query: { ...query, ...readQuery(options) } };
    const locks = await this.#call(request, this.#terms(options), (node, signal) =>
      node.ifUpgraded(node.json(request, LockList, signal)),
    );
    return lockIn(locks, name);
  }

  /** Takes a lock from its holder, which may still be working. It needs the role `operator`. */
  async unlock(name: string, options: UnlockOptions = {}): Promise<Removed> {
    checkOptions('unlock', options);
    if ('ifToken' in options && options.ifToken === undefined) {
      warnOnce('unlock with ifToken: undefined takes the lock from any holder.');
    }
    return this.#locks.unlock(name, options.ifToken, this.#terms(options));
  }

  /** The present state, and then every change once and in order. After a failure it resumes, at any node. */
  async *watch(watched: Watched, options: WatchOptions = {}): AsyncGenerator<WatchEvent, void> {
    checkOptions('watch', options);
    if (typeof watched === 'object') {
      warnOfUnknownFields('The first argument of watch', { ...watched }, ['prefix', 'key', 'lock']);
    }
    for await (const events of this.#watches.follow(watched, options)) {
      for (const event of events) {
        if (this.#isClosed || options.signal?.aborted === true) return;
        yield event;
      }
    }
  }

  /** All keys with a prefix, now and after each change. A slow loop skips states, but never sees half of a transaction. */
  mirror(
    prefix: string,
    options: FollowOptions = {},
  ): AsyncGenerator<ReadonlyMap<string, Entry>, void> {
    checkOptions('mirror', options);
    const { signal, onDisconnect } = options;
    return keyStates(this.#watches.follow({ prefix }, { signal, onDisconnect }));
  }

  /** The holder of a lock with its value, now and after each change; null while it is free. A slow loop skips states. */
  watchHolder(lock: string, options: FollowOptions = {}): AsyncGenerator<LockHolder | null, void> {
    checkOptions('watchHolder', options);
    const { signal, onDisconnect } = options;
    return holderStates(this.#watches.follow({ lock }, { signal, onDisconnect }));
  }

  /** What the first given node that answers knows about itself. */
  async status(options: CallOptions = {}): Promise<NodeStatus> {
    checkOptions('status', options);
    return statusOf(this.router, 'first', this.#terms(options));
  }

  async members(options: CallOptions = {}): Promise<MemberList> {
    checkOptions('members', options);
    return this.#json({ path: '/members' }, MemberList, options);
  }

  /** What each member knows about itself. */
  async memberStatuses(options: CallOptions = {}): Promise<MemberStatus[]> {
    checkOptions('memberStatuses', options);
    return memberStatuses(this.nodes, this.router, this.#terms(options));
  }

  /** Makes all changes or none. With `expectedIndex`, only if that is still the `configurationIndex`. */
  async changeMembers(
    changes: readonly MemberChange[],
    options: ChangeMembersOptions = {},
  ): Promise<Written> {
    checkOptions('changeMembers', options);
    must(Array.isArray(changes), 'The changes must be a list.');
    const json = { changes, expectedIndex: options.expectedIndex };
    return this.#json({ method: 'POST', path: '/members/changes', json }, Written, options);
  }

  /** Without `to`, the voter with the most up-to-date log becomes the leader. Returns the old leader's status. */
  async transferLeadership(to?: string, options: CallOptions = {}): Promise<NodeStatus> {
    checkOptions('transferLeadership', options);
    must(typeof (to ?? '') === 'string', 'The new leader must be named by its id.');
    const request = { method: 'POST', path: '/leadership/transfer', query: { to } } as const;
    return this.#json(request, NodeStatus, options);
  }

  /**
   * Everything that was acknowledged before the call, or with `local` what one node has. `timeoutMs` limits only
   * silence, so a large backup may take any time.
   */
  async backup(
    options: CallOptions & { readonly consistency?: 'linearizable' | 'local' | undefined } = {},
  ): Promise<Backup> {
    checkOptions('backup', options);
    // A proxy that compresses the file would drop its length.
    const headers = { 'accept-encoding': 'identity' };
    const request = { path: '/backup', query: { ...readQuery(options) }, headers };
    return this.#download(request, options, (response, node) => ({
      index: node.numberIn(response, 'quorate-index'),
      term: node.numberIn(response, 'quorate-term'),
      bytes: node.numberIn(response, 'content-length'),
    }));
  }

  /** Calls any other route that answers with JSON. A change is sent again only if it was surely not applied. */
  async request<T>(request: HttpRequest, schema: Schema<T>, options: CallOptions = {}): Promise<T> {
    checkOptions('request', options);
    if (!this.nodes.isRemote) throw needsServer('request()');
    checkRequest(request);
    must(
      typeof (schema as Partial<Schema<T>> | undefined)?.safeParse === 'function',
      'The second argument must be the schema of the answer, such as a zod schema.',
    );
    return this.#json(request, schema, options);
  }

  /** Like `request`, for an answer of any kind and size. `timeoutMs` limits only silence. */
  async download(request: HttpRequest, options: CallOptions = {}): Promise<Download> {
    checkOptions('download', options);
    if (!this.nodes.isRemote) throw needsServer('download()');
    checkRequest(request);
    return this.#download(request, options, ({ headers }) => ({ headers }));
  }

  /** Refuses new calls, waits for open writes, and ends the client's watches, leases, locks and sessions. Never rejects. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#watches.close();
    await this.keys.close();
    await this.#locks.close();
  }

  async #read(call: CallName, key: string, options: ReadOptions = {}): Promise<Entry | null> {
    checkOptions(call, options);
    const found = await this.#perform({ type: 'get', key }, options, readQuery(options));
    return found && new Entry(key, found);
  }

  #set(key: string, value: string | Uint8Array, options: SetOptions): Promise<Written> {
    checkValue(value);
    return this.#perform(
      {
        type: 'set',
        key,
        ...encodeValue(value),
        ...conditionOf(options),
        ...fenceOf(options),
        ...lifetimeOf(options),
      },
      options,
    );
  }

  async #txn(transaction: Transaction, options: CallOptions): Promise<TransactionResult> {
    const request = encodeTransaction(transaction);
    return resultOf(request, await this.#perform({ type: 'txn', ...request }, options));
  }

  #json<T>(request: HttpRequest, schema: Schema<T>, options: CallOptions): Promise<T> {
    return this.#call(request, this.#terms(options), (node, signal) =>
      node.json(request, schema, signal),
    );
  }

  #perform<Operation extends KeyOperation>(
    operation: Operation,
    options: CallOptions,
    query?: Query,
  ): Promise<KeyResults[Operation['type']]> {
    if (operation.type !== 'txn') checkKey(operation.key);
    const call = new KeyCall(operation, query, this.#terms(options));
    this.keys.send(call);
    // Each sender checks a result with the schema for the type of its operation.
    return call.result as Promise<KeyResults[Operation['type']]>;
  }

  #download<Head>(
    request: HttpRequest,
    options: CallOptions,
    headOf: (response: Response, node: Endpoint) => Head,
  ): Promise<Head & Pick<Download, 'body'>> {
    // A healthy node is silent while it takes a snapshot, and a second request would wait for another one.
    const terms = { ...this.#terms(options), waitMs: maxTimeoutMs };
    const outcome = effectOf(request) === 'read' ? 'not-applied' : 'unknown';
    return this.#call(request, terms, async (node, signal) => {
      const response = await node.send(request, signal);
      const head = headOf(response, node);
      return {
        ...head,
        body: wholeBody(node.url, response, terms.timeoutMs, terms.signal, outcome),
      };
    });
  }

  #call<T>(
    request: HttpRequest,
    terms: CallTerms,
    send: (node: KnownNode, signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    const way = { target: targetOf(request.query), effect: effectOf(request) };
    return callAlone(this.router, way, terms, send);
  }

  #terms({ timeoutMs = this.timeoutMs, signal }: CallOptions): CallTerms {
    if (this.#isClosed) throw closedError();
    must(timeoutMs > 0, 'timeoutMs must be a number of milliseconds above 0.');
    return { timeoutMs: Math.min(timeoutMs, maxTimeoutMs), signal };
  }
}

function effectOf({ method = 'GET', path }: HttpRequest): Effect {
  return method === 'GET' && !changingPaths.test(path) ? 'read' : 'write';
}
