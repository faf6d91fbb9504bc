import type { Problem } from '../../../api/failure.js';
import { visible } from '../../../text/visible.js';
import { Branch, maxItems, nameOf, type TreeItem } from './branch.js';
import type { Hit } from './value-search.js';

export interface TreePosition {
  /** Unique among the rows. */
  readonly id: string;
  /** 1 at the root. */
  readonly level: number;
  /** Position among its siblings, from 1, and their number; -1 if unknown. */
  readonly position: number;
  readonly size: number;
}

interface Position extends TreePosition {
  /** The prefix of its branch. */
  readonly under: string;
}

/** One line of the tree. */
export type Row = Position &
  (
    | (TreeItem & { readonly label: string; readonly isOpen: boolean })
    /** The last row of a branch that is empty or not completely loaded. */
    | { readonly kind: 'rest'; readonly state: Rest; readonly problem: Problem | null }
  );

type Rest = 'reading' | 'failed' | 'full' | 'empty';

/** The root, and after it the open groups, by prefix. */
type Branches = ReadonlyMap<string, Branch>;

export const keyId = (key: string) => `key ${key}`;
export const groupId = (prefix: string) => `group ${prefix}`;

/** Consecutive items of one branch without an open group between them, or its last row. */
interface Run {
  /** The first row. */
  readonly start: number;
  readonly branch: Branch;
  readonly level: number;
  /** The positions of its items, without `to`. */
  readonly from: number;
  readonly to: number;
  readonly rest: Rest | null;
}

/** A tree as rows. Rows are created on demand, because few of 100,000 are ever visible. */
export class TreeRows {
  readonly #runs: Run[] = [];
  #length = 0;

  /** Whether no further page may be loaded. */
  readonly isFull: boolean;

  private constructor(private readonly branches: Branches) {
    this.isFull =
      [...branches.values()].reduce((sum, { items }) => sum + items.length, 0) >= maxItems;
  }

  /** The open groups with their loaded items. */
  static of(branches: Branches): TreeRows {
    const rows = new TreeRows(branches);
    const [root = ''] = branches.keys();
    rows.#addBranch(root, 1);
    return rows;
  }

  /** The results of a search, each with its whole name. */
  static found(items: readonly Hit[]): TreeRows {
    const branch = new Branch('', false);
    branch.replace(
      '',
      items.map((item) => ({ kind: 'key', revision: 0, ...item })),
      null,
    );
    const rows = new TreeRows(new Map());
    rows.#add(branch, 1, 0, items.length);
    return rows;
  }

  get length(): number {
    return this.#length;
  }

  at(row: number): Row | null {
    const run = this.#runs.findLast(({ start }) => start <= row);
    if (run === undefined || row < 0 || row >= this.#length) return null;
    const { branch, level, rest } = run;
    const at = run.from + row - run.start;
    const under = branch.prefix;
    const size = branch.next === null ? branch.items.length : -1;
    const position = { level, position: at + 1, size, under };
    if (rest !== null) {
      return {
        kind: 'rest',
        id: `rest ${under}`,
        ...position,
        state: rest,
        problem: branch.problem,
      };
    }
    const item = branch.items[at];
    return item === undefined ? null : this.#itemRow(item, position);
  }

  /** The number of the row with an id; -1 when it is not there. */
  indexOf(id: string): number {
    for (const { start, branch, from, to, rest } of this.#runs) {
      if (rest !== null && id === `rest ${branch.prefix}`) return start;
      const { at, there } = branch.find(id.slice(id.indexOf(' ') + 1));
      if (rest === null && there !== null && idOf(there) === id && at >= from && at < to) {
        return start + at - from;
      }
    }
    return -1;
  }

  #addBranch(prefix: string, level: number): void {
    const branch = this.branches.get(prefix) ?? new Branch(prefix);
    let from = 0;
    for (const { group, at } of openIn(this.branches, branch)) {
      this.#add(branch, level, from, at + 1);
      this.#addBranch(group, level + 1);
      from = at + 1;
    }
    this.#add(branch, level, from, branch.items.length);
    const rest = restOf(branch, this.isFull);
    if (rest !== null) this.#add(branch, level, branch.items.length, branch.items.length + 1, rest);
  }

  #add(branch: Branch, level: number, from: number, to: number, rest: Rest | null = null): void {
    if (to === from) return;
    this.#runs.push({ start: this.#length, branch, level, from, to, rest });
    this.#length += to - from;
  }

  #itemRow(item: TreeItem, position: Omit<Position, 'id'>): Row {
    const id = idOf(item);
    // A key can be equal to the prefix of its group.
    // A token's prefix may end in the middle of a name.
    const folder = position.under.slice(0, position.under.lastIndexOf('/') + 1);
    const label = visible(nameOf(item).slice(folder.length) || nameOf(item));
    return {
      ...item,
      ...position,
      id,
      label,
      isOpen: item.kind === 'group' && this.branches.has(item.prefix),
    };
  }
}

function idOf(item: TreeItem): string {
  return item.kind === 'key' ? keyId(item.key) : groupId(item.prefix);
}

/** The open groups of a branch, in their order. */
function openIn(branches: Branches, branch: Branch) {
  return [...branches.keys()]
    .map((group) => ({ group, ...branch.find(group) }))
    .filter(({ there }) => there?.kind === 'group')
    .toSorted((a, b) => a.at - b.at);
}

function restOf({ problem, next, items }: Branch, isFull: boolean): Rest | null {
  if (problem !== null) return 'failed';
  if (next !== null) return isFull ? 'full' : 'reading';
  return items.length === 0 ? 'empty' : null;
}
