import type { Figure, Kind } from './figure.js';
import { type Row, type RowId, type SectionId, sections } from './sections.js';
import type { NodeFacts } from './node-facts.js';

/** One value of one node, compared with the leader's. */
export interface Cell {
  readonly node: string;
  /** null if it is unknown or does not apply. */
  readonly figure: Figure | null;
  /** Whether it differs from the leader's, in a row where this matters. */
  readonly differs: boolean;
  /** Difference to the leader's number; 0 if it is equal or not comparable. */
  readonly by: number;
  /** Whether the difference is a problem, and not only replication delay. */
  readonly isProblem: boolean;
}

export interface ComparedRow {
  readonly id: RowId;
  readonly cells: readonly Cell[];
  /** Whether the nodes differ, in a row where this matters. */
  readonly varied: boolean;
}

export interface ComparedSection {
  readonly id: SectionId;
  readonly rows: readonly ComparedRow[];
}

/** Compares the nodes. Without a leader, rows can differ, but no single value is marked. */
export function compare(nodes: readonly NodeFacts[]): ComparedSection[] {
  const leader = nodes.find(({ node }) => node.leads) ?? null;
  const compared = sections.map(({ id, rows }) => ({
    id,
    rows: rows.map((row: Row<RowId>) => comparedRow(row, nodes, leader)),
  }));
  return withRows(compared, ({ cells }) => cells.some(({ figure }) => figure !== null));
}

function comparedRow(
  row: Row<RowId>,
  nodes: readonly NodeFacts[],
  leader: NodeFacts | null,
): ComparedRow {
  const { id, kind, expectation, read } = row;
  const reference = leader && figureOf(kind, read(leader));
  const compared = expectation === 'own' ? [] : nodes.filter(isComparable);
  const cells = nodes.map((facts): Cell => {
    const figure = figureOf(kind, read(facts));
    const differs =
      compared.includes(facts) &&
      figure !== null &&
      reference !== null &&
      figure.value !== reference.value;
    return {
      node: facts.node.id,
      figure,
      differs,
      by: expectation === 'follow' && differs ? distance(figure, reference) : 0,
      // Numbers always differ by entries in flight, so mark only a node that lags.
      isProblem: differs && (expectation === 'agree' || facts.node.differs.lagging),
    };
  });
  const values = new Set(compared.flatMap((facts) => read(facts) ?? []));
  return { id, cells, varied: values.size > 1 };
}

/** Values of a silent node are outdated, and a blank node has none. */
function isComparable({ node }: NodeFacts): boolean {
  return node.liveness === 'live' && node.membership !== 'blank';
}

function figureOf(kind: Kind, value: Figure['value'] | null | undefined): Figure | null {
  return value === null || value === undefined ? null : ({ kind, value } as Figure);
}

function distance(figure: Figure, reference: Figure): number {
  return typeof figure.value === 'number' && typeof reference.value === 'number'
    ? figure.value - reference.value
    : 0;
}

/** The rows in which nodes differ, without sections that have none. */
export function onlyDifferences(compared: readonly ComparedSection[]): ComparedSection[] {
  return withRows(compared, ({ varied }) => varied);
}

function withRows(
  compared: readonly ComparedSection[],
  isKept: (row: ComparedRow) => boolean,
): ComparedSection[] {
  return compared
    .map(({ id, rows }) => ({ id, rows: rows.filter(isKept) }))
    .filter(({ rows }) => rows.length > 0);
}
