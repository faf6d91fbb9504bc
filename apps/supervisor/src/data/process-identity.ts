import { spawnSync } from 'node:child_process';
import { processStat } from '@quorate/http';
import { z } from 'zod';

/** Identifies a process, also if a later process gets the same pid. */
export const ProcessIdentity = z.object({
  pid: z.number().int().positive(),
  /** When the process started, in the system's own format. null if that is unknown. */
  startTime: z.string().nullable(),
});
export type ProcessIdentity = z.infer<typeof ProcessIdentity>;

export function identify(pid: number): ProcessIdentity {
  return { pid, startTime: startTimeOf(pid) };
}

/** Returns false if it is not certain, so that no other process is ended by mistake. */
export function isAlive({ pid, startTime }: ProcessIdentity): boolean {
  return startTime !== null && startTimeOf(pid) === startTime;
}

export function isErrno(error: unknown, code: string): boolean {
  return error instanceof Error && 'code' in error && error.code === code;
}

/** Null if the process does not run. A zombie counts as ended. */
function startTimeOf(pid: number): string | null {
  return process.platform === 'linux' ? startTimeInProc(pid) : startTimeFromPs(pid);
}

function startTimeFromPs(pid: number): string | null {
  const { status, stdout } = spawnSync('ps', ['-o', 'state=', '-o', 'lstart=', '-p', `${pid}`], {
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C', TZ: 'UTC' },
  });
  return status === 0 ? (/^[^Z]\S*\s+(.+)/.exec(stdout.trim())?.[1] ?? null) : null;
}

function startTimeInProc(pid: number): string | null {
  const stat = processStat(pid);
  return stat === null || stat.state === 'Z' || stat.state === 'X' ? null : stat.startTime;
}
