import {
  type StoreChange,
  decodeCommand,
  isKeyCommand,
  keysOf,
  type KvCommand,
  type KvStateMachine,
} from '@quorate/kv';
import { type Rule, rules } from '../oracles/rules.js';
import { textOf } from '../workload/text-of.js';
import type { AppliedCommand, Inspector } from '../workload/workload.js';
import type { Cluster } from '../world/cluster.js';
import { lockNames } from './commands.js';
import { type Effect, keyGone, keySet, lockChanged, mismatch } from './effect.js';
import { Model, type Ttl } from './model.js';
import { Watcher } from './watcher.js';

/** The time after the recovery in which everything must expire, and the watchers must see that. */
const finishMs = 30_000;
const noRoom = { refused: 'quota-exceeded' };

/** Compares the results and changes of each committed entry with those of the model. */
export class StoreInspector implements Inspector {
  private readonly model = new Model();
  private readonly times: ExpiryTimes;
  /** The effects of each entry in the model, by the entry's index. */
  private readonly effects: (readonly Effect[])[] = [[]];
  private readonly watchers: readonly Watcher[];
  /** What the store has reported for the present entry. */
  private readonly reported: Effect[] = [];

  constructor(
    private readonly cluster: Cluster,
    private readonly machine: KvStateMachine,
  ) {
    this.times = new ExpiryTimes(cluster, this.model);
    this.watchers = [
      { prefix: [''], key: [], lock: lockNames },
      { prefix: ['a/', 'c/'], key: ['a/1', 'b/1'], lock: ['x'] },
      { prefix: [], key: ['c/1'], lock: [] },
    ].map((selection) => new Watcher(cluster, this.effects, selection));
    machine.watch({
      applied: (_index, changes) => void this.reported.push(...changes.map(effectOf)),
      replaced: () => undefined,
    });
  }

  committed(index: number, commands: readonly AppliedCommand[]): void {
    const { journal } = this.cluster.world;
    this.model.begin(index);
    const rule =
      commands.map((one) => this.followCommand(index, one)).at(-1) ?? this.followExpiry();
    if (commands.length > 1) this.checkList(index, commands);
    const { effects } = this.model;
    this.effects[index] = effects;
    journal.counts.lockChanges += effects.filter(({ type }) => type === 'lock').length;
    const problem = mismatch(this.reported.splice(0), effects);
    if (problem !== null) journal.violate(rule, `entry ${index} ${problem}`);
    this.checkLimits(index);
  }

  async finish(): Promise<void> {
    const { journal } = this.cluster.world;
    const { model, watchers } = this;
    const hasExpired = () =>
      model.leases.size === 0 && [...model.keys.values()].every(({ ttl }) => ttl === undefined);
    const isDone = () => hasExpired() && watchers.every(({ isCurrent }) => isCurrent);
    await this.cluster.wait(finishMs, isDone);
    if (!hasExpired()) journal.violate(rules.expiresInTime, 'a key or lease never expires');
    else if (!isDone()) journal.violate(rules.watches, 'a watcher never gets the last changes');
  }

  private checkLimits(index: number): void {
    const { limits } = this.machine.store;
    const uses = Object.fromEntries(limits.list().map((one) => [one.prefix, one.usedBytes]));
    const expected = this.model.limitUses;
    if (includes(uses, expected) && includes(expected, uses)) return;
    this.cluster.world.journal.violate(
      rules.limits,
      `after entry ${index}, the limited prefixes use ${textOf(uses)} instead of ${textOf(expected)}`,
    );
  }

  private checkList(index: number, commands: readonly AppliedCommand[]): void {
    const { journal } = this.cluster.world;
    journal.counts.lists++;
    const keys = commands.flatMap(({ data }) => {
      const command = decodeCommand(data);
      return isKeyCommand(command) ? [...new Set(keysOf(command))] : [];
    });
    if (new Set(keys).size === keys.length) return;
    journal.violate(rules.transactions, `two commands of entry ${index} have the same key`);
  }

  /** Returns the rule that decides about the entry's changes. */
  private followCommand(index: number, { data, result, sentAt }: AppliedCommand): Rule {
    const { journal } = this.cluster.world;
    const command = decodeCommand(data);
    const rule = ruleFor(command);
    if (command.type === 'txn') journal.counts.transactions++;
    journal.log('store', () => `entry ${index} is ${textOf(command)}`);
    this.times.committed(index, sentAt);
    const expected = this.model.apply(command);
    if (!includes(result, expected)) {
      const isOfLimit = includes(result, noRoom) !== includes(expected, noRoom);
      journal.violate(
        isOfLimit ? rules.limits : rule,
        `entry ${index} has the result ${textOf(result)} instead of ${textOf(expected)}`,
      );
    }
    return rule;
  }

