import { diffArrays } from 'diff';

/** Lines shown around a difference. */
const context = 3;
/** Texts that differ in more lines than this are not compared. */
const maxEdits = 2_000;

/** One line of the comparison, with its number in each of the two texts. */
export type DiffLine =
  | {
      readonly kind: 'same' | 'theirs' | 'yours';
      readonly text: string;
      readonly theirs: number | null;
      readonly yours: number | null;
    }
  /** A run of equal lines, folded. */
  | { readonly kind: 'folded'; readonly lines: number };

/** A key that does not exist has no lines. */
const linesOf = (text: string | null) => text?.split('\n') ?? [];

/** Compares the current value with the draft, line by line; null if they differ too much. */
export function diffValues(theirs: string | null, yours: string | null): DiffLine[] | null {
  const changes = diffArrays(linesOf(theirs), linesOf(yours), { maxEditLength: maxEdits });
  if (changes === undefined) return null;
  const lines: DiffLine[] = [];
  let theirLine = 1;
  let yourLine = 1;
  changes.forEach(({ value: texts, added, removed }, at) => {
    const kind = removed ? 'theirs' : added ? 'yours' : 'same';
    const numbered = texts.map((text, i): DiffLine => {
      return {
        kind,
        text,
        theirs: kind === 'yours' ? null : theirLine + i,
        yours: kind === 'theirs' ? null : yourLine + i,
      };
    });
    if (kind !== 'yours') theirLine += texts.length;
    if (kind !== 'theirs') yourLine += texts.length;
    lines.push(
      ...(kind === 'same' ? folded(numbered, at === 0, at === changes.length - 1) : numbered),
    );
  });
  return lines;
}

function folded(lines: readonly DiffLine[], isFirst: boolean, isLast: boolean): DiffLine[] {
  // Equal values still show how they begin.
  const head = isFirst && !isLast ? 0 : context;
  const tail = isLast ? 0 : context;
  const hidden = lines.length - head - tail;
  if (hidden <= 1) return [...lines];
  return [
    ...lines.slice(0, head),
    { kind: 'folded', lines: hidden },
    ...lines.slice(lines.length - tail),
  ];
}
