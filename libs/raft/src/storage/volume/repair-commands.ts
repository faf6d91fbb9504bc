// Commands that an operator can paste: for PowerShell on Windows, and otherwise for a POSIX shell.
import { isWindows } from '../files/windows.js';

/** Creates `folder`, and moves the paths only if that has succeeded. */
export function moveCommand(paths: readonly string[], folder: string): string {
  const [sources, target] = [paths.map(word), word(folder)];
  return isWindows()
    ? `New-Item -Type Directory ${target} -ErrorAction Stop; Move-Item -LiteralPath ${sources.join(',')} ${target}`
    : `mkdir ${target} && mv ${[...sources, target].join(' ')}`;
}

export function restoreCommand(id: string, dir: string, file: string): string {
  const variables = isWindows()
    ? `$env:RAFT_NODE_ID=${word(id)}; $env:RAFT_VOLUME_DIR=${word(dir)};`
    : `RAFT_NODE_ID=${word(id)} RAFT_VOLUME_DIR=${word(dir)}`;
  return `${variables} quorate restore ${word(file)}`;
}

/** PowerShell also ends a string at a typographic single quote. */
function word(text: string): string {
  if (isWindows()) return `'${text.replaceAll(/['\u2018-\u201b]/g, '$&$&')}'`;
  return /^[\w./:@,-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
