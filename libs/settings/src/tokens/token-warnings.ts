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
 * @param rights the text of the role or the scope
 * @param words those after the rights
 */
export function slipIn(rights: string, [token = '', ...name]: readonly string[]): string | null {
  if (invisible.test(rights.replaceAll(partOfSpelling, ''))) {
    return 'a prefix has an invisible character. Type the prefix again. If the keys have that character, write it as in JSON: "a\\u200b/"';
  }
  if (isPrefix(token, name)) {
    return 'its token looks like a prefix. Join each prefix to a role with a colon, and put one with spaces in double quotes: writer:team-a/ 3f9c0a… team-a. If it is the token, replace it by a longer one';
  }
  if (isPlaceholder(token)) {
    return 'its token is a variable or placeholder, which is not replaced. Write the token itself';
  }
  if (name.some(looksLikeScope)) {
    return 'it has a prefix after its token, where it limits nothing. Join role and prefix with a colon: writer:team-a/ 3f9c0a… team-a. If that word is part of the name, change the name';
  }
  if (isSwapped(token, name)) {
    return 'its token and name seem to be swapped. The order is role, token, name. If the order is right, use a random token or a plainer name';
  }
  // If the token is missing, the first word of the name takes its place.
  return token.length < MIN_TOKEN_LENGTH
    ? `its token is missing, or has fewer than ${MIN_TOKEN_LENGTH} characters. The order is role, token, name. Create a token with 'openssl rand -hex 24', and give it to the clients too`
    : null;
}

/** @param tokens all tokens of the file */
export function doubtAbout(
  { token, name }: { token: string; name: string },
  tokens: ReadonlySet<string>,
): TokenWarning | null {
  const text = doubtAboutName(token, name, tokens);
  const texts = [text, doubtAboutToken(token)].filter((each) => each !== null);
  return texts.length === 0
    ? null
    : { text: texts.join('. It also '), nameMayBeSecret: text !== null };
}

/** Whether a line was appended to a comment that had no line end. `#reader …` is a token that was switched off. */
export function hidesLine(comment: string): boolean {
  return /[^\s#](reader|writer|operator)(:\S+)?\s+\S{16,}\s+\S/i.test(comment);
}

/** Whether a word of a token or a name was probably meant as the token's scope. */
function looksLikeScope(word: string): boolean {
  const isNamed = /^\W*(read(er)?|writer?|prefix(es)?|limits?)[:=]|^:/i.test(word);
  // A random token in base64 can end with a slash.
  return isNamed || (/[/:*]["',)\]]*$/.test(word) && !looksRandom(word));
}

/** Whether the word in the place of the token was probably meant as a prefix. */
function isPrefix(token: string, name: readonly string[]): boolean {
  if (looksLikeScope(token)) return true;
  // Less is enough if the real token seems to follow.
  const secretAt = name.findIndex(looksRandom);
  if (secretAt === -1) return false;
  if (looksRandom(token)) return /[/:*]["']?$/.test(token);
  return secretAt < name.length - 1 || /\/|[._-]["']?$/.test(token);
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
  return /^["']|["',;]$/.test(token)
    ? 'has quotes or a separator that count as part of the token'
    : null;
}

/** A random token may begin with `$` too. */
function isPlaceholder(token: string): boolean {
  if (/^[A-Z]+(_[A-Z]+)+$/.test(token)) return true;
  if (/\$\{\w+(:?[-?].*)?\}|^["']?\$[A-Z_\d]+["']?$/.test(token)) return true;
  return /^["']?(\$|`|\{\{|%.*%["']?$|<.*>["']?$)/.test(token) && !isSurelyRandom(token);
}

/** Whether the name makes a clearly better secret than the token. */
function isSwapped(token: string, name: readonly string[]): boolean {
  if (isSurelyRandom(token)) return false;
  return name.some(looksRandom(token) ? isSurelyRandom : looksRandom);
}

/** Unlike `prometheus-eu-west-1`, a random word has a long unbroken part, or often changes its kind of character. */
function looksRandom(word: string): boolean {
  return isSurelyRandom(word) || /[a-z\d]{20}/i.test(word);
}

/** Unlike `BillingServiceProd01`. Each UUID, hexadecimal token and 32 bytes in base64 count. */
function isSurelyRandom(word: string): boolean {
  const changes = word.match(/\d(?=[a-zA-Z])|[a-zA-Z](?=\d)|[a-z](?=[A-Z])/g) ?? [];
  return changes.length >= 5 || /[a-f\d]{12}|^[a-z\d+/]{43}=$/i.test(word);
}

function readsLikeName(word: string): boolean {
  return !looksRandom(word) && /^[a-z][\w.@-]*$/i.test(word);
}

/** Whether the token reads like a name, and the name would make at least as good a password. */
function looksSwapped(token: string, name: string): boolean {
  if (!readsLikeName(token)) return false;
  return /^[a-z]+\d*$/i.test(token) || name.length > token.length || /[^\p{Ll} .@-]/u.test(name);
}
