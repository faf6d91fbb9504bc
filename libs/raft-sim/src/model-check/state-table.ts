import type { Inbox } from './inboxes.js';
import { item, type Model, type State } from './model.js';
import type { Step } from './node-states.js';

const buckets = 2 ** 24;
/** The columns of a row. The ids of the nodes' states and of their inboxes follow. */
const [parent, lastStep, nextInBucket, isCovered, past, nodes] = [0, 1, 2, 3, 4, 5];

const hasMore = (a: Inbox, b: Inbox) => a.includes(b);
const hasFewer = (a: Inbox, b: Inbox) => b.includes(a);

/**
 * The states that a search has found, in that order, from row 1 on. A row has the whole state and not a hash, so two states
 * are never confused.
 *
 * A state covers another if it has the same nodes and past, and all of its messages. It can then take every step of the other.
 */
export class StateTable {
  size = 0;
  private readonly inboxes: number;
  private readonly width: number;
  private readonly rows: Int32Array;
  private readonly firstRows = new Int32Array(buckets);

  /** @param usesCovering without it, only an equal state covers another */
  constructor(
    private readonly model: Model,
    capacity: number,
    private readonly usesCovering: boolean,
  ) {
    const count = model.start.nodes.length;
    this.inboxes = nodes + count;
    this.width = nodes + 2 * count;
    this.rows = new Int32Array((capacity + 1) * this.width);
  }

  covers(state: State): boolean {
    for (
      let row = this.firstRows[bucketOf(state)] ?? 0;
      row > 0;
      row = this.cell(row, nextInBucket)
    ) {
      if (this.compare(row, state, hasMore)) return true;
    }
    return false;
  }

  /** Marks the states from row `from` on that the new state covers. They need not be expanded. */
  add(state: State, parentRow: number, step: Step | null, from: number): void {
    const { rows, width } = this;
    const bucket = bucketOf(state);
    const added = ++this.size;
    let last = added;
    for (let row = this.firstRows[bucket] ?? 0; row > 0; row = this.cell(row, nextInBucket)) {
      if (this.compare(row, state, hasFewer)) rows[row * width + isCovered] = Number(row >= from);
      else last = rows[last * width + nextInBucket] = row;
    }
    rows[last * width + nextInBucket] = 0;
    this.firstRows[bucket] = added;
    rows[added * width + parent] = parentRow;
    rows[added * width + lastStep] = step?.id ?? 0;
    rows[added * width + past] = state.past.id;
    for (const { at, id } of state.nodes) {
      rows[added * width + nodes + at] = id;
      rows[added * width + this.inboxes + at] = item(state.inboxes, at).id;
    }
  }

  /** null if a later state covers it. */
  stateAt(row: number): State | null {
    if (this.cell(row, isCovered) === 1) return null;
    const { start, nodeStates, inboxes, pasts } = this.model;
    return {
      nodes: start.nodes.map(({ at }) => item(nodeStates.states, this.cell(row, nodes + at))),
      inboxes: start.nodes.map(({ at }) => item(inboxes.all, this.cell(row, this.inboxes + at))),
      past: item(pasts, this.cell(row, past)),
    };
  }

  pathTo(row: number): Step[] {
    if (row === 1) return [];
    const step = item(this.model.nodeStates.steps, this.cell(row, lastStep));
    return [...this.pathTo(this.cell(row, parent)), step];
  }

  /** Whether the row has the state's nodes and past, and each of its inboxes is equal or has this relation to the state's. */
  private compare(row: number, state: State, relation: typeof hasMore): boolean {
    if (this.cell(row, past) !== state.past.id) return false;
    for (const { at, id } of state.nodes) if (this.cell(row, nodes + at) !== id) return false;
    for (const { at } of state.nodes) {
      const stored = item(this.model.inboxes.all, this.cell(row, this.inboxes + at));
      const given = item(state.inboxes, at);
      if (stored !== given && !(this.usesCovering && relation(stored, given))) return false;
    }
    return true;
  }

  private cell(row: number, column: number): number {
    return this.rows[row * this.width + column] ?? 0;
  }
}

function bucketOf({ nodes, past }: State): number {
  let hash = Math.imul(past.id, 0x85ebca6b);
  for (const { id } of nodes) hash = Math.imul(hash ^ (hash >>> 15) ^ id, 0x9e3779b1);
  return hash >>> 8;
}
