/** A string, a bracket, a comma, a colon, or anything else up to one of them. */
const token = /"(?:[^"\\]|\\.)*"|[{}[\],:]|[^\s{}[\],:"]+/g;

/** Formatted JSON, or the syntax error. */
export type Json =
  | { readonly pretty: string; readonly isStructure: boolean }
  | { readonly problem: string };

/**
 * Formats JSON and changes only white space: numbers keep all digits, and duplicate keys stay, which
 * parsing and serializing would not guarantee.
 */
export function prettyJson(text: string, indent = '  '): Json {
  try {
    JSON.parse(text);
  } catch (error) {
    return { problem: error instanceof Error ? error.message : String(error) };
  }
  const tokens = text.match(token) ?? [];
  const isStructure = isOpening(tokens[0]);
  return { pretty: spread(tokens, indent), isStructure };
}

/** Valid JSON on one line. @param space follows each comma and colon */
export function oneLineJson(json: string, space: string): string {
  const tokens = json.match(token) ?? [];
  return tokens.map((one) => (one === ',' || one === ':' ? one + space : one)).join('');
}

function spread(tokens: readonly string[], indent: string): string {
  let depth = 0;
  const parts: string[] = [];
  const newLine = () => parts.push('\n', indent.repeat(depth));
  tokens.forEach((token, at) => {
    const opens = isOpening(token);
    if (isClosing(token)) {
      depth--;
      if (!isOpening(tokens[at - 1])) newLine();
    }
    parts.push(token);
    if (opens) depth++;
    if (token === ':') parts.push(' ');
    if (token === ',' || (opens && !isClosing(tokens[at + 1]))) newLine();
  });
  return parts.join('');
}

const isOpening = (token: string | undefined) => token === '{' || token === '[';
const isClosing = (token: string | undefined) => token === '}' || token === ']';
