/** Line ends, and characters that would reverse the text around them. */
const controls = /[\p{Cc}\p{Bidi_Control}]/gu;
const invisible = /(?! )[\s\p{Cc}\p{Default_Ignorable_Code_Point}]/u;
/** Spaces at either end of a name, or of a folder in it. A space after a colon is ordinary punctuation. */
const outerSpaces = /(?<=^|\/) +| +(?=$|[/:])/u;
/** Joiners, selectors and tags are visible as a part of an emoji. */
const emoji =
  /\p{ExtPict}(?:\p{EMod}|\p{VS}|\u200d\p{ExtPict}|[\u{e0020}-\u{e007f}])*|\ufe0f\u20e3/u;
/** These scripts spell words with joiners, or separate them with a wide space. */
const spelling = [
  between('Arab Deva Beng Guru Gujr Orya Taml Telu Knda Mlym Sinh Khmr Mymr Mong', '\u200c\u200d'),
  between('Hani Hira Kana Hang', '\u3000'),
].join('|');
/** A backslash that would be mistaken for the start of an escape. */
const falseEscape = /\\(?=u[\da-f]{4})/u;
const keptOrHidden = new RegExp(
  `(${emoji.source}|${spelling})|${invisible.source}|${outerSpaces.source}|${falseEscape.source}`,
  'gu',
);

function between(scripts: string, characters: string): string {
  const letter = `[${scripts.replace(/(\w+) ?/g, '\\p{scx=$1}')}]`;
  return `(?<=${letter})[${characters}](?=${letter})`;
}

const escaped = (text: string): string =>
  text.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** A key, prefix or lock name for display, with escapes for what cannot be seen. Requests and Copy use the real name. */
export const visible = (name: string): string =>
  name.replace(keptOrHidden, (found, kept?: string) => kept ?? escaped(found));

/** The same for a node's description of a log entry, which has its names in single quotes. */
export const visibleInQuotes = (text: string): string =>
  text.replace(/(?<!\S)'(.*?)'(?![^\s,;.])/gs, (_, name: string) => `'${visible(name)}'`);

/** A part of a value, for display on one line. */
export const oneLine = (text: string): string =>
  text.replace(/\s+/g, ' ').replace(controls, escaped);
