import { linkSync, mkdirSync, readFileSync, statSync, unlinkSync, writeFileSync } from 'node:fs';
import { uptime } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { root, say } from './workspace.mjs';

/**
 * Runs a task under a lock, because two installs or builds at the same time in one checkout break each other.
 * @param lock path of the lock file, which contains the pid and the start time of the process that holds the lock
 */
export async function exclusively(task, lock = join(root, '.nx', 'prepare.lock')) {
  mkdirSync(dirname(lock), { recursive: true });
  const holder = `${process.pid}-${startTimeOf(process.pid)}`;
  // The holder is written to another file first, so that the lock file is never empty.
  const pidFile = `${lock}.${holder}`;
  writeFileSync(pidFile, holder);
  try {
    await acquire(lock, pidFile);
  } finally {
    unlinkSync(pidFile);
  }
  try {
    return await task();
  } finally {
    orNull(() => unlinkSync(lock));
  }
}

async function acquire(lock, pidFile) {
  let isReported = false;
  for (;;) {
    try {
      linkSync(pidFile, lock);
      return;
    } catch (error) {
      if (error.code !== 'EEXIST') throw error;
    }
    if (isStale(lock)) {
      // Under a second lock, so that no process removes a lock that another has just acquired.
      await exclusively(() => isStale(lock) && unlinkSync(lock), `${lock}.stale`);
    } else {
      if (!isReported) {
        say(`Waiting for process ${holderOf(lock)?.pid} to install or build. It holds ${lock}.`);
      }
      isReported = true;
      await sleep(200);
    }
  }
}

/** Whether the process that acquired the lock has ended. After a reboot or a container's restart, another process may have its pid. */
function isStale(lock) {
  const holder = holderOf(lock);
  if (holder === null) return false;
  const startTime = startTimeOf(holder.pid);
  const isReused = startTime !== '' && startTime !== holder.startTime;
  return isReused || !isAlive(holder.pid) || isOlderThanBoot(lock);
}

/** Field 22 of proc_pid_stat(5). Empty if the system does not show it. */
function startTimeOf(pid) {
  try {
    return readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1).split(' ')[19];
  } catch {
    return '';
  }
}

function isOlderThanBoot(lock) {
  const bootedAt = Date.now() - uptime() * 1000;
  return orNull(() => statSync(lock).mtimeMs < bootedAt) ?? false;
}

function holderOf(lock) {
  const fields = orNull(() => readFileSync(lock, 'utf8').split('-'));
  return fields && { pid: Number(fields[0]), startTime: fields[1] };
}

/** Calls `use`; returns null when the lock file does not exist any more. */
function orNull(use) {
  try {
    return use();
  } catch (error) {
    if (error.code === 'ENOENT') return null;
    throw error;
  }
}

function isAlive(pid) {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return error.code === 'EPERM';
  }
}
