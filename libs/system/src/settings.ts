import { existsSync, readFileSync, readlinkSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { getSystemErrorMap } from 'node:util';

// Docker and systemd pass on parts of an env file that a shell would remove or replace.

/** Removes the spaces, the CR and the quotes around a value. */
export function unquoted(value: string): string {
  return value.trim().replace(/^(["'])((?:(?!\1).)*)\1$/s, '$2');
}

/** Also removes a comment after the value. */
export function plainValue(value: string): string {
  return unquoted(value.replace(/\s#.*/g, ''));
}

/** The error message for an address that is only a port, or null. `URL` would read 31000 as the host 0.0.121.24. */
export function missingHostError(address: string): string | null {
  const port = /^(?:https?:\/\/)?([1-9]\d{0,4})(?:\/|$)/i.exec(address)?.[1];
  return port ? `'${address}' is a port without a host. Add one, such as localhost:${port}.` : null;
}

/** Replaces `~` at the start by the home directory. */
export function expandHome(path: string, home?: string): string {
  return /^~(\/|$)/.test(path) ? join(home ?? homedir(), path.slice(1)) : path;
}

/** The path that a person means. If something has exactly the given name, it is that. */
export function meantPath(given: string): string {
  return existsSync(given) ? given : expandHome(unquoted(given));
}

const likeSecret = /-----BEGIN|(reader|writer|operator)\s|^[^.]*[a-z\d+]{20}[^.]*$|[\w+=-]{32}$/i;

/**
 * Reads a file with tokens or keys.
 * @param setting the variable or option that names it
 * @throws Error with the cause. It leaves out a path that may be the secret itself
 */
export function readSecretFile(setting: string, path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (cause) {
    const { errno = 0, code } = cause as NodeJS.ErrnoException;
    const reason = getSystemErrorMap().get(errno)?.join(': ') ?? code;
    const target = code === 'ENOENT' ? linkTarget(path) : null;
    if (target !== null) {
      const message = `${setting}='${path}' is a link to ${target}, which does not exist here. Copy the file itself, for example with scp -r, cp -rL, rsync -rL or tar -h`;
      throw new Error(message, { cause });
    }
    // The system's error quotes the path too, so it must not become the cause.
    throw likeSecret.test(path) && !existsSync(path)
      ? new Error(
          `${setting} cannot be read: ${reason}. It must be the path of a file, not its content`,
        )
      : new Error(`${setting}='${path}' cannot be read: ${reason}`, { cause });
  }
}

function linkTarget(path: string): string | null {
  try {
    return readlinkSync(path);
  } catch {
    return null;
  }
}
