import type { LogIndex } from '../core/entry.js';
import { CannotApplyError, RefusedCommandError } from '../errors.js';
import { onceFeature } from '../node/sessions/claims.js';
import { isFromThisMachine } from '../node/sessions/command-failure.js';
import type { Command, Restoration, StateMachine } from '../node/state-machine.js';
import { copy } from '../values/copy.js';
import { type Fields, kindOf, setField } from '../values/kinds.js';
import { decode, Decoder, Encoder, type Token } from '../values/tokens.js';
import {
  type Answer,
  type Answers,
  argumentsOf,
  type Call,
  decodeCommand,
  errorAnswer,
  featureOf,
  mustBeOwn,
  resultAnswer,
} from './commands.js';
import { Transaction } from './drafts/transaction.js';
import { Listeners } from './listeners.js';

const chunkBytes = 64 * 1024;
const snapshotVersion = 1;

export type Action = (state: unknown, ...args: unknown[]) => unknown;

export interface Definition {
  readonly initial: object;
  readonly initialCommand: Uint8Array;
  readonly actions: ReadonlyMap<string, Action>;
}

/**
 * The state machine of typed state. The initial state reaches it through the log. Otherwise a program with another initial
 * state would get one result from the log, and another from a snapshot.
 */
export class TypedMachine implements StateMachine<Answers> {
  readonly raftExtensions = this;
  readonly features: readonly string[];
  readonly checkProposal = mustBeOwn;
  readonly listeners = new Listeners();
  private state: object;
  /** The names of the fields of all initial states in the log. null before the first one. */
  private initialized: Set<string> | null = null;
  private hasOwnInitial = false;
  private readonly snapshots = new Set<Encoder>();

  constructor(readonly definition: Definition) {
    this.features = [onceFeature, ...Array.from(definition.actions.keys(), featureOf)];
    this.state = copy(definition.initial, 'state');
  }

  /** Whether the log lacks this program's initial state, or a field of it. */
  get needsInitial(): boolean {
    this.hasOwnInitial ||=
      this.initialized !== null && this.newFields(this.definition.initial).length === 0;
    return !this.hasOwnInitial;
  }

  apply({ index, data }: Command): Answers {
    const command = decodeCommand(data);
    if (command === null) {
      throw this.initialized === null
        ? new CannotApplyError('the log is that of another state machine. Use another directory')
        : new RefusedCommandError('typed state takes no bytes. Call one of its actions');
    }
    if ('calls' in command) return command.calls.map((call) => this.perform(call, index));
    this.initialize(decode(command.initial) as object);
    return [];
  }

  /** Returns a copy of the query's result, and discards its changes. */
  query<T>(query: (state: unknown) => T): T {
    const view = new Transaction().viewOf(this.state) as Fields;
    if (this.initialized !== null && this.needsInitial) {
      this.addFields(view, this.definition.initial);
    }
    return copy(synchronous(query(view)), 'result');
  }

  resultBytes(answers: Answers): number {
    return answers.reduce<number>(
      (sum, one) => sum + (typeof one === 'string' ? one.length : 8),
      0,
    );
  }

  *snapshot(): Generator<Uint8Array> {
    const encoder = new Encoder([snapshotVersion, this.initialized, this.state], 'state');
    this.snapshots.add(encoder);
    try {
      for (let part = encoder.take(chunkBytes); part.length > 0; part = encoder.take(chunkBytes)) {
        yield Buffer.from(JSON.stringify(part));
      }
    } finally {
      this.snapshots.delete(encoder);
    }
  }

  restore(): Restoration {
    const decoder = new Decoder();
    return {
      write: (chunk) => decoder.write(JSON.parse(new TextDecoder().decode(chunk)) as Token[]),
      finish: () => {
        const [version, ...content] = decoder.finish() as [number, Set<string> | null, object];
        if (version !== snapshotVersion) {
          throw new CannotApplyError(`the snapshot has the unknown version ${version}`);
        }
        [this.initialized, this.state] = content;
        this.listeners.replaced();
      },
    };
  }

  private perform(call: Call, index: LogIndex): Answer {
    const action = this.definition.actions.get(call[0]);
    if (action === undefined) throw new CannotApplyError(`this program has no action ${call[0]}`);
    const transaction = new Transaction();
    try {
      const result = action(transaction.viewOf(this.state), ...argumentsOf(call));
      const answer = resultAnswer(synchronous(result));
      if (transaction.commit(this.preserve)) this.listeners.changed(call, answer, index);
      return answer;
    } catch (error) {
      if (isFromThisMachine(error)) throw error;
      return errorAnswer(error);
    }
  }

  private initialize(initial: object): void {
    if (this.initialized === null) this.state = initial;
    else {
      this.preserve(this.state);
      this.addFields(this.state as Fields, initial);
    }
    const names = this.newFields(initial).map(([name]) => name);
    this.initialized = new Set([...(this.initialized ?? []), ...names]);
  }

  private addFields(state: Fields, initial: object): void {
    for (const [name, value] of this.newFields(initial)) {
      if (!Object.hasOwn(state, name)) setField(state, name, copy(value, name));
    }
  }

  private newFields(initial: object): [string, unknown][] {
    if (kindOf(initial) !== 'Object' || kindOf(this.state) !== 'Object') return [];
    return Object.entries(initial).filter(([name]) => !this.initialized?.has(name));
  }

  private readonly preserve = (object: object): void => {
    for (const snapshot of this.snapshots) snapshot.preserve(object);
  };
}

function synchronous<T>(result: T): T {
  if (!(result instanceof Promise)) return result;
  // Its rejection would end the process at every replica.
  result.catch(() => undefined);
  throw new TypeError('an action or a query cannot be async. Await before or after the call');
}
