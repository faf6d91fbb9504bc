/** A likely slip in a valid line of the tokens file. */
export interface TokenWarning {
  /** Continues `line 3 …`, and has no word of that line. */
  readonly text: string;
  readonly nameMayBeSecret: boolean;
}

const MIN_TOKEN_LENGTH = 16;

/** Characters that an editor does not show, or shows as a space. */
const invisible = /(?![ \t])[\p{Cc}\p{Cf}\p{Z}\p{Default_Ignorable_Code_Point}\u2800]/u;
/** Emoji, Persian and other scripts are spelt with joiners and variation selectors. */
const partOfSpelling = /(?<=[^\p{ASCII}\p{Script=Latin}])(?:\u200c|\u200d|\ufe0f)+/gu;

/**
 * Why a line must give no access, without a word of that line. null if it may.
 * @param rights the text of the role or the limits
 * @param words those after the rights
 */
export function slipIn(rights: string, [token = '', ...name]: readonly string[]): string | null {
  if (invisible.test(rights.replaceAll(partOfSpelling, ''))) {
    return 'a prefix has an invisible character. Type the prefix again. If the keys have that character, write it as in JSON: "a\\u200b/"';
  }
  if (/^\W*(reader|writer|operator)\W*$/i.test(token)) {
    return 'its token looks like a role. Write one role, or a prefix after each role. To read every key, write reader:*';
  }
  return isPrefix(token, name)
    ? 'its token looks like a prefix. Join each prefix to a role with a colon, and put one with spaces in double quotes: writer:team-a/ 3f9c0a… team-a. If it is the token, replace it by a longer one'
    : null;
}

/** @param tokens all tokens of the file */
export function doubtAbout(
  { token, name, limits }: { token: string; name: string; limits: object | null },
  tokens: ReadonlySet<string>,
): TokenWarning | null {
  const text = doubtAboutName(token, name, tokens);
  const texts = [doubtAboutLimits(name, limits !== null), text, doubtAboutToken(token)].filter(
    (each) => each !== null,
  );
  return texts.length === 0
    ? null
    : { text: texts.join('. It also '), nameMayBeSecret: text !== null };
}

/** Whether a line was appended to a comment that had no line end. `#reader …` is a token that was switched off. */
export function hidesLine(comment: string): boolean {
  return /[^\s#](reader|writer|operator)(:\S+)?\s+\S{16,}\s+\S/i.test(comment);
}

/** Whether a word of a token or a name was probably meant to limit the token. */
function looksLikeLimit(word: string): boolean {
  const isNamed = /^\W*(read(er)?|writer?|prefix(es)?|limits?)[:=]|^:/i.test(word);
  // A random token in base64 can end with a slash.
  return isNamed || (/[/:*]["',)\]]*$/.test(word) && !looksRandom(word));
}

/** Whether the word in the place of the token was probably meant as a prefix. */
function isPrefix(token: string, name: readonly string[]): boolean {
  if (looksLikeLimit(token)) return true;
  // Less is enough if the real token seems to follow.
  const secretAt = name.findIndex(looksRandom);
  if (secretAt === -1) return false;
  if (looksRandom(token)) return /[/:*]["']?$/.test(token);
  return secretAt < name.length - 1 || /\/|[._-]["']?$/.test(token);
}

function doubtAboutLimits(name: string, hasLimits: boolean): string | null {
  if (!name.split(' ').some(looksLikeLimit)) return null;
  const effect = hasLimits ? ' and allows nothing' : ': THIS TOKEN CAN USE EVERY KEY';
  return `seems to have a prefix after its token, where it limits nothing${effect}. Join role and prefix with a colon, as in: writer:team-a/ 3f9c0a… team-a`;
}

function doubtAboutName(token: string, name: string, tokens: ReadonlySet<string>): string | null {
  if (/(reader|writer|operator)(:\S+)? \S+ \S/i.test(name)) {
    return 'looks like two lines without a line end between them. Only the first token is valid';
  }
  const hasToken = name.split(' ').some((word) => tokens.has(word) || looksRandom(word));
  return hasToken || looksSwapped(token, name)
    ? 'may have a token in the place of the name. The order is role, token, name: the second word gives access'
    : null;
}

function doubtAboutToken(token: string): string | null {
  if (/^(\$|`|\{\{|%.*%$|<.*>$)/.test(token)) {
    return 'has a variable or placeholder as its token. It is not replaced: that very text gives access';
  }
  if (/^["']|["',;]$/.test(token)) {
    return 'has quotes or a separator that count as part of the token';
  }
  return token.length < MIN_TOKEN_LENGTH
    ? `has a token of fewer than ${MIN_TOKEN_LENGTH} characters, which is easy to guess`
    : null;
}

/** Unlike `prometheus-eu-west-1`, a random word has a long unbroken part, or often changes its kind of character. */
function looksRandom(word: string): boolean {
  const changes = word.match(/\d(?=[a-zA-Z])|[a-zA-Z](?=\d)|[a-z](?=[A-Z])/g) ?? [];
  return changes.length >= 5 || /[a-z\d]{20}|[a-f\d]{12}/i.test(word);
}

/** Whether the token reads like a name, and the name would make at least as good a password. */
function looksSwapped(token: string, name: string): boolean {
  if (looksRandom(token) || !/^[a-z][\w.@-]*$/i.test(token)) return false;
  return /^[a-z]+\d*$/i.test(token) || name.length > token.length || /[^\p{Ll} .@-]/u.test(name);
}
