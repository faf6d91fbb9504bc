import { pathToFileURL } from 'node:url';

/**
 * Continues as another program of Quorate, in this process. Resolves with the exit code of that program when it has
 * ended, or with 0 when it has started and keeps running.
 */
export async function become(script: string, args: readonly string[]): Promise<number> {
  if (process.platform === 'win32') console.error('Native Windows is not supported. Use WSL.');
  process.argv = [process.execPath, script, ...args];
  await import(pathToFileURL(script).href);
  return Number(process.exitCode ?? 0);
}
