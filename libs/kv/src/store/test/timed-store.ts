import type { Configuration } from '@quorate/raft';
import {
  encodeConfiguration,
  encodeSessionEntry,
  noConfiguration,
  Replica,
} from '@quorate/raft/internals';
import type { StoreChange } from '../changes.js';
import type { Check, Operation } from '../json-command.js';
import { encodeCommand, type KvCommand } from '../kv-command.js';
import { KvStateMachine } from '../kv-state-machine.js';
import { quotaAttributes } from '../cluster-quota.js';
import { appliedTo, text } from './machine.js';

/** A store with the cluster's clock. Each call is one log entry. */
export class TimedStore {
  readonly machine = new KvStateMachine();
  readonly #replica = new Replica({ stateMachine: this.machine, tell: () => undefined });
  #configuration: Configuration = noConfiguration;
  index = 0;
  /** The changes of the latest entry. */
  changes: readonly StoreChange[] = [];

  constructor() {
    this.machine.watch({
      applied: (_index, changes) => void (this.changes = changes),
      replaced: () => undefined,
    });
  }

  get keys(): string[] {
    return [...this.machine.keys.keys()];
  }

  apply(command: KvCommand) {
    this.changes = [];
    return appliedTo(this.machine, command, ++this.index);
  }

  set(key: string, more: { ttlMs?: number; lease?: number } = {}, value = 'v') {
    return this.apply({ type: 'set', key, value: text(value), ...more });
  }

  txn(success: Operation[], checks: Check[] = [], failure: Operation[] = []) {
    return this.apply({ type: 'txn', checks, success, failure });
  }

  lease(ttlMs = 60_000): number {
    this.apply({ type: 'grant-lease', ttlMs });
    return this.index;
  }

  acquire(lease: number, request = 1, name = 'job', waits = true) {
    return this.apply({ type: 'acquire', name, lease, request, value: text(''), waits });
  }

  release(lease: number, request = 1) {
    return this.apply({ type: 'release', name: 'job', lease, request });
  }

  /** With an idempotency key. */
  keyed(key: string, command: KvCommand, hasLists = false) {
    const data = encodeSessionEntry({ type: 'keyed', key, data: encodeCommand(command, hasLists) });
    return this.#replica.apply({ index: ++this.index, term: 1, type: 'session', data });
  }

  /** @param published the further attributes of each member */
  limitTo(
    bytes: number,
    features = this.machine.features,
    published: Record<string, string>[] = [{}],
  ): void {
    const members = published.map(
      (attributes, i) =>
        ({
          id: `n${i + 1}`,
          incarnation: 'a',
          address: `n${i + 1}:1`,
          role: 'voter',
          promote: false,
          attributes: { ...quotaAttributes(bytes), ...attributes },
        }) as const,
    );
    this.#configuration = { members, outgoing: null, features };
    const data = encodeConfiguration(this.#configuration);
    this.#replica.apply({ index: ++this.index, term: 1, type: 'configuration', data });
  }

  tick(elapsedMs: number): void {
    this.changes = [];
    const data = encodeSessionEntry({ type: 'time', elapsedMs });
    this.#replica.apply({ index: ++this.index, term: 1, type: 'session', data });
  }

  /** Two entries, because new deadlines start with the first. */
  pass(ms: number): void {
    this.tick(0);
    this.tick(ms);
  }

  /** Another store that has loaded a snapshot of this one. */
  restored(): TimedStore {
    const copy = new TimedStore();
    copy.restore(this);
    return copy;
  }

  /** Installs a snapshot of another store. */
  restore(source: TimedStore): void {
    this.index = source.index;
    const restoration = this.#replica.snapshots(this.machine).restore();
    const chunks = source.#replica.snapshots(source.machine).snapshot();
    for (const chunk of chunks) restoration.write(chunk);
    restoration.finish();
    this.#configuration = source.#configuration;
    this.#replica.restored(this.#configuration);
  }
}
