import { closingQuote } from '@quorate/system/text';
import { BadLine, formatsAdvice, lineAt } from './bad-line.js';

/** More than the longest record needs: a value of 1 MiB, with six characters for each byte. */
const maxValueLength = 8 * 2 ** 20;
/** A parsed element or field needs far more memory than its text, so their number has its own limit. */
const maxValueParts = 1000;

/**
 * Reads a series of JSON values. It steps through arrays and objects, and parses only one small value at a time, so its memory
 * does not depend on the content. The methods throw a `BadLine` at invalid JSON.
 */
export class JsonCursor {
  readonly #nonSpace = /\S/g;
  #offset = 0;

  constructor(private readonly text: string) {
    this.#moveTo(0);
  }

  /** Where the next value or punctuation begins. */
  get offset(): number {
    return this.#offset;
  }

  /** The character at `offset`; undefined at the end. */
  get next(): string | undefined {
    return this.text[this.#offset];
  }

  /** Whether a sticky pattern matches at `offset`. */
  isAt(pattern: RegExp): boolean {
    pattern.lastIndex = this.#offset;
    return pattern.test(this.text);
  }

  /** Parses the next value, and moves past it. An error names the value's first line. */
  value(): unknown {
    const start = this.#offset;
    const { end, isCut } = extentOfValue(this.text, start);
    if (isCut) {
      const problem = 'it is too large for a record, or lacks a closing quote or bracket';
      throw this.bad(start, `${problem}. ${formatsAdvice}`);
    }
    this.#moveTo(end);
    try {
      return JSON.parse(this.text.slice(start, end));
    } catch {
      throw this.#invalidAt(start);
    }
  }

  /** Enters the next array, and yields each position in it. The caller then reads that element. */
  elements(): Generator<number> {
    return this.#parts('[', ']');
  }

  /** Enters the next object, and yields each field name. The caller then reads that field's value. */
  *fields(): Generator<string> {
    const parts = this.#parts('{', '}');
    while (!parts.next().done) {
      const start = this.#offset;
      const name = this.value();
      if (typeof name !== 'string') throw this.#invalidAt(start);
      this.#pass(':');
      yield name;
    }
  }

  /** Makes an error that names the line of this offset. */
  bad(offset: number, problem: string): BadLine {
    return new BadLine(lineAt(this.text, offset), problem);
  }

  *#parts(open: string, close: string): Generator<number> {
    this.#pass(open);
    for (let position = 0; this.next !== close; position++) {
      if (position > 0) this.#pass(',');
      yield position;
    }
    this.#pass(close);
  }

  #pass(punctuation: string): void {
    if (this.next !== punctuation) throw this.#invalidAt(this.#offset);
    this.#moveTo(this.#offset + 1);
  }

  /** Also skips white space, which includes the byte order marks of files that were joined. */
  #moveTo(offset: number): void {
    this.#nonSpace.lastIndex = offset;
    this.#offset = this.#nonSpace.exec(this.text)?.index ?? this.text.length;
  }

  /** The error quotes nothing, because a wrong file, such as `.env`, may hold secrets. */
  #invalidAt(offset: number): BadLine {
    const place = Math.min(offset, this.text.trimEnd().length);
    return this.bad(place, `it is not valid JSON. ${formatsAdvice}`);
  }
}

/** Finds the end of the value at `start` by its quotes and brackets alone, or the place where it exceeds a limit. */
function extentOfValue(text: string, start: number): { end: number; isCut: boolean } {
  let depth = 0;
  let parts = 0;
  let at = start;
  for (; at < text.length; at++) {
    if (at - start > maxValueLength || parts > maxValueParts) return { end: at, isCut: true };
    const character = text.charAt(at);
    if (depth === 0 && at > start && !continuesLiteral(text, at)) break;
    if (character === '"') at = Math.min(closingQuote(text, at), start + maxValueLength);
    else if (character === '}' || character === ']') depth--;
    else if (character === ',') parts++;
    else if (character === '{' || character === '[') {
      depth++;
      parts++;
    }
    if (depth < 0) break;
  }
  return { end: Math.min(at, text.length), isCut: false };
}

/** Whether the characters before and at this offset can belong to one number, or to a word such as `null`. */
function continuesLiteral(text: string, at: number): boolean {
  return /^[\w.+-]{2}$/.test(text.slice(at - 1, at + 1));
}
