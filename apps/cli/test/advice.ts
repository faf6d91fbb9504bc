import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { script } from './quorate.js';

export const commandsIn = (message: string) =>
  [...message.matchAll(/`([^`]+)`/g)].map(([, one]) => one!);

/** Runs a command as if it was pasted into a shell. */
export async function paste(
  command: string,
  cwd: string,
  env: NodeJS.ProcessEnv = {},
): Promise<string> {
  const program = `quorate() { "${process.execPath}" "${script}" "$@"; }; ${command}`;
  const options = { cwd, env: { PATH: process.env.PATH, ...env } };
  return (await promisify(execFile)('bash', ['-c', program], options)).stdout;
}
