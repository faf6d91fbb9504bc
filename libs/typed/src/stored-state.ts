import { CannotApplyError, type LogIndex, type Restoration } from '@quorate/raft';
import { copy, type Fields, kindOf, setField } from '@quorate/raft/typed-support';
import { Decoder, Encoder, type Token } from './values/value-codec.js';
import { noParts, parseJson, type ReceivedParts } from './commands.js';
import { StateSize } from './named/state-size.js';

const chunkBytes = 64 * 1024;
/** The first is that of a call log. It has no history, and is written until the switch to changes. */
const snapshotVersions = { withCalls: 1, withChanges: 2 } as const;

/** What a state has from the moment at which its cluster logs changes. */
export interface History {
  /** The index of the last entry that has changed the state. */
  readonly version: LogIndex;
  /** See `Change.migration`. */
  readonly migration: { readonly done: number; readonly required: number };
  readonly parts: ReceivedParts;
  /** The entries before this one can hold calls. 0 if the log never had any. */
  readonly switchedAt: LogIndex;
}

export const noHistory: History = {
  version: 0,
  migration: { done: 0, required: 0 },
  parts: noParts,
  switchedAt: 0,
};

/**
 * The replicated data of typed state, and its snapshots. The initial state reaches it through the log. Otherwise a program
 * with another initial state would get one result from the log, and another from a snapshot.
 */
export class StoredState {
  root: object;
  /** The names at the top of all initial states in the log, and their shapes: see upgrades/nested-fields.ts. null before the first one. */
  fields: ReadonlySet<string> | null = null;
  history: History | null = null;
  /** Only a named state is measured. */
  size: StateSize | null = null;
  private readonly snapshots = new Set<Encoder>();

  /** @param initial is the state until the log brings one */
  constructor(initial: object) {
    this.root = copy(initial, 'state');
  }

  /** The names of the fields at the top of an initial state that the log has not brought yet. */
  newFields(initial: object): string[] {
    const haveFields =
      kindOf(initial) === 'Object' && (this.fields === null || kindOf(this.root) === 'Object');
    return haveFields ? Object.keys(initial).filter((name) => !this.fields?.has(name)) : [];
  }

  /** Gives the new and the returning fields to the root, or to a view of it, unless an action has set them already. */
  addNewFields(target: unknown, initial: object, returning: readonly string[] = []): void {
    for (const name of [...this.newFields(initial), ...returning]) {
      if (Object.hasOwn(target as object, name)) continue;
      setField(target as Fields, name, copy((initial as Fields)[name], name));
    }
  }

  noteFields(names: readonly string[]): void {
    this.fields = new Set([...(this.fields ?? []), ...names]);
  }

  /** Call this before an object changes, so that snapshots in progress keep its content. */
  readonly preserve = (object: object): void => {
    for (const snapshot of this.snapshots) snapshot.preserve(object);
  };

  *snapshot(): Generator<Uint8Array> {
    const { fields, history } = this;
    // Until the log brings a state, the root is that of this program, and other members have another.
    const root = fields === null && this.size !== null ? {} : this.root;
    const content =
      history === null
        ? [snapshotVersions.withCalls, fields, root]
        : [snapshotVersions.withChanges, fields, root, history];
    const encoder = new Encoder(content, 'state');
    this.snapshots.add(encoder);
    try {
      for (let part = encoder.take(chunkBytes); part.length > 0; part = encoder.take(chunkBytes)) {
        yield Buffer.from(JSON.stringify(part));
      }
    } finally {
      this.snapshots.delete(encoder);
    }
  }

  restore(restored: () => void, isMeasured: boolean): Restoration {
    const size = isMeasured ? new StateSize() : null;
    const decoder = new Decoder([], size?.decoded);
    return {
      write: (chunk) => decoder.write(parseJson(chunk) as Token[]),
      finish: () => {
        type Content = [number, Set<string> | null, object, History?];
        const content = decoder.finish() as Content;
        const [version, fields, root, history = null] = content;
        if (!Object.values<number>(snapshotVersions).includes(version)) {
          throw new CannotApplyError(`the snapshot has the unknown version ${version}`);
        }
        size?.restored(content, fields === null ? null : root);
        [this.fields, this.history, this.size] = [fields, history, size];
        if (fields !== null || !isMeasured) this.root = root;
        restored();
      },
    };
  }
}
