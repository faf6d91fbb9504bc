import {
  CannotApplyError,
  type Command,
  type Configuration,
  type LogIndex,
  type RaftError,
  RefusedCommandError,
  type Restoration,
  type StateMachine,
} from '@quorate/raft';
import {
  changesFeature,
  copy,
  type KeyStore,
  onceFeature,
  oncePerPeriodFeature,
} from '@quorate/raft/typed-support';
import { decode } from './values/value-codec.js';
import type { Fence } from './action-options.js';
import { CallLog } from './call-log/call-log.js';
import { decodeChange, reportsOf } from './changes/change.js';
import {
  decodeCommand,
  type Header,
  mustBeOwn,
  noParts,
  partsUpTo,
  type TypedResult,
  typedResultBytes,
  type Verdict,
} from './commands.js';
import { editsOf, noEdits } from './changes/patch.js';
import type { Definition } from './definition.js';
import { applyEdit, ownContents } from './drafts/content.js';
import { synchronous, transact } from './drafts/transaction.js';
import { Listeners } from './listeners.js';
import type { Costs } from './named/costs.js';
import { describeTypedCommand } from './named/named-commands.js';
import { type Quota, refusalBeforeSending } from './named/quota.js';
import type { Growth } from './named/state-size.js';
import { noHistory, StoredState } from './stored-state.js';
import { addNewFields, hasNewFields, missingMigration } from './upgrades/new-fields.js';

type ChangeHeader = Extract<Header, { type: 'change' }>;

/** The replica that a machine belongs to. Its methods are called while entries are applied, and must not throw. */
export interface MachineOwner {
  readonly unreadiness: string | null;
  applied(header: Header, isAccepted: boolean): void;
  /** The state may need a migration now, or the switch that ends a call log. */
  changed(): void;
}

/** What a state knows of the log that it shares with others. */
export interface SharedLog extends Quota {
  costs(): Costs;
  readonly name: string;
  /** Whether the grant holds its lock after the entries so far. */
  holds(fence: Fence): boolean;
}

/** The state machine of typed state. The log holds what actions have changed, so it runs no code of the application. */
export class TypedMachine implements StateMachine<TypedResult> {
  readonly raftExtensions = this;
  readonly hasImmutableResults = true;
  readonly hasStableSnapshots = true;
  readonly features: readonly string[] = [onceFeature, oncePerPeriodFeature, changesFeature];
  readonly checkProposal = mustBeOwn;
  readonly describeCommand = describeTypedCommand;
  readonly resultBytes = typedResultBytes;
  readonly stored: StoredState;
  readonly callLog: CallLog;
  /** The node sets this. */
  keys?: Pick<KeyStore<TypedResult>, 'find' | 'keep'>;
  owner?: MachineOwner;
  shared?: SharedLog;
  /** A value of `stored.fields` that has all fields of this program. */
  private completeFields?: ReadonlySet<string> | null;

  constructor(
    readonly definition: Definition,
    readonly listeners = new Listeners(),
  ) {
    this.stored = new StoredState(definition.initial);
    this.callLog = new CallLog(definition, this.stored, this.listeners);
  }

  get history() {
    return this.stored.history ?? noHistory;
  }

  /** Whether the log lacks this program's initial state, or a field of it. */
  get needsInitial(): boolean {
    const { stored } = this;
    if (stored.fields === this.completeFields) return false;
    if (stored.fields === null || hasNewFields(this)) return true;
    if (stored.history !== null) this.completeFields = stored.fields;
    return false;
  }

  /** Whether the state lacks a migration of this program. */
  get needsMigration(): boolean {
    const { done } = this.history.migration;
    return this.stored.fields !== null && done < this.definition.lastMigration;
  }

  /**
   * Whether the state needs a migration that this program has, or one that it should have. It is
   * also asked during a replay, so it must not set `completeFields`: a later entry may still create
   * an object that lacks fields.
   */
  get needsUpgrade(): boolean {
    if (this.needsMigration) return true;
    return this.stored.fields !== this.completeFields && missingMigration(this) !== null;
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
    this.callLog.hasEnded = features.includes(changesFeature);
    this.owner?.changed();
  }

  apply(command: Command): TypedResult {
    const decoded = decodeCommand(command.data);
    if (decoded === null) return this.applyCalls(command);
    const verdict = this.callLog.difference === null && this.accept(decoded, command);
    // A change that the quota has refused ends its sender's turn, too.
    this.owner?.applied(decoded.header, verdict !== false);
    return verdict;
  }

