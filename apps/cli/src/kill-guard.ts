import { spawn, type ChildProcess } from 'node:child_process';

/**
 * Waits for the end of its input, which only the death of this process causes. `$1` is the process group, and `$2` the grace
 * period in tenths of a second. The script exits as soon as the group has ended, because the group's id may be reused.
 */
const script = `read _; kill -TERM -$1; left=$2
while [ $left -gt 0 ]; do kill -0 -$1 || exit; sleep 0.1; left=$((left - 1)); done
kill -KILL -$1`;

/**
 * Starts a shell that sends SIGTERM and then SIGKILL to a process group, if this process dies before it has killed the shell.
 * Returns null if the shell cannot start, as in an image without `/bin/sh`.
 */
export function startKillGuard(group: number, graceMs: number): ChildProcess | null {
  const args = ['-c', script, 'quorate', String(group), String(Math.floor(graceMs / 100))];
  try {
    const shell = spawn('/bin/sh', args, {
      // A SIGKILL to the group of this process must not reach the shell.
      detached: true,
      // With an inherited TMOUT, bash would stop reading, and end a command that still holds its lock.
      env: { PATH: process.env.PATH },
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    shell.on('error', () => undefined);
    return shell.pid === undefined ? null : shell;
  } catch {
    return null;
  }
}
