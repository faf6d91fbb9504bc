import type { Configuration } from '../core/configuration.js';
import type { LogIndex } from '../core/entry.js';
import { CannotApplyError, RefusedCommandError } from '../errors.js';
import { actionFeature, changesFeature } from '../node/features/support.js';
import { onceFeature } from '../node/sessions/claims.js';
import { oncePerPeriodFeature } from '../node/sessions/jobs.js';
import type { KeyStore } from '../node/sessions/keyed-results.js';
import type { Command, Restoration, StateMachine } from '../node/state-machine.js';
import { copy } from '../values/copy.js';
import { decode } from '../values/tokens.js';
import { decodeChange, reportsOf } from './changes/change.js';
import { noParts, partsUpTo } from './changes/parts.js';
import { applyPatch } from './changes/patch.js';
import { decodeCommand, type Header, mustBeOwn, type TypedResult } from './commands.js';
import type { Definition } from './definition.js';
import { synchronous, Transaction } from './drafts/transaction.js';
import { Listeners } from './listeners.js';
import { OldCalls } from './old-calls/interpreter.js';
import { noHistory, StoredState } from './stored-state.js';

type ChangeHeader = Extract<Header, { type: 'change' }>;

/** The replica that a machine belongs to. Its methods are called while entries are applied, and must not throw. */
export interface MachineOwner {
  readonly unreadiness: string | null;
  applied(header: Header, isAccepted: boolean): void;
  /** The state may need a migration now, or the switch from old calls. */
  changed(): void;
}

/** The state machine of typed state. The log holds what actions have changed, so it runs no code of the application. */
export class TypedMachine implements StateMachine<TypedResult> {
  readonly raftExtensions = this;
  readonly hasImmutableResults = true;
  readonly features: readonly string[];
  readonly checkProposal = mustBeOwn;
  readonly listeners = new Listeners();
  readonly stored: StoredState;
  readonly oldCalls: OldCalls;
  /** The node sets this. */
  keys?: KeyStore<TypedResult>;
  owner?: MachineOwner;
  /** A value of `stored.fields` that has all fields of this program. */
  private completeFields?: ReadonlySet<string> | null;

  constructor(readonly definition: Definition) {
    const actions = Array.from(definition.actions.keys(), actionFeature);
    this.features = [onceFeature, oncePerPeriodFeature, changesFeature, ...actions];
    this.stored = new StoredState(definition.initial);
    this.oldCalls = new OldCalls(definition, this.stored, this.listeners);
  }

  get history() {
    return this.stored.history ?? noHistory;
  }

  /** Whether the log lacks this program's initial state, or a field of it. */
  get needsInitial(): boolean {
    const { stored, definition } = this;
    if (stored.fields === this.completeFields) return false;
    if (stored.fields === null || stored.newFields(definition.initial).length > 0) return true;
    this.completeFields = stored.fields;
    return false;
  }

  /** Whether the state lacks a migration of this program. */
  get needsMigration(): boolean {
    const { done } = this.history.migration;
    return this.stored.fields !== null && done < this.definition.lastMigration;
  }

  get unreadiness(): string | null {
    return this.owner?.unreadiness ?? null;
  }

  get neverReplayUpTo(): LogIndex {
    return this.history.switchedAt;
  }

  useKeys(keys: KeyStore<TypedResult>): void {
    this.keys = keys;
  }

  configurationApplied({ features = [] }: Configuration): void {
    this.oldCalls.areOver = features.includes(changesFeature);
    this.owner?.changed();
  }

  apply(command: Command): TypedResult {
    const decoded = decodeCommand(command.data);
    if (decoded === null) return this.applyOldCommand(command);
    const isAccepted = this.oldCalls.difference === null && this.accept(decoded, command);
    this.owner?.applied(decoded.header, isAccepted);
    return isAccepted;
  }

  /** Returns a copy of the query's result, and discards its changes. */
  query<T>(query: (state: unknown) => T): T {
    const view = new Transaction().viewOf(this.stored.root);
    if (this.stored.fields !== null && this.needsInitial) {
      this.stored.addNewFields(view, this.definition.initial);
    }
    return copy(synchronous(query(view)), 'result');
  }

  resultBytes(result: TypedResult): number {
    if (typeof result === 'boolean') return 0;
    return result.reduce<number>((sum, one) => sum + (typeof one === 'string' ? one.length : 8), 0);
  }

  snapshot(): Generator<Uint8Array> {
    // A snapshot could replace the right state of another member.
    if (this.oldCalls.difference !== null) throw new Error('the state of this replica differs');
    return this.stored.snapshot();
  }

  restore(): Restoration {
    return this.stored.restore(() => {
      this.oldCalls.difference = null;
      this.listeners.replaced();
    });
  }

  private applyOldCommand(command: Command): TypedResult {
    const result = this.oldCalls.apply(command);
    if (result === null) {
      throw this.stored.fields === null
        ? new CannotApplyError('the log is that of another state machine. Use another directory')
        : new RefusedCommandError('typed state takes no bytes. Call one of its actions');
    }
    this.owner?.changed();
    return result;
  }

  private accept({ header, body }: { header: Header; body: Uint8Array }, at: Command): boolean {
    switch (header.type) {
      case 'change':
        return this.receive(header, body, at);
      case 'digest':
      case 'switch':
        this.oldCalls.compare(header, at.index);
        this.owner?.changed();
        return true;
      case 'ask':
      case 'pass':
        return true;
    }
  }

  /** A change takes effect with its last part, if the state is still the one that it was made from. */
  private receive({ from, version, part }: ChangeHeader, body: Uint8Array, at: Command): boolean {
    const { history } = this;
    if (version !== history.version || this.oldCalls.awaitsSwitch) return false;
    if (part === undefined) {
      if (body.length > 0) this.change(body, at);
      return true;
    }
    const bytes = partsUpTo(history.parts, from, part, body);
    if (bytes === null) return false;
    if (bytes.length === part.count) this.change(Buffer.concat(bytes), at);
    else {
      const parts = new Map(history.parts).set(from, { of: part.of, bytes });
      this.stored.history = { ...history, parts };
    }
    return true;
  }

  private change(bytes: Uint8Array, { index, term }: Command): void {
    const { stored, history, listeners } = this;
    const {
      initial,
      patch,
      fields,
      migration = history.migration,
      keys = [],
    } = decodeChange(bytes);
    if (initial !== undefined) stored.root = decode(initial) as object;
    if (patch !== undefined) applyPatch(stored.root, patch, stored.preserve);
    if (fields !== undefined) stored.noteFields(fields);
    for (const [key, fingerprint, answer] of keys) {
      this.keys?.keep(key, fingerprint, { index, term, result: [answer] });
    }
    // Unfinished changes were made from the version that ends here.
    stored.history = { ...history, version: index, migration, parts: noParts };

    if (migration !== history.migration) {
      if (initial === undefined) listeners.replaced();
      this.owner?.changed();
    }
    if (listeners.isEmpty) return;
    for (const [call, answer] of reportsOf(bytes)) listeners.changed(call, answer, index);
  }
}
