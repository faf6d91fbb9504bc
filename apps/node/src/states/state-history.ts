import type { StateHistory, StateHistoryEntry, StateHistoryQuery } from '@quorate/contract';
import { startOf } from '@quorate/http';
import type { LogView } from '@quorate/raft';
import {
  type PathEdit,
  recordedChange,
  type RecordedChange,
  type StateSummary,
} from '@quorate/typed/internals';
import { namesIn } from './state-level.js';
import { lineLength, lineOf, pathText } from './state-text.js';

/** What one request reads from the log at most. */
const maxRead = { entries: 1000, bytes: 1024 * 1024 };
const maxEntries = 20;
/** Of the calls, the errors and the changes of one entry. */
const maxListed = 50;

/** The latest changes of a state, or those that concern one path. Each names the entry before it, so no other is read. */
export function historyOf(
  log: Pick<LogView, 'entries'>,
  state: Pick<StateSummary, 'name' | 'index' | 'root'>,
  { path = '', from = state.index }: Pick<StateHistoryQuery, 'path' | 'from'>,
): StateHistory {
  const wanted = namesIn(state, path);
  const items: StateHistoryEntry[] = [];
  let index = Math.min(from, state.index);
  for (let entries = 0, bytes = 0; index > 0; entries++) {
    if (items.length === maxEntries || entries === maxRead.entries || bytes >= maxRead.bytes) {
      return { items, next: index, isCompacted: false };
    }
    const [entry] = log.entries(index, 1);
    const change = entry?.index === index && entry.command && recordedChange(entry.command, state);
    if (!change) return { items, next: null, isCompacted: true };
    const edits = change.edits.filter((edit) => concerns(edit, wanted));
    const concernsState = wanted.length === 0 && change.calls.length + change.errors.length > 0;
    if (edits.length > 0 || concernsState || change.kind === 'large') {
      items.push({ index, term: entry.term, ...described({ ...change, edits }, wanted) });
    }
    bytes += entry.bytes;
    index = change.previous;
  }
  return { items, next: null, isCompacted: false };
}

/** Whether the edit is at the path, inside its value, or around it. */
function concerns({ path }: PathEdit, wanted: readonly string[]): boolean {
  return wanted.every((name, at) => at >= path.length || isNamed(path[at], name));
}

function isNamed(key: unknown, name: string): boolean {
  return key === name || (typeof key === 'number' && String(key) === name);
}

/** Of a large batch, the calls that most likely changed the value: those that name it, and one of each action. */
function listedCalls(calls: RecordedChange['calls'], wanted: readonly string[]) {
  const naming = calls.filter(({ args }) =>
    args.some((arg) => wanted.some((name) => isNamed(arg, name))),
  );
  const oneOfEach = new Map(calls.map((call) => [call.action, call])).values();
  const listed = new Set([...new Set([...oneOfEach, ...naming, ...calls])].slice(0, maxListed));
  return calls.filter((call) => listed.has(call));
}

function described(
  { from, kind, calls, errors, edits }: RecordedChange,
  wanted: readonly string[],
) {
  return {
    replica: from,
    kind,
    calls: listedCalls(calls, wanted).map(({ action, args, result }) => ({
      action,
      arguments: lineOf(args),
      result: result === undefined ? null : lineOf([result]),
    })),
    callCount: calls.length,
    errors: errors.slice(0, maxListed).map((error) => startOf(error, lineLength)),
    changes: edits.slice(0, maxListed).map((edit) => ({
      path: pathText(edit.path),
      type: edit.type,
      value: 'value' in edit ? lineOf([edit.value]) : null,
    })),
    changeCount: edits.length,
  };
}
