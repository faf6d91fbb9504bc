import { isWindows } from '@quorate/contract';

/** The pauses double up to this one, so they take about 2.5 seconds in total. */
const maxPauseMs = 1280;

/** A directory is not empty while a removed file in it is still open. */
const codesOfOpenFiles = ['EPERM', 'EACCES', 'EBUSY', 'ENOTEMPTY'];

/**
 * Retries a rename or removal that Windows rejects while another program, such as a virus scanner, has the file open.
 * It blocks the event loop meanwhile, so nodes use the asynchronous version in the Raft library.
 */
export function retryWhileOpen(change: () => void): void {
  for (let pauseMs = 10; ; pauseMs *= 2) {
    try {
      change();
      return;
    } catch (error) {
      const { code = '' } = error as NodeJS.ErrnoException;
      if (!isWindows() || !codesOfOpenFiles.includes(code) || pauseMs > maxPauseMs) throw error;
    }
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pauseMs);
  }
}
