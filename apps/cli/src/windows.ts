// How `quorate lock` starts and ends a command on Windows.
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { basename, delimiter, join, resolve } from 'node:path';
import { CommandError } from './errors.js';

const systemProgram = (name: string) =>
  join(process.env.SystemRoot ?? 'C:\\Windows', 'System32', name);

/** Also starts batch files, such as `npm`, which only cmd.exe can run. */
export function spawnOnWindows(
  file: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
): ChildProcess {
  const found = findProgram(file);
  if (!/\.(cmd|bat)$/i.test(found ?? file)) return spawn(file, args, { stdio: 'inherit', env });
  if (found === undefined) {
    throw new CommandError(127, `The command cannot be started: ${file} was not found.`);
  }
  // cmd.exe expands variables only once, so a `%` in the value of this variable stays as it is.
  return spawn(systemProgram('cmd.exe'), ['/d', '/v:off', '/s', '/c', '"%QUORATE_COMMAND%"'], {
    stdio: 'inherit',
    env: { ...env, QUORATE_COMMAND: [found, ...args].map(batchWord).join(' ') },
    windowsVerbatimArguments: true,
  });
}

/** Searches as cmd.exe does: in the current folder, and then in PATH. */
function findProgram(file: string): string | undefined {
  const folders = basename(file) === file ? (process.env.PATH ?? '').split(delimiter) : [];
  const extensions = /\.(com|exe|bat|cmd)$/i.test(file) ? [''] : ['.com', '.exe', '.bat', '.cmd'];
  return ['.', ...folders]
    .flatMap((folder) => extensions.map((end) => resolve(folder.replaceAll('"', ''), file + end)))
    .find((path) => existsSync(path));
}

/** Quotes an argument for cmd.exe, and for a program to which the batch file passes it on. */
export function batchWord(text: string): string {
  if (/[\r\n]/.test(text)) {
    const message =
      'The command cannot be started: a batch file accepts no argument with a line break.';
    throw new CommandError(126, message);
  }
  if (/^[\w./:\\-]+$/.test(text)) return text;
  return `"${text.replaceAll(/\\+(?="|$)/g, '$&$&').replaceAll('"', '""')}"`;
}

/** Kills a command and its descendants. After the command has exited, its pid may belong to another process. */
export function killTree(child: ChildProcess): void {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  spawnSync(systemProgram('taskkill.exe'), ['/pid', String(child.pid), '/t', '/f']);
  child.kill();
}
