// Docker and systemd pass on parts of an env file that a shell would remove or replace.
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

/** Removes the spaces, the CR and the quotes around a value. */
export function unquoted(value: string): string {
  return value.trim().replace(/^(["'])((?:(?!\1).)*)\1$/s, '$2');
}

/** Also removes a comment after the value. */
export function plainValue(value: string): string {
  return unquoted(value.replace(/\s#.*/g, ''));
}

/** Replaces `~` at the start by the home directory. */
export function expandHome(path: string, home?: string): string {
  return /^~(\/|$)/.test(path) ? join(home ?? homedir(), path.slice(1)) : path;
}

/** The path that a person means. If something has exactly the given name, it is that. */
export function meantPath(given: string): string {
  return existsSync(given) ? given : expandHome(unquoted(given));
}
