/** At least 32 characters of a bearer token's alphabet (RFC 6750, section 2.1). */
const validToken = /^[\w.~+/=-]{32,}$/;
const placeholder = /^[A-Z]+(_[A-Z]+)+$/;
/** Matches a word that was meant as the token's scope. */
const prefix = /^\W*(read(er)?|writer?|prefix(es)?|limits?)[:=]|^:|[/:*]["',)\]]*$/i;

/** Characters that an editor does not show, or shows as a space. */
const invisible = /(?![ \t])[\p{Cc}\p{Cf}\p{Z}\p{Default_Ignorable_Code_Point}\u2800]/u;
/** Emoji, Persian and other scripts are spelt with joiners and variation selectors. */
const partOfSpelling = /(?<=[^\p{ASCII}\p{Script=Latin}])(?:\u200c|\u200d|\ufe0f)+/gu;

const order =
  'The order is role, token, name, and a colon joins a prefix to its role: writer:team-a/ 3f9c0a… team-a';

/**
 * Why a line must give no access, without a word of that line. null if it may.
 * @param rights the text of the role or the scope
 * @param name the words after the token
 */
export function slipIn(rights: string, token: string, name: readonly string[]): string | null {
  if (invisible.test(rights.replaceAll(partOfSpelling, ''))) {
    return 'a prefix has an invisible character. Type the prefix again. If the keys have that character, write it as in JSON: "a\\u200b/"';
  }
  if (!validToken.test(token)) {
    return `its token is missing, has fewer than 32 characters, or has one other than A-Z, a-z, 0-9 and -._~+/=. ${order}. Create a token with 'openssl rand -hex 24', and give it to the clients too`;
  }
  if (placeholder.test(token)) {
    return 'its token is a placeholder, which is not replaced. Write the token itself';
  }
  // Logs, metrics and leases show the name.
  if (tokensIn(name.join(' ')).length > 0) {
    return `a word of its name is itself a valid token, which the log would show. ${order}. Give each token its own line, and keep each word of a name below 32 characters`;
  }
  return name.some((word) => prefix.test(word))
    ? `it has a prefix after its token, where it limits nothing. ${order}. If that word is part of the name, change the name`
    : null;
}

/** The words that are valid tokens, whatever touches them. An email address is one word. */
export function tokensIn(text: string): string[] {
  return text.split(/[^\w.~+/=@-]/).filter((word) => validToken.test(word));
}
