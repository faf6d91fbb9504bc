import { isPathVariable } from './values.js';

/** An unquoted `#` that does not look like a comment: in `c#/data`, `node #1` or `team #a/tokens`. */
const cutPath = /^[^#]*(?:(?<!\s)#|#\d|#\S+\/)/;

/** Without a separator too, as after `>>` to a file that lacks its last line break. */
const nextSetting = /(RAFT|QUORATE|HTTP)_\w+=/;

/** The text after the `=` of a line, as the node reads it. */
export interface ConfigValue {
  readonly value: string;
  /** Why the line is rejected; null if it is valid. It does not repeat the value, which may be a secret in the wrong place. */
  readonly fault: string | null;
}

/** All characters between quotes are literal, also a backslash. Outside of quotes, `#` starts a comment. */
export function readValue(name: string, text: string): ConfigValue {
  const [, , quoted] = /^(["'`])((?:(?!\1).)*)\1\s*(?:#.*)?$/.exec(text) ?? [];
  if (quoted !== undefined) return { value: quoted, fault: null };
  const plain = text.replace(/\s*#.*$/, '');
  return { value: plain, fault: faultOf(name, text, plain) };
}

function faultOf(name: string, text: string, plain: string): string | null {
  if (/^["'`]/.test(text)) {
    return `${name} has text after its closing quote, or no closing quote. Put one pair of quotes around the whole value, and each setting on its own line.`;
  }
  if (/^[“”„‘’‚]|[“”‘’]$/.test(plain)) return `${name} has curly quotes. Use straight quotes (").`;
  if (nextSetting.test(plain)) {
    return `another setting follows ${name}. Put each setting on its own line.`;
  }
  return isPathVariable(name) && cutPath.test(text)
    ? `the path of ${name} has a #, which starts a comment. Put the path in quotes (").`
    : null;
}
