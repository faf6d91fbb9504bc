import { percent, type Row } from './part.js';

export interface PartResult {
  readonly part: string;
  /** The share of processor time that the host of this virtual machine used for others. null if it is unknown. */
  readonly withheld: number | null;
  readonly rows: readonly Row[];
}

/** One table in Markdown for each part, and then the README's table if its figures were measured. */
export function report(machine: string, results: readonly PartResult[]): string {
  const sections = results.flatMap(({ part, withheld, rows }) => [
    withheld === null
      ? `## ${part}`
      : `## ${part} (the host used ${percent(withheld)} of the processor time for others)`,
    table(['what', 'measured', 'target', ''], rows.map(cellsOf)),
  ]);
  const cells = results.flatMap(({ rows }) => rows.flatMap(({ cell }) => cell ?? []));
  if (cells.length > 0) sections.push('## For the README', readmeTable(cells));
  return [machine, ...sections].join('\n\n');
}

function readmeTable(cells: readonly NonNullable<Row['cell']>[]): string {
  const columns = [...new Set(cells.map(({ column }) => column))];
  const textAt = (row: string, column: string) =>
    cells.find((cell) => cell.row === row && cell.column === column)?.text ?? '';
  const rows = [...new Set(cells.map(({ row }) => row))];
  return table(
    ['operations/s', ...columns],
    rows.map((row) => [row, ...columns.map((column) => textAt(row, column))]),
  );
}

function cellsOf({ name, value, target }: Row): string[] {
  if (target === undefined) return [name, value];
  return [name, value, target.text, target.passed ? 'passed' : 'MISSED'];
}

/** A Markdown table with aligned columns, so that it is also readable in a terminal. */
function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = head.map((title, column) =>
    Math.max(3, title.length, ...rows.map((row) => row[column]?.length ?? 0)),
  );
  const line = (cells: readonly string[]) =>
    `| ${widths.map((width, column) => (cells[column] ?? '').padEnd(width)).join(' | ')} |`;
  const rule = `| ${widths.map((width) => '-'.repeat(width)).join(' | ')} |`;
  return [line(head), rule, ...rows.map(line)].join('\n');
}
