import { withLineEndsOf, withLineFeeds } from './line-ends.js';
import { oneLineJson, prettyJson } from './pretty-json.js';

/** A value as the editor shows it. JSON on one line is indented, but only if `valueOf` can give the same bytes back. */
export function draftOf(value: string): string {
  const json = prettyJson(value);
  const mayIndent = 'pretty' in json && json.isStructure && spaceIn(value) !== undefined;
  return mayIndent ? json.pretty : withLineFeeds(value);
}

export const isIndentedInDraft = (value: string) => draftOf(value) !== withLineFeeds(value);

/** What to save for a draft. It is laid out like the original, so what the user has not edited keeps its bytes. */
export function valueOf(draft: string, original: string): string {
  const needsOneLine = isIndentedInDraft(original) && 'pretty' in prettyJson(draft);
  if (!needsOneLine) return withLineEndsOf(original, draft);
  return oneLineJson(draft, spaceIn(original) ?? '') + original.slice(original.trimEnd().length);
}

/** What follows each comma and colon of JSON on one line. undefined for any other layout. */
function spaceIn(json: string): string | undefined {
  return ['', ' '].find((space) => oneLineJson(json, space) === json.trimEnd());
}
