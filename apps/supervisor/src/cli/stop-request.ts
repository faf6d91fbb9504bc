import { once } from 'node:events';

/** One Ctrl-C can arrive as two signals. A second signal within this many milliseconds is ignored. */
const duplicateMs = 500;

export interface StopRequest {
  /** Aborted when the supervisor is asked to stop. */
  signal: AbortSignal;
  asked: Promise<unknown>;
}

/**
 * Waits for a request to stop: SIGTERM, Ctrl-C, a closed terminal, or the end of the program that started the
 * supervisor.
 * @param onRepeat called for each further request
 */
export function stopRequest(onRepeat: () => void): StopRequest {
  const controller = new AbortController();
  const { signal } = controller;
  let askedAt = 0;
  const ask = () => {
    if (!signal.aborted) {
      askedAt = performance.now();
      controller.abort();
    } else if (performance.now() - askedAt > duplicateMs) {
      onRepeat();
    }
  };
  process.on('SIGTERM', ask);
  process.on('SIGHUP', ask);
  process.on('SIGINT', () => {
    // The terminal sends SIGINT to the launcher too, which then sends SIGTERM to the supervisor.
    if (process.env.QUORATE_SUPERVISED !== 'on') ask();
  });
  process.on('disconnect', ask);
  return { signal, asked: once(signal, 'abort') };
}