  /** The store chooses the entry at which something expires. The model checks its time, and determines what follows. */
  private followExpiry(): Rule {
    const { model, machine, times } = this;
    for (const [key, { ttl }] of model.keys) {
      if (ttl === undefined || machine.keys.get(key) !== undefined) continue;
      times.expired(`the key ${key}`, ttl);
      model.remove(key, 'expire');
    }
    const ended = [...model.leases].filter(([id]) => machine.store.leases.alive(id) === undefined);
    for (const [id, { ttl }] of ended) times.expired(`the lease ${id}`, ttl);
    model.endLeases(
      ended.map(([id]) => id),
      'expire',
    );
    return rules.leases;
  }
}

function ruleFor(command: KvCommand): Rule {
  if (command.type.endsWith('-limit')) return rules.limits;
  if ('name' in command || 'fence' in command) return rules.locks;
  return command.type.endsWith('-lease') ? rules.leases : rules.transactions;
}

function effectOf(change: StoreChange): Effect {
  if (change.type === 'lock') return lockChanged(change.name, change.holder);
  return change.type === 'set'
    ? keySet(change.key, change.stored)
    : keyGone(change.type, change.key);
}

/** Whether `actual` has all fields of `expected`, at any depth. */
function includes(actual: unknown, expected: unknown): boolean {
  if (!(actual instanceof Object && expected instanceof Object)) return actual === expected;
  return Object.getOwnPropertyNames(expected).every((name) =>
    includes(Reflect.get(actual, name), Reflect.get(expected, name)),
  );
}

/** The most by which a simulated clock is fast or slow. */
const drift = 0.05;
/** How late an expiry may be, and how much each change of the leader may add. */
const lateMs = 1000;
const sampleMs = 100;

/** Compares the ends of keys and leases with virtual time, which no node knows. */
class ExpiryTimes {
  /** The time during which a leader committed without delay, less what changes of the leader may cost. */
  private stableMs = 0;
  private previous = { term: 0, lastIndex: 0, isTransferring: false };
  private readonly commands = new Map<number, { sentAt: number; stableMs: number }>();

  constructor(
    private readonly cluster: Cluster,
    private readonly model: Model,
  ) {
    this.sample();
  }

  committed(index: number, sentAt: number): void {
    this.commands.set(index, { sentAt, stableMs: this.stableMs });
  }

  expired(what: string, { ms, index }: Ttl): void {
    const { journal } = this.cluster.world;
    journal.counts.expiries++;
    const livedMs = journal.now - (this.commands.get(index)?.sentAt ?? 0);
    if (livedMs * (1 + drift) >= ms) return;
    journal.violate(
      rules.neverEarly,
      `${what} got ${ms} ms at entry ${index}, and expired ${livedMs.toFixed(0)} ms after that was sent`,
    );
  }

  private sample(): void {
    this.measure();
    for (const [key, { ttl }] of this.model.keys) if (ttl) this.checkAge(`the key ${key}`, ttl);
    for (const [id, { ttl }] of this.model.leases) this.checkAge(`the lease ${id}`, ttl);
    this.cluster.world.timeline.after(sampleMs, () => this.sample());
  }

  private measure(): void {
    const leader = this.cluster.leader();
    if (leader === undefined) return;
    const { previous } = this;
    const { core, lifetime, raft } = leader;
    const { term, lastIndex } = core;
    const isTransferring = core.status(lifetime.now).transferTo !== null;
    const wasAwake =
      lifetime.isAwake && this.cluster.world.timeline.now - lifetime.awakeSince >= sampleMs;
    const hasCommitted = raft.marks.applied >= previous.lastIndex && !previous.isTransferring;
    if (term !== previous.term) this.stableMs -= lateMs;
    else if (wasAwake && hasCommitted) this.stableMs += sampleMs * (1 - drift);
    this.previous = { term, lastIndex, isTransferring };
  }

  private checkAge(what: string, { ms, index }: Ttl): void {
    const ageMs = this.stableMs - (this.commands.get(index)?.stableMs ?? 0);
    if (ageMs <= ms + lateMs) return;
    this.cluster.world.journal.violate(
      rules.expiresInTime,
      `${what} got ${ms} ms at entry ${index}, and exists after ${ageMs.toFixed(0)} ms with a stable leader`,
    );
  }
}
