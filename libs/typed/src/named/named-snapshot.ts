/**
 * A snapshot with named states. Its first chunk is the mark and the JSON of the `Contents`. The chunks of each state follow
 * in that order, each followed by a chunk with one zero byte. The rest is the snapshot of the store.
 */
import { CannotApplyError, type LogIndex, type Restoration } from '@quorate/raft';
import { StartedChunks } from '@quorate/raft/typed-support';
import { parseJson } from '../commands.js';
import { StoredState } from '../stored-state.js';
import { namedMark } from './named-commands.js';

const version = 1;
/** No chunk of a state is this short. */
const endBytes = 1;

export interface Contents {
  readonly names: readonly string[];
  /** The entry at which the former state got its name. 0 if the log never had one. */
  readonly movedAt: LogIndex;
}

/** Where the parts of a snapshot go. */
export interface SnapshotTargets {
  /** The whole snapshot is that of a state without a name. */
  former(): Restoration;
  state(name: string): Restoration;
  store(): Restoration;
  /** Called after the states and the store were replaced. */
  restored(contents: Contents): void;
}

/** The first read starts all parts, so that they show the same index. */
export function* namedSnapshot(
  states: ReadonlyMap<string, Iterable<Uint8Array>>,
  store: Iterable<Uint8Array>,
  movedAt: LogIndex,
): Generator<Uint8Array> {
  const stateChunks = Array.from(states.values(), (chunks) => new StartedChunks(chunks));
  const storeChunks = new StartedChunks(store);
  try {
    const contents = JSON.stringify({ version, names: [...states.keys()], movedAt });
    yield Buffer.concat([Buffer.of(namedMark), Buffer.from(contents)]);
    for (const chunks of stateChunks) {
      yield* chunks;
      yield new Uint8Array(endBytes);
    }
    yield* storeChunks;
  } finally {
    for (const chunks of [...stateChunks, storeChunks]) chunks.return();
  }
}

/** Reads a snapshot with named states, one of the store alone, or one of a state without a name. */
export function snapshotReader(targets: SnapshotTargets): Restoration {
  let parts: Restoration | null = null;
  return {
    write(chunk) {
      if (parts === null && chunk[0] === namedMark) {
        parts = partsReader(contentsOf(chunk), targets);
        return;
      }
      const isFormer = chunk[0] === '['.codePointAt(0);
      parts ??= isFormer ? targets.former() : partsReader(noStates, targets);
      parts.write(chunk);
    },
    finish: () => (parts ?? targets.store()).finish(),
  };
}

const noStates: Contents = { names: [], movedAt: 0 };

function partsReader(contents: Contents, targets: SnapshotTargets): Restoration {
  const states = contents.names.map((name) => targets.state(name));
  const store = targets.store();
  let ended = 0;
  return {
    write(chunk) {
      if (ended < states.length && chunk.length === endBytes) ended++;
      else (states[ended] ?? store).write(chunk);
    },
    finish() {
      for (const part of [...states, store]) part.finish();
      targets.restored(contents);
    },
  };
}

function contentsOf(chunk: Uint8Array): Contents {
  const contents = parseJson(chunk.subarray(1)) as Contents & { version: number };
  if (contents.version === version) return contents;
  throw new CannotApplyError(
    `the named states in the snapshot have the unknown version ${contents.version}`,
  );
}

/**
 * For `readBackup`: decodes the states in a snapshot, and passes the other chunks to the store.
 * @param found gets the name of each state; null for the state of `replicate`, whose snapshot has no store
 */
export function checkStates(store: Restoration, found: (name: string | null) => void): Restoration {
  const state = (name: string | null) => new StoredState({}).restore(() => found(name), false);
  return snapshotReader({
    former: () => state(null),
    state,
    store: () => store,
    restored: () => undefined,
  });
}