  /** Why this change of the present state does not fit the quota. null if it does. */
  quotaRefusalOf(bytes: Uint8Array): RaftError | null {
    const { stored, shared } = this;
    if (bytes.length === 0 || stored.size === null || shared === undefined) return null;
    return refusalBeforeSending(bytes, shared, () => {
      const { root, edits, isUpgrade } = this.effectOf(bytes);
      let growth = { net: 0, added: 0 };
      stored.size?.count(root, edits, shared.costs(), (counted) => {
        growth = counted;
        return false;
      });
      return { ...growth, isUpgrade };
    });
  }

  holds(fence: Fence): boolean {
    return this.shared?.holds(fence) === true;
  }

  /** For messages. */
  migrationName(number: number): string {
    return `migration ${number}${this.shared === undefined ? '' : ` of '${this.shared.name}'`}`;
  }

  /** Returns a copy of the query's result, and discards its changes. */
  query<T>(query: (state: unknown) => T): T {
    return transact(this.stored.root, (view) => {
      if (this.stored.fields !== null && this.needsInitial) addNewFields(view, this);
      return copy(synchronous(query(view)), 'result');
    });
  }

  snapshot(): Generator<Uint8Array> {
    // A snapshot could replace the right state of another member.
    if (this.callLog.difference !== null) throw new Error('the state of this replica differs');
    return this.stored.snapshot();
  }

  restore(isMeasured = false): Restoration {
    return this.stored.restore(() => {
      this.callLog.difference = null;
      this.listeners.replaced();
    }, isMeasured);
  }

  private applyCalls(command: Command): TypedResult {
    const result = this.callLog.apply(command);
    if (result === null) {
      throw this.stored.fields === null
        ? new CannotApplyError('the log is that of another state machine. Use another directory')
        : new RefusedCommandError('typed state takes no bytes. Call one of its actions');
    }
    this.owner?.changed();
    return result;
  }

  private accept({ header, body }: { header: Header; body: Uint8Array }, at: Command): Verdict {
    switch (header.type) {
      case 'change':
        return this.receive(header, body, at);
      case 'digest':
      case 'switch':
        this.callLog.compare(header, at.index);
        this.owner?.changed();
        return true;
      case 'ask':
      case 'pass':
      case 'move':
        return true;
    }
  }

  /** A change takes effect with its last part, if the state is still the one that it was made from. */
  private receive({ from, version, part }: ChangeHeader, body: Uint8Array, at: Command): Verdict {
    const { history } = this;
    if (version !== history.version || this.callLog.awaitsSwitch) return false;
    if (part === undefined) return body.length === 0 || this.change(body, at);
    const bytes = partsUpTo(history.parts, from, part, body);
    if (bytes === null) return false;
    const parts = new Map(history.parts);
    const isLast = bytes.length === part.count;
    if (isLast) parts.delete(from);
    else parts.set(from, { of: part.of, bytes });
    this.stored.history = { ...history, parts };
    return !isLast || this.change(Buffer.concat(bytes), at);
  }

  private change(bytes: Uint8Array, { index, term }: Command): Verdict {
    const { stored, history, listeners, shared } = this;
    const { root, edits, isInitial, isUpgrade, ...change } = this.effectOf(bytes);
    const { fields, migration = history.migration, keys = [], fences = [] } = change;
    if (!fences.every((fence) => this.holds(fence))) return false;
    // The release of new fields or a migration could not even run the actions that make room. Their sender limits them.
    const fits = ({ net }: Growth) => isUpgrade || shared?.refusalOfGrowth(net) === null;
    if (shared && stored.size?.count(root, edits, shared.costs(), fits) === false) return 'full';
    stored.root = root;
    for (const [object, edit] of edits) {
      stored.preserve(object);
      applyEdit(ownContents, object, edit);
    }
    if (fields !== undefined) stored.noteFields(fields);
    for (const [key, fingerprint, answer] of keys) {
      this.keys?.keep(key, fingerprint, { index, term, result: [answer] });
    }
    // Unfinished changes were made from the version that ends here.
    stored.history = { ...history, version: index, migration, parts: noParts };

    if (migration !== history.migration && !isInitial) listeners.replaced();
    if (migration !== history.migration || fields !== undefined) this.owner?.changed();
    if (listeners.isEmpty) return true;
    for (const [call, answer] of reportsOf(bytes)) listeners.changed(call, answer, index);
    return true;
  }

  /** Returns no tokens, so that those of a large change can be collected while it is counted. */
  private effectOf(bytes: Uint8Array) {
    const { initial, patch, ...others } = decodeChange(bytes);
    const isInitial = initial !== undefined;
    const root = isInitial ? (decode(initial) as object) : this.stored.root;
    const edits = patch === undefined ? noEdits : editsOf(root, patch);
    const isUpgrade = !isInitial && others.fields !== undefined;
    return { root, edits, isInitial, isUpgrade, ...others };
  }
}
