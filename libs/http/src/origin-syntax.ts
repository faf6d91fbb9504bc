// Imports nothing, because `quorate/raft` reads these values, and must not load zod.

/** `n1.example.` is the same host as `n1.example`. */
export function withoutFinalDot(host: string): string {
  return host.replace(/\.$/, '');
}

/**
 * An origin as browsers send it: in lower case, without a default port or a final slash. null for
 * any other URL.
 */
export function originIn(text: string): string | null {
  if (!URL.canParse(text)) return null;
  const { href, origin } = new URL(text);
  return href === `${origin}/` ? origin : null;
}
