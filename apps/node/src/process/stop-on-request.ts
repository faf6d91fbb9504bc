import { readSync } from 'node:fs';
import { isWindows } from '@quorate/contract';
import type { Log } from '@quorate/embed/internals';

/** Time limit for a clean stop. */
const STOP_LIMIT_MS = 4000;

/**
 * Stops the node cleanly on SIGTERM, SIGINT or SIGHUP, and ends the process at once on a second signal. Under a
 * supervisor, the node ignores SIGINT and SIGHUP: a terminal sends them to both, and the supervisor then stops its
 * nodes. The node also stops when the supervisor has ended for any reason.
 */
export function stopOnRequest(stop: () => Promise<void>, log: Log): void {
  let stopping = false;
  const request = (reason: string) => {
    if (stopping) {
      log.warn(`${reason}: exiting immediately`);
      process.exit(1);
    }
    stopping = true;
    log.info(`${reason}: stopping`);
    limitStop(log);
    void stop().then(() => process.exit(0));
  };

  process.on('SIGTERM', () => request('SIGTERM'));
  // Process managers such as pm2 also open an IPC channel, and stop a program with SIGINT.
  const supervised = process.env.QUORATE_SUPERVISED === 'on';
  for (const signal of ['SIGINT', 'SIGHUP']) {
    process.on(signal, () => {
      if (!supervised) request(signal);
    });
  }
  if (process.send === undefined) return;
  if (supervised && isWindows()) {
    // Windows lacks these signals, so the supervisor sends their names. It ends a pause by writing one byte.
    process.on('message', (name) => {
      if (name === 'SIGTERM') request(name);
      if (name === 'SIGSTOP') readSync(0, Buffer.alloc(1));
    });
  }
  const supervisorGone = () => {
    if (!stopping) request('the supervisor has ended');
  };
  if (process.connected) process.on('disconnect', supervisorGone);
  else supervisorGone();
}

/** Ends the process with code 1, unless the returned timer is cleared in time. */
export function limitStop(log: Log, extraMs = 0): NodeJS.Timeout {
  return setTimeout(() => {
    log.error(`the clean stop took longer than ${STOP_LIMIT_MS + extraMs} ms: exiting`);
    process.exit(1);
  }, STOP_LIMIT_MS + extraMs).unref();
}

/** Ends the process with code 1 if the stop fails. */
export async function stopOrExit(stop: () => Promise<void>, log: Log): Promise<void> {
  try {
    await stop();
    log.info('stopped');
  } catch (error) {
    log.failure('the clean stop failed', error);
    process.exit(1);
  }
}
