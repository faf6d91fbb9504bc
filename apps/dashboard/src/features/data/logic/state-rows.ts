import type { StateChild, StateLevel, StateSummary } from '@quorate/contract';
import type { Problem } from '../../../api/failure.js';
import type { TreePosition } from './tree-rows.js';

/** An open branch shows one page of its children. */
export const pageSize = 100;

/** A value in a state. */
export interface Place {
  readonly state: string;
  readonly path: string;
}

/** The latest answer for a branch. */
export interface Page {
  readonly start: number;
  /** null if the value is gone, or could not be read. */
  readonly level: StateLevel | null;
  readonly problem: Problem | null;
}

export interface Branches {
  isOpen(place: Place): boolean;
  pageOf(place: Place): Page | undefined;
}

type Content =
  | { readonly kind: 'state'; readonly summary: StateSummary }
  | { readonly kind: 'value'; readonly child: StateChild }
  /** Leads to the page that begins at `start`. */
  | { readonly kind: 'previous' | 'next'; readonly start: number; readonly all: number }
  | { readonly kind: 'rest'; readonly problem: Problem | null };

export type StateRow = TreePosition &
  Content & {
    /** Its value; for a row without one, its branch. */
    readonly place: Place;
    /** null for a state. */
    readonly branch: Place | null;
    /** undefined if it has no children. */
    readonly isOpen?: boolean;
  };

/** The id of a value begins with the id of its parent and a slash. */
export const idOf = ({ state, path }: Place) => encodeURIComponent(state) + path;

export function stateRows(states: readonly StateSummary[], branches: Branches): StateRow[] {
  function* withChildren(row: StateRow): Generator<StateRow> {
    yield row;
    if (row.isOpen !== true) return;
    for (const child of childRows(row, branches)) yield* withChildren(child);
  }
  return states.flatMap((summary, at) => {
    const place = { state: summary.name, path: '' };
    const position = { id: idOf(place), level: 1, position: at + 1, size: states.length };
    const isOpen = branches.isOpen(place);
    return [...withChildren({ kind: 'state', summary, place, branch: null, isOpen, ...position })];
  });
}

function childRows({ place: branch, level: above }: StateRow, branches: Branches): StateRow[] {
  const level = above + 1;
  const line = (content: Content): StateRow => {
    const id = `${content.kind} ${idOf(branch)}`;
    return { ...content, id, level, position: 1, size: -1, place: branch, branch };
  };
  const page = branches.pageOf(branch);
  if (page === undefined) return [line({ kind: 'rest', problem: null })];
  if (page.problem !== null) return [line({ kind: 'rest', problem: page.problem })];
  if (page.level === null) return [];
  const { children, next } = page.level;
  const all = page.level.size ?? 0;
  const rows = children.map((child, at): StateRow => {
    const place = { state: branch.state, path: child.path };
    const position = { id: idOf(place), level, position: page.start + at + 1, size: all };
    const opening = hasChildren(child) && { isOpen: branches.isOpen(place) };
    return { kind: 'value', child, place, branch, ...position, ...opening };
  });
  // The value may have lost children since the user came to this page.
  const last = Math.max(0, Math.ceil(all / pageSize) - 1) * pageSize;
  const previous = Math.min(page.start - pageSize, last);
  if (previous >= 0) rows.unshift(line({ kind: 'previous', start: previous, all }));
  if (next !== null) rows.push(line({ kind: 'next', start: next, all }));
  return rows;
}

function hasChildren({ kind, size }: StateChild): boolean {
  return kind !== 'string' && kind !== 'bytes' && (size ?? 0) > 0;
}
