/** Characters that end a line, control a terminal, or reorder the text on it. */
const controls = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/** JSON on one line, without any control character. `JSON.stringify` escapes only some of them. */
export function jsonOf(value: unknown): string {
  return JSON.stringify(value).replaceAll(
    controls,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

const maxQuotedLength = 100;

/** Quotes a text of the input for an error. A long text is cut. */
export function quotedStart(text: string): string {
  return jsonOf(text.slice(0, maxQuotedLength)) + (text.length > maxQuotedLength ? '…' : '');
}

/** Returns text that is safe to print in a terminal: the text itself or, if it has control characters, a JSON string. */
export function printable(text: string): string {
  return text.search(controls) === -1 ? text : jsonOf(text);
}
