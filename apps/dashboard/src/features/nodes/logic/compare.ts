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
}

export interface ComparedSection {
  readonly id: SectionId;
  readonly rows: readonly ComparedRow[];
}

/** Compares the nodes with the leader, if it is one of them. Leaves out the rows without any value. */
export function compare(nodes: readonly NodeFacts[]): ComparedSection[] {
  const leader = nodes.find(({ node }) => node.leads) ?? null;
  return sections.flatMap(({ id, rows: all }) => {
    const rows = all
      .map((row: Row<RowId>) => comparedRow(row, nodes, leader))
      .filter(({ cells }) => cells.some(({ figure }) => figure !== null));
    return rows.length === 0 ? [] : { id, rows };
  });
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
  return { id, cells };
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
