import { unwatchFile, watchFile } from 'node:fs';

const CHECK_INTERVAL_MS = 500;
/** Files that belong together are often replaced one after another. */
const SETTLE_MS = 1000;

/**
 * Calls `changed` after one or more of these files have changed. The files are checked by their path, because an editor
 * or Kubernetes replaces a file or a symbolic link instead of writing to the file.
 * @param ended stops the checks
 */
export function onFileChange(
  paths: readonly string[],
  changed: () => void,
  ended: AbortSignal,
): void {
  let timer: NodeJS.Timeout | undefined;
  const settle = () => {
    clearTimeout(timer);
    timer = setTimeout(changed, SETTLE_MS).unref();
  };
  const options = { interval: CHECK_INTERVAL_MS, persistent: false };
  for (const path of paths) watchFile(path, options, settle);
  ended.addEventListener('abort', () => {
    clearTimeout(timer);
    for (const path of paths) unwatchFile(path, settle);
  });
}
