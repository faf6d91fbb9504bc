/** A JavaScript number keeps any 15 digits, unless their exponent is extreme. */
const mayBeRounded = /[\d.]{16}|\de[+-]?\d{3}/i;
const stringsAndNumbers = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/**
 * Whether valid JSON has a number that `JSON.parse` and `JSON.stringify` would change. Programs in other languages write such
 * numbers, for example 64-bit ids and exact decimals.
 */
export function hasRoundedNumber(json: string): boolean {
  if (!mayBeRounded.test(json)) return false;
  for (const [token] of json.matchAll(stringsAndNumbers)) {
    if (!token.startsWith('"') && mayBeRounded.test(token) && !isKept(token)) return true;
  }
  return false;
}

function isKept(text: string): boolean {
  const number = Number(text);
  if (String(number) === text) return true;
  if (/^-?\d+$/.test(text)) return false;
  // Some languages print a double with more digits than it needs, such as 0.10000000000000001. They read 0.1 as the same double.
  const digits = digitsOf(text);
  const asPrinted = number.toPrecision(Math.min(digits.length || 1, 100));
  return digits === digitsOf(String(number)) || digits === digitsOf(asPrinted);
}

/** The significant digits of a number. Zero and Infinity have none. */
function digitsOf(text: string): string {
  return /[1-9](\d*[1-9])?/.exec(text.replace(/\.|e.*/gi, ''))?.[0] ?? '';
}
