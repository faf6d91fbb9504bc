import { CannotApplyError, type Command, type LogIndex, type NodeId } from '@quorate/raft';
import { sha256 } from '@quorate/raft/typed-support';
import { decode, type Token } from '../values/value-codec.js';
import { type EncodedResult, argumentsOf, type Call, errorAnswer, resultAnswer } from '../calls.js';
import type { Header, TypedResult } from '../commands.js';
import type { Definition } from '../definition.js';
import { applyEdit, ownContents } from '../drafts/content.js';
import { synchronous, Transaction } from '../drafts/transaction.js';
import type { Listeners } from '../listeners.js';
import { noHistory, type StoredState } from '../stored-state.js';

type CallCommand = { readonly initial: Token[] } | { readonly calls: readonly Call[] };

/** Applies the commands of a call log, and the switch that ends them. */
export class CallLog {
  /** From the entry that switches the feature on. */
  hasEnded = false;
  /** The digests that replicas have logged. Snapshots leave them out, because the state does not depend on them. */
  readonly digests = new Map<NodeId, string>();
  /** Set if this replica had another state at the switch than the replica that has logged it. */
  difference: { readonly from: NodeId } | null = null;

  constructor(
    private readonly definition: Definition,
    readonly stored: StoredState,
    private readonly listeners: Listeners,
  ) {}

  /** Whether the calls have ended, and the replicas have yet to compare the state that they have left. */
  get awaitsSwitch(): boolean {
    const { fields, history } = this.stored;
    return this.hasEnded && fields !== null && history === null && this.difference === null;
  }

  digest(): string {
    let digest: Buffer = Buffer.alloc(0);
    for (const chunk of this.stored.snapshot()) digest = sha256(Buffer.concat([digest, chunk]));
    return digest.toString('hex');
  }

  /** null if the bytes are no such command. */
  apply({ index, data }: Command): TypedResult | null {
    const text = new TextDecoder().decode(data);
    if (!/^\{"(calls|initial)":\[/.test(text)) return null;
    if (this.hasEnded) return false;
    const command = JSON.parse(text) as CallCommand;
    if ('calls' in command) return command.calls.map((call) => this.perform(call, index));
    this.initialize(decode(command.initial) as object);
    return [];
  }

  compare({ type, from, digest }: Extract<Header, { digest: string }>, index: LogIndex): void {
    if (!this.awaitsSwitch) return;
    if (type === 'digest') this.digests.set(from, digest);
    else if (digest !== this.digest()) this.difference = { from };
    else this.stored.history = { ...noHistory, version: index, switchedAt: index };
  }

  private perform(call: Call, index: LogIndex): EncodedResult {
    const action = this.definition.actions.get(call[0]);
    if (action === undefined) {
      throw new CannotApplyError(
        `the log holds a call of ${call[0]} from Quorate 0.1, and this program has no such action. Keep all actions until every replica is ready`,
      );
    }
    const transaction = new Transaction();
    let answer, edits;
    try {
      const result = action(transaction.viewOf(this.stored.root), ...argumentsOf(call));
      answer = resultAnswer(synchronous(result));
      edits = transaction.edits();
    } catch (error) {
      return errorAnswer(error);
    }
    for (const [object, edit] of edits) {
      this.stored.preserve(object);
      applyEdit(ownContents, object, edit);
    }
    if (edits.length > 0) this.listeners.changed(call, answer, index);
    return answer;
  }

  private initialize(initial: object): void {
    const { stored } = this;
    if (stored.fields === null) stored.root = initial;
    else {
      stored.preserve(stored.root);
      stored.addNewFields(stored.root, initial);
    }
    stored.noteFields(stored.newFields(initial));
  }
}
