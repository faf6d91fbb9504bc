import { StorageError } from '@quorate/raft';
import type { Logger } from '../options.js';
import { pause } from '../real-timers.js';
import { findListenError } from './start-failure.js';

const retryMs = 200;

export function isVolumeInUse(error: unknown): error is StorageError {
  return error instanceof StorageError && error.code === 'in-use';
}

/**
 * Repeats a start while its volume is in use. A tool that restarts an application may not wait for the old process. That
 * process ends its requests before it closes its node, so the volume does not show whether it is stopping.
 */
export async function waitingForVolume<T>(
  start: () => Promise<T>,
  log: Pick<Logger, 'warn'>,
  waitMs: number,
): Promise<T> {
  for (let waitedMs = 0; ; waitedMs += retryMs) {
    try {
      return await start();
    } catch (error) {
      // The holder frees the port of its server after the volume.
      const isPortInUse = waitedMs > 0 && findListenError(error)?.code === 'EADDRINUSE';
      if (waitedMs >= waitMs || !(isVolumeInUse(error) || isPortInUse)) throw error;
      if (waitedMs === 0) {
        log.warn(`the volume is in use: waiting up to ${waitMs} ms for its holder to stop`);
      }
    }
    await pause(retryMs);
  }
}
