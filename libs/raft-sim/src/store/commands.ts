import { isKeyCommand, type KeyCommand, type KvCommand, type KvStateMachine } from '@quorate/kv';
import type { Random, Span } from '../time/random.js';

export type CommandOf<Type> = Extract<KvCommand, { type: Type }>;
export type Operation = CommandOf<'txn'>['success'][number];
export type Check = CommandOf<'txn'>['checks'][number];
export type Condition = CommandOf<'set'>['condition'] & object;

/** Few, so that commands affect each other. */
const keys = ['a/1', 'a/2', 'b/1', 'b/2'];
export const lockNames = ['x', 'y'];
/** Some of them nest. */
const limitedPrefixes = ['a/', 'a/1', 'b', 'c/', 'c/1'];
const owners = [undefined, 'ann', 'bob'];
const ttlMs: Span = [100, 3000];
const recentCount = 4;

/** Draws commands as clients would send them, including clients whose lease or lock has ended without their notice. */
export class Commands {
  private readonly leases: number[] = [];
  private readonly fences: { lock: string; token: number }[] = [];
  private readonly acquisitions: CommandOf<'acquire'>[] = [];

  constructor(
    private readonly random: Random,
    private readonly machine: KvStateMachine,
  ) {}

  next(): KvCommand {
    this.learn();
    if (this.machine.store.leases.size < 3 && this.random.chance(0.3)) {
      const ms = this.random.integer(ttlMs);
      return { type: 'grant-lease', ttlMs: ms, owner: owners[ms % owners.length] };
    }
    if (this.random.chance(0.04)) return this.onLimits();
    return this.random.chance(0.5) ? this.onKeys() : this.onLeases();
  }

  nextOfBatch(): KeyCommand {
    this.learn();
    const command = this.onKeys();
    if (!isKeyCommand(command)) return this.nextOfBatch();
    // Only commands with different keys share an entry.
    const isSpread = command.type !== 'txn' && this.random.chance(0.7);
    return isSpread ? { ...command, key: `c/${this.random.integer([1, 16])}` } : command;
  }

  private learn(): void {
    const { leases, fences, machine } = this;
    for (const { id } of machine.store.leases.after(leases.at(-1) ?? 0)) leases.push(id);
    for (const lock of lockNames) {
      const token = machine.holderOf(lock)?.token;
      const known = fences.findLast((fence) => fence.lock === lock)?.token;
      if (token !== undefined && token !== known) fences.push({ lock, token });
    }
  }

  private onKeys(): KvCommand {
    const { random } = this;
    const fence = random.chance(0.4) ? this.recent(this.fences) : undefined;
    const upTo = <T>(most: number, draw: () => T) =>
      Array.from({ length: random.integer([0, most]) }, draw);
    if (random.chance(0.05)) return { type: 'remove-prefix', prefix: 'a/', limit: 10, fence };
    if (random.chance(0.25)) {
      const key = random.pick(keys);
      const guarded = { key, fence, condition: this.condition(key) };
      return random.pick<KvCommand>([
        { type: 'remove', ...guarded },
        { type: 'touch', ...guarded, ...this.lifetime() },
        { type: 'set', ...guarded, value: this.value(), ...this.lifetime(), keepTtl: true },
      ]);
    }
    if (random.chance(0.4)) {
      // Keys under c/ are seldom overwritten, so they live until they expire.
      const key = random.chance(0.5) ? random.pick(keys) : `c/${random.integer([1, 8])}`;
      return { type: 'set', key, value: this.value(), ...this.lifetime(), fence };
    }
    const branch = () => upTo(4, () => this.operation());
    return {
      type: 'txn',
      checks: upTo(2, () => this.check()),
      success: branch(),
      failure: branch(),
    };
  }

  /** A key takes about 50 bytes, and about 300 with a TTL or lease. */
  private onLimits(): KvCommand {
    const { random } = this;
    const prefix = random.pick(limitedPrefixes);
    if (random.chance(0.4)) return { type: 'remove-limit', prefix };
    const bytes = random.integer([0, prefix === 'c/' ? 3000 : 700]);
    return { type: 'set-limit', prefix, size: random.chance(0.9) ? { bytes } : { percent: 20 } };
  }

  private onLeases(): KvCommand {
    const { random, acquisitions } = this;
    const lease = this.recent(this.leases) ?? 1;
    const earlier = this.recent(acquisitions);
    if (random.chance(0.2)) return { type: 'renew-lease', lease };
    if (random.chance(0.04)) return { type: 'revoke-lease', lease };
    if (random.chance(0.2)) {
      const { lock: name, token } = this.fence();
      return random.chance(0.7)
        ? { type: 'evict', name, token }
        : { type: 'set-lock-value', name, token, value: this.value() };
    }
    if (earlier !== undefined && random.chance(0.5)) {
      const { name, request } = earlier;
      return random.chance(0.3)
        ? earlier
        : { type: 'release', name, lease: earlier.lease, request };
    }
    const place = { name: random.pick(lockNames), lease, request: acquisitions.length + 1 };
    const acquire = {
      type: 'acquire',
      ...place,
      value: this.value(),
      waits: random.chance(0.8),
    } as const;
    acquisitions.push(acquire);
    return acquire;
  }

  private condition(key: string): Condition | undefined {
    const { random } = this;
    const index = this.machine.keys.get(key)?.index ?? 1;
    const tags = () =>
      random.chance(0.3) ? undefined : random.pick<'*' | number[]>(['*', [1], [1, index]]);
    if (random.chance(0.4)) return undefined;
    return random.pick<Condition>([{ index }, { match: tags(), noneMatch: tags() }]);
  }

  private check(): Check {
    const { random } = this;
    const key = random.pick(keys);
    return random.pick<Check>([
      { type: 'index', key, index: this.machine.keys.get(key)?.index ?? 1 },
      { type: 'exists', key, exists: random.chance(0.7) },
      { type: 'value', key, value: this.value() },
      { type: 'at-least', key, atLeast: random.integer([0, 3]) },
      { type: 'fence', ...this.fence() },
    ]);
  }

  private operation(): Operation {
    const { random } = this;
    const key = random.pick(keys);
    return random.pick<Operation>([
      { type: 'get', key },
      { type: 'remove', key },
      { type: 'set', key, value: this.value(), ...this.lifetime() },
      { type: 'set', key, value: this.value(), ...this.lifetime(), keepTtl: true },
      { type: 'touch', key, ...this.lifetime() },
      { type: 'increment', key, by: random.integer([-2, 2]), ...this.lifetime() },
    ]);
  }

  private lifetime() {
    return this.random.pick([
      {},
      { ttlMs: this.random.integer(ttlMs) },
      { lease: this.recent(this.leases) },
    ]);
  }

  private fence() {
    return this.recent(this.fences) ?? { lock: 'x', token: 1 };
  }

  private value(): Uint8Array {
    return Buffer.from(this.random.pick(['1', '2', '3', 'text']));
  }

  private recent<T>(items: readonly T[]): T | undefined {
    return items.length === 0 ? undefined : this.random.pick(items.slice(-recentCount));
  }
}
