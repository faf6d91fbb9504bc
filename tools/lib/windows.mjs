// How the tools differ on Windows.
import { spawn } from 'node:child_process';
import { ToolError } from './workspace.mjs';

const isWindows = process.platform === 'win32';

/** How a user runs npm. In PowerShell, `npm` is a script that does not receive the argument `--`. */
export const npm = isWindows ? 'npm.cmd' : 'npm';

/** On Windows, npm and npx are batch files, which only a shell can run. Their arguments must need no quotes. */
export function spawnProgram(command, args, options) {
  if (!isWindows || !['npm', 'npx'].includes(command)) return spawn(command, args, options);
  return spawn([command, ...args].join(' '), { ...options, shell: true });
}

/** On Windows, SIGTERM kills. The supervisor also stops cleanly when its IPC channel closes. */
export function askToStop(child) {
  if (isWindows && child.connected) child.disconnect();
  else child.kill('SIGTERM');
}

/** For the tools that need signals, links or a POSIX shell. */
export function refuseWindows() {
  if (!isWindows) return;
  throw new ToolError('Tests and benchmarks do not run on native Windows. Use WSL: wsl --install');
}
