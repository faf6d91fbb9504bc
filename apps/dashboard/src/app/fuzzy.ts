const wordStart = 4;
const following = 5;

/**
 * How well a text matches the letters of a query in their order; null if it does not. Letters at
 * the beginning of a word and adjacent letters count more.
 */
export function fuzzyScore(query: string, text: string): number | null {
  const letters = query.toLowerCase().replaceAll(/\s+/g, '');
  const where = text.toLowerCase();
  let score = 0;
  // A word that begins with the whole query is better than scattered letters before it.
  let last = Math.max(0, ` ${where}`.indexOf(` ${letters}`)) - 1;
  for (const [index, letter] of letters.split('').entries()) {
    const at = nextPlace(where, letter, last);
    if (at < 0) return null;
    if (startsWord(where, at)) score += wordStart;
    if (index > 0 && at === last + 1) score += following;
    last = at;
  }
  return score - where.length / 100;
}

/** Prefers the adjacent letter, then the beginning of a later word, then the next occurrence. */
function nextPlace(text: string, letter: string, last: number): number {
  if (text[last + 1] === letter) return last + 1;
  for (let at = text.indexOf(letter, last + 1); at >= 0; at = text.indexOf(letter, at + 1)) {
    if (startsWord(text, at)) return at;
  }
  return text.indexOf(letter, last + 1);
}

const startsWord = (text: string, at: number) => at === 0 || /[\s\-“(]/.test(text[at - 1] ?? '');

/** The matching items, best first. An empty query returns all of them in their order. */
export function fuzzyFilter<T>(items: readonly T[], query: string, text: (item: T) => string): T[] {
  return items
    .flatMap((item) => {
      const score = fuzzyScore(query, text(item));
      return score === null ? [] : [{ item, score: query.trim() === '' ? 0 : score }];
    })
    .sort((one, other) => other.score - one.score)
    .map(({ item }) => item);
}
