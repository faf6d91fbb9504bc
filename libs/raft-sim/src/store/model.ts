import type { KvCommand } from '@quorate/kv';
import type { Check, CommandOf, Condition, Operation } from './commands.js';
import { type Effect, keyGone, keySet, lockChanged } from './effect.js';

/** A TTL, and the entry that started it. */
export interface Ttl {
  readonly ms: number;
  readonly index: number;
}

interface Key {
  readonly value: string;
  readonly index: number;
  readonly ttl?: Ttl | undefined;
  readonly lease?: number | undefined;
}

interface Request {
  readonly lease: number;
  readonly request: number;
  value: string;
  /** 0 while it waits. */
  token: number;
}

/** The fields of the store's result that the guarantees determine. */
type Expected = Readonly<Record<string, unknown>>;

/** The guarantees of docs/applications/guarantees.md as a program that shares no code with the store. It has no quota and no clock. */
export class Model {
  keys = new Map<string, Key>();
  readonly leases = new Map<
    number,
    { ttl: Ttl; endedRequest: number; owner: string | undefined }
  >();
  /** The bytes that each limited prefix may use. */
  private readonly limits = new Map<string, number>();
  /** The effects of the present entry. */
  effects: Effect[] = [];
  /** The first request of each queue holds the lock. */
  private readonly queues = new Map<string, Request[]>();
  private index = 0;

  begin(index: number): void {
    this.index = index;
    this.effects = [];
  }

  /** A command that is refused changes no key. */
  apply(command: KvCommand): Expected {
    const before = { keys: new Map(this.keys), effects: [...this.effects] };
    let result = this.perform(command);
    if (!('refused' in result)) result = this.refusalOfLimits(before.keys) ?? result;
    if ('refused' in result) Object.assign(this, before);
    return result;
  }

  /** What each limited prefix uses. */
  get limitUses(): Record<string, number> {
    return Object.fromEntries([...this.limits.keys()].map((one) => [one, useOf(this.keys, one)]));
  }

  private perform(command: KvCommand): Expected {
    if ('fence' in command && command.fence && !this.holds({ type: 'fence', ...command.fence })) {
      return { refused: 'lock-lost' };
    }
    if ('condition' in command && command.condition) {
      const found = this.keys.get(command.key)?.index ?? null;
      if (!passes(command.condition, found)) return { found };
    }
    switch (command.type) {
      case 'set':
      case 'touch': {
        const existed = this.keys.has(command.key);
        const result = this.run(command);
        return 'refused' in result ? result : { existed };
      }
      case 'remove':
        return { existed: this.remove(command.key, 'remove') };
      case 'remove-prefix': {
        const keys = [...this.keys.keys()].filter((key) => key.startsWith(command.prefix));
        for (const key of keys) this.remove(key, 'remove');
        return { removed: keys.length };
      }
      case 'txn':
        return this.transact(command);
      case 'grant-lease':
        this.leases.set(this.index, {
          ttl: this.start(command.ttlMs),
          endedRequest: 0,
          owner: command.owner,
        });
        return { id: this.index };
      case 'renew-lease': {
        const lease = this.leases.get(command.lease);
        if (lease === undefined) return { refused: 'lease-not-found' };
        lease.ttl = this.start(lease.ttl.ms);
        return { id: command.lease };
      }
      case 'revoke-lease': {
        const lease = this.leases.get(command.lease);
        this.endLeases([command.lease], 'remove');
        return lease === undefined ? { existed: false } : { existed: true, owner: lease.owner };
      }
      case 'acquire':
        return this.acquire(command);
      case 'release':
        return this.release(command.name, command);
      case 'evict': {
        const holder = this.holderWith(command.name, command.token);
        return holder === undefined ? { existed: false } : this.release(command.name, holder);
      }
      case 'set-lock-value': {
        const holder = this.holderWith(command.name, command.token);
        if (holder === undefined) return { refused: 'lock-lost' };
        holder.value = text(command.value);
        this.effects.push(lockChanged(command.name, holder));
        return { existed: true };
      }
      case 'set-limit': {
        const { prefix, size } = command;
        const existed = this.limits.has(prefix);
        // A share of a store without a quota limits nothing.
        this.limits.set(prefix, 'bytes' in size ? size.bytes : Infinity);
        return { existed };
      }
      case 'remove-limit':
        return { existed: this.limits.delete(command.prefix) };
    }
  }

  /** Null unless a prefix has grown and is above its limit. Any of the longest such prefixes may be named. */
  private refusalOfLimits(before: ReadonlyMap<string, Key>): Expected | null {
    const [subject, other] = [...this.limits]
      .filter(
        ([prefix, bytes]) => useOf(this.keys, prefix) > Math.max(bytes, useOf(before, prefix)),
      )
      .map(([prefix]) => prefix)
      .sort((a, b) => b.length - a.length);
    if (subject === undefined) return null;
    return { refused: 'quota-exceeded', ...(subject.length !== other?.length && { subject }) };
  }

  remove(key: string, type: 'remove' | 'expire'): boolean {
    if (this.keys.has(key)) this.effects.push(keyGone(type, key));
    return this.keys.delete(key);
  }

