/** Reads a change of a named state from its command, without the state that it was made from. */
import type { LogIndex, NodeId } from '@quorate/raft';
import { kindOf } from '@quorate/raft/typed-support';
import { decode, isLiteral, type Token } from '../values/value-codec.js';
import { argumentsOf, type EncodedResult, isObject, resultOf } from '../calls.js';
import { decodeChange, reportsOf } from '../changes/change.js';
import type { Patch } from '../changes/patch.js';
import { decodeCommand } from '../commands.js';
import { type Edit, ownContents } from '../drafts/content.js';
import { addresseeOf } from './named-commands.js';

export interface RecordedChange {
  readonly from: NodeId;
  /** The entry of the change before it; 0 for the first. So the accepted changes form a chain, without the refused ones. */
  readonly previous: LogIndex;
  /** A `large` change is spread over several entries, and is not decoded. */
  readonly kind: 'actions' | 'initial' | 'migration' | 'fields' | 'large';
  /** The calls that have changed the state. They share the edits. */
  readonly calls: readonly { action: string; args: unknown[]; result: unknown }[];
  /** A call that threw is in the log only if it had an idempotency key, and then without its name. */
  readonly errors: readonly string[];
  readonly edits: readonly PathEdit[];
}

export interface PathEdit {
  /** Names, indexes and keys, from the root of the state. */
  readonly path: readonly unknown[];
  /** `added` is for a Set. A `shifted` array has lost `value` items at its front. See `editsIn` for `unknown`. */
  readonly type: 'set' | 'added' | 'removed' | 'shifted' | 'unknown';
  readonly value?: unknown;
}

/** A longer path ends with `…`, so that a linked list does not take quadratic time. */
const maxSteps = 100;

/** An object that the state had before the change. The log holds only its path. */
export class EarlierObject {
  /** @param present what the state has at this path now */
  constructor(
    readonly path: readonly unknown[],
    readonly present: unknown,
  ) {}

  pathTo(key: unknown): readonly unknown[] {
    const { path } = this;
    return path.length < maxSteps ? [...path, key] : path.with(-1, '…');
  }
}

/** null if the command is no change of this state. */
export function recordedChange(
  data: Uint8Array,
  { name, root }: { readonly name: string; readonly root: object },
): RecordedChange | null {
  const addressee = addresseeOf(data);
  const command = addressee?.name === name ? decodeCommand(addressee.data) : null;
  if (command?.header.type !== 'change' || command.body.length === 0) return null;
  const { from, version: previous, part } = command.header;
  if (part) return { from, previous, kind: 'large', calls: [], errors: [], edits: [] };

  const { initial, patch, migration, fields, keys = [] } = decodeChange(command.body);
  const calls = Array.from(reportsOf(command.body), ([call, answer]) => ({
    action: call[0],
    args: argumentsOf(call),
    result: resultOf(call[0], answer),
  }));
  const errors = keys.flatMap(([, , answer]) => errorIn(answer) ?? []);
  const edits = patch ? [...editsOfPatch(patch, root)] : [];
  if (initial) edits.unshift({ path: [], type: 'set', value: decode(initial) });
  const kind = initial ? 'initial' : migration ? 'migration' : fields ? 'fields' : 'actions';
  return { from, previous, kind, calls, errors, edits };
}

function errorIn(answer: EncodedResult): string | null {
  if (typeof answer === 'number' || !answer.startsWith('{')) return null;
  const { error } = JSON.parse(answer) as { error: Token[] };
  const { name, message } = decode(error) as Error;
  return `${name}: ${message}`;
}

/** See `Patch` and `Paths` for the forms. */
function* editsOfPatch({ paths, edits }: Patch, root: object): Generator<PathEdit> {
  const top = new EarlierObject([], root);
  const objects = [top];
  for (let at = 0; at < paths.length; at += 2) {
    const parent = objects[paths[at] as number] ?? top;
    const step = paths[at + 1] as Token;
    const isPosition = !isLiteral(step) && step[0] === 'key';
    const key = isPosition ? `(key ${step[1]})` : decode([step], objects);
    objects.push(new EarlierObject(parent.pathTo(key), childOf(parent.present, key)));
  }
  const items = decode(edits, objects) as unknown[];
  for (let at = 0; at < items.length;) {
    const end = at + 2 + (items[at + 1] as number);
    yield* editsIn(objects[items[at] as number] ?? top, items.slice(at + 2, end));
    at = end;
  }
}

function childOf(parent: unknown, key: unknown): unknown {
  return isObject(parent) ? ownContents.keyed(parent).get(key) : undefined;
}

/**
 * An edit does not name the kind of its object, and a few fit two kinds: `[1, 5]` shifts an array, or removes the key 5
 * of a Map. Then the object that is at the path now decides. Without one, the edit is `unknown`.
 */
function editsIn(object: EarlierObject, edit: Edit): Iterable<PathEdit> {
  const { path, present } = object;
  const [first] = edit;
  if (typeof first !== 'number') return [{ path, type: 'set', value: first }];
  const fitsKeyed = edit.length > first && (edit.length - first) % 2 === 1;
  const fitsList =
    edit.length % 2 === 0 &&
    edit.every((item, at) => Number.isInteger(item) || (at > 1 && at % 2 === 1));
  if (!fitsList) return keyedEdits(object, edit);
  if (!fitsKeyed || Array.isArray(present)) return listEdits(object, edit);
  const kind = kindOf(present);
  return kind === 'Map' || kind === 'Set' ? keyedEdits(object, edit) : [{ path, type: 'unknown' }];
}

function* keyedEdits(object: EarlierObject, edit: Edit): Generator<PathEdit> {
  const firstPair = 1 + (edit[0] as number);
  const isSet = kindOf(object.present) === 'Set';
  for (const key of edit.slice(1, firstPair)) yield { path: object.pathTo(key), type: 'removed' };
  for (let at = firstPair; at < edit.length; at += 2) {
    const [path, value] = [object.pathTo(edit[at]), edit[at + 1]];
    yield isSet && value === edit[at] ? { path, type: 'added' } : { path, type: 'set', value };
  }
}

function* listEdits(array: EarlierObject, edit: Edit): Generator<PathEdit> {
  const [removed, length] = edit;
  if (removed !== 0) yield { path: array.path, type: 'shifted', value: removed };
  for (let at = 2; at < edit.length; at += 2) {
    yield { path: array.pathTo(edit[at]), type: 'set', value: edit[at + 1] };
  }
  yield { path: array.pathTo('length'), type: 'set', value: length };
}
