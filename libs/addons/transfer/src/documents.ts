import { createScanner, type JSONPath, type JSONVisitor, visit } from 'jsonc-parser';
import { printable } from './text.js';
import { BadLine } from './bad-line.js';

/** One JSON value of the input. */
export interface JsonDocument {
  readonly value: unknown;
  /** The line of the input on which a part of the value begins. This parses the value again, so use it only for errors. */
  lineOf(path: JSONPath): number;
}

/** Matches a trimmed line that opens an array or object and does not close it. */
const opensValue = /^(\{|\[(.*[^\]])?)$/s;

/** Yields each value of the input. A value begins on a new line, and may span several, as in the output of `jq .`. @throws BadLine */
export function* documentsIn(text: string): Generator<JsonDocument> {
  let number = 0;
  let open: { readonly start: number; readonly end: number; readonly line: number } | undefined;
  for (const { 0: line, index } of text.matchAll(/[^\r\n]*(?:\r*\n|\r|$)/g)) {
    number += 1;
    // This also removes the byte order marks of files that were joined.
    const content = line.trim();
    if (open === undefined && content === '') continue;
    const end = index + line.length;
    open ??= {
      start: index,
      end: opensValue.test(content) ? endOfValue(text, index) : end,
      line: number,
    };
    if (end < open.end) continue;
    yield parse(text.slice(open.start, end).trim(), open.line);
    open = undefined;
  }
}

/** The offset after the bracket that closes the array or object at `start`, or the end of the text. */
function endOfValue(text: string, start: number): number {
  const scanner = createScanner(text, true);
  scanner.setPosition(start);
  let depth = 0;
  while (scanner.getPosition() < text.length) {
    scanner.scan();
    const first = text[scanner.getTokenOffset()];
    if (first === '{' || first === '[') depth += 1;
    if ((first === '}' || first === ']') && --depth === 0) break;
  }
  return Math.min(scanner.getPosition(), text.length);
}

function parse(text: string, firstLine: number): JsonDocument {
  try {
    return { value: JSON.parse(text), lineOf: (path) => firstLine + linesBefore(text, path) };
  } catch {
    throw syntaxError(text, firstLine);
  }
}

/** Finds the error with a second parser, because `JSON.parse` does not always report a position. */
function syntaxError(text: string, firstLine: number): BadLine {
  let first: { line: number; offset: number } | undefined;
  scan(text, { onError: (_error, offset, _length, line) => (first ??= { line, offset }) });
  const { line, offset } = first ?? { line: 0, offset: 0 };
  const excerpt = text
    .slice(Math.max(0, offset - 10), offset + 20)
    .replaceAll(/\s+/g, ' ')
    .trim();
  const where = offset < text.length ? `near ${printable(excerpt)}` : 'it ends too early';
  return new BadLine(
    firstLine + line,
    `it is not valid JSON (${where}). \`quorate import --help\` shows the formats`,
  );
}

function linesBefore(text: string, path: JSONPath): number {
  let before = 0;
  const onValue = (
    _offset: number,
    _length: number,
    line: number,
    _column: number,
    at: () => JSONPath,
  ) => {
    if (at().join() === path.join()) before = line;
  };
  scan(text, {
    onObjectBegin: onValue,
    onArrayBegin: onValue,
    onLiteralValue: (_value, ...place) => onValue(...place),
  });
  return before;
}

function scan(text: string, visitor: JSONVisitor): void {
  try {
    visit(text, visitor, { disallowComments: true });
  } catch (error) {
    // The text is nested too deeply for the stack. What was found until then is enough for a message.
    if (!(error instanceof RangeError)) throw error;
  }
}
