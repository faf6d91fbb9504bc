import { diffArrays } from 'diff';

const lineEnd = /\r\n|\r|\n/g;
/** Texts that differ in more lines than this are matched by line number. */
const maxEdits = 2_000;

/** The text as a text area holds it: browsers turn each line end into LF. */
export const withLineFeeds = (text: string): string => text.replace(lineEnd, '\n');

/** Gives each line of a draft the end that it has in the original. A new line ends like the one before it. */
export function withLineEndsOf(original: string, draft: string): string {
  const ends = original.match(lineEnd) ?? [];
  const isMixed = new Set(ends).size > 1;
  const kept = isMixed ? endsAfterEdit(original, draft, ends) : [];
  let line = 0;
  let end = ends[0] ?? '\n';
  return draft.replace(lineEnd, () => (end = kept[line++] ?? end));
}

/** For each line of the draft, the end of the line that it keeps or replaces. */
function endsAfterEdit(
  original: string,
  draft: string,
  ends: readonly string[],
): readonly (string | undefined)[] {
  const changes = diffArrays(original.split(lineEnd), draft.split(lineEnd), {
    maxEditLength: maxEdits,
  });
  if (changes === undefined) return ends;
  let line = 0;
  let replaced: readonly string[] = [];
  return changes.flatMap(({ value: lines, added, removed }) => {
    const own = added ? replaced : ends.slice(line, (line += lines.length));
    replaced = removed ? own : [];
    return removed ? [] : lines.map((_, at) => own[at]);
  });
}
