// An error names the variable of a file and never its value, which may be the secret itself in place of its path.
import { lstatSync, readFileSync } from 'node:fs';
import { getSystemErrorMap } from 'node:util';

/**
 * Reads a file with tokens, keys or certificates.
 * @param setting the variable or option that names it
 */
export function readSecretFile(setting: string, path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    const { errno = 0, code } = error as NodeJS.ErrnoException;
    const reason = getSystemErrorMap().get(errno)?.join(': ') ?? code;
    // `quorate init` links the tokens file into each node's folder, which is then copied to another machine.
    const advice =
      code === 'ENOENT' && lstatSync(path, { throwIfNoEntry: false })
        ? 'It is a link to a missing file. Copy the file itself, for example with scp -r, cp -rL, rsync -rL or tar -h'
        : 'It must be the path of a readable file';
    // oxlint-disable-next-line preserve-caught-error -- The system's error quotes the path.
    throw new Error(`${setting} cannot be read: ${reason}. ${advice}`);
  }
}