  endLeases(ids: readonly number[], type: 'remove' | 'expire'): void {
    for (const id of ids) this.leases.delete(id);
    for (const [key, { lease = 0 }] of this.keys) if (ids.includes(lease)) this.remove(key, type);
    for (const [name, queue] of this.queues) {
      this.setQueue(
        name,
        queue.filter(({ lease }) => !ids.includes(lease)),
      );
    }
  }

  private transact({ checks, success, failure }: CommandOf<'txn'>): Expected {
    const succeeded = checks.every((check) => this.holds(check));
    const results = (succeeded ? success : failure).map((operation) => this.run(operation));
    return results.find((result) => 'refused' in result) ?? { succeeded, results };
  }

  private holds(check: Check): boolean {
    if (check.type === 'fence') return this.holderWith(check.lock, check.token) !== undefined;
    const found = this.keys.get(check.key);
    if (check.type === 'exists') return check.exists === (found !== undefined);
    if (check.type === 'at-least') return Number(found?.value) >= check.atLeast;
    return check.type === 'index'
      ? found?.index === check.index
      : found?.value === text(check.value);
  }

  private run(operation: Operation): Expected {
    const found = this.keys.get(operation.key);
    switch (operation.type) {
      case 'get':
        return {
          found: found ? { value: found.value, index: found.index, lease: found.lease } : null,
        };
      case 'set': {
        const value = text(operation.value);
        if (!found || !operation.keepTtl) return this.set(operation, value) ?? { type: 'set' };
        this.put(operation.key, { ...found, value, index: this.index });
        return { type: 'set' };
      }
      case 'touch': {
        const { key, ttlMs, lease } = operation;
        if (found === undefined) return { existed: false };
        if (lease !== undefined && !this.leases.has(lease)) return { refused: 'lease-not-found' };
        const ttl = ttlMs === undefined ? undefined : this.start(ttlMs);
        this.keys.set(key, { ...found, lease, ttl });
        return { existed: true };
      }
      case 'remove':
        return { existed: this.remove(operation.key, 'remove') };
      case 'increment': {
        const value = Number(found?.value ?? 0) + operation.by;
        if (Number.isNaN(value)) return { refused: 'not-a-number' };
        if (found === undefined) return this.set(operation, String(value)) ?? { value };
        this.put(operation.key, { ...found, value: String(value), index: this.index });
        return { value };
      }
    }
  }

  /** Returns a refusal, or null. */
  private set(
    { key, ttlMs, lease }: Pick<CommandOf<'set'>, 'key' | 'ttlMs' | 'lease'>,
    value: string,
  ): Expected | null {
    if (lease !== undefined && !this.leases.has(lease)) return { refused: 'lease-not-found' };
    const ttl = ttlMs === undefined ? undefined : this.start(ttlMs);
    this.put(key, { value, index: this.index, lease, ttl });
    return null;
  }

  private put(key: string, content: Key): void {
    this.keys.set(key, content);
    this.effects.push(keySet(key, content));
  }

  private start(ms: number): Ttl {
    return { ms, index: this.index };
  }

  private acquire({ name, lease, request, value, waits }: CommandOf<'acquire'>): Expected {
    const owner = this.leases.get(lease);
    const queue = this.queues.get(name) ?? [];
    if (owner === undefined) return { refused: 'lease-not-found' };
    if (queue.some((other) => other.request === request)) return { existed: true };
    if (request <= owner.endedRequest) return { refused: 'request-ended' };
    if (!waits && queue.length > 0) {
      owner.endedRequest = request;
      return { refused: 'lock-held' };
    }
    this.setQueue(name, [...queue, { lease, request, value: text(value), token: 0 }]);
    return { existed: false };
  }

  private release(name: string, { lease, request }: Pick<Request, 'lease' | 'request'>): Expected {
    const owner = this.leases.get(lease);
    if (owner !== undefined) owner.endedRequest = Math.max(owner.endedRequest, request);
    const queue = this.queues.get(name) ?? [];
    const others = queue.filter((other) => other.request !== request);
    this.setQueue(name, others);
    return { existed: others.length < queue.length, owner: owner?.owner };
  }

  private setQueue(name: string, queue: Request[]): void {
    const [before, holder] = [this.queues.get(name)?.[0], queue[0]];
    this.queues.set(name, queue);
    if (holder === before) return;
    if (holder !== undefined) holder.token = this.index;
    this.effects.push(lockChanged(name, holder ?? null));
  }

  private holderWith(name: string, token: number | undefined): Request | undefined {
    const holder = this.queues.get(name)?.[0];
    return holder?.token === token ? holder : undefined;
  }
}

/** Adds up the keys with a prefix as the docs on memory say. Keys and values of the simulator are ASCII. */
function useOf(keys: ReadonlyMap<string, Key>, prefix: string): number {
  let bytes = 0;
  for (const [key, { value, ttl, lease }] of keys) {
    if (!key.startsWith(prefix)) continue;
    bytes += 48 + key.length + value.length;
    if (ttl !== undefined || lease !== undefined) bytes += 256 + 2 * key.length;
  }
  return bytes;
}

function passes(condition: Condition, found: number | null): boolean {
  if ('index' in condition) return condition.index === found;
  const { match, noneMatch = [] } = condition;
  if (found === null) return match === undefined;
  if (noneMatch === '*' || noneMatch.includes(found)) return false;
  return match === undefined || match === '*' || match.includes(found);
}

function text(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString();
}
