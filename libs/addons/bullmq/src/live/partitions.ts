import { processName } from '../unique-name.js';

/** After a conflict, a process prefers its own partition for this long. */
const enabledMs = 5000;
/** At this interval, each partition passes to the next process. So jobs do not pile up in the partition of a slow or dead process. */
const rotationMs = 500;

/**
 * If all processes want the first job, all but one conflict each time. So after a conflict, each process prefers its own partition of
 * the jobs for a while, which a hash of the ticket selects. This is only a preference: conditions decide which process gets a job.
 */
export class Partitions {
  readonly #workers = new Set<string>();
  #count = 1;
  #own = 0;
  #enabledUntil = 0;

  get isEnabled(): boolean {
    return this.#count > 1 && performance.now() < this.#enabledUntil;
  }

  forget(): void {
    this.#workers.clear();
  }

  /** @param key the worker's key in the list of clients, which ends with the name of its process */
  noteWorker(key: string, exists: boolean): void {
    if (exists) this.#workers.add(key);
    else this.#workers.delete(key);
    const others = [...this.#workers].map((worker) => worker.slice(-processName.length));
    const processes = [...new Set([processName, ...others])].sort();
    this.#count = processes.length;
    this.#own = processes.indexOf(processName);
  }

  noteConflict(): void {
    this.#enabledUntil = performance.now() + enabledMs;
  }

  /** Returns how many processes are ranked before this process for the ticket. 0 means that the ticket is in its own partition. */
  distanceTo(ticket: string, now = Date.now()): number {
    if (!this.isEnabled) return 0;
    let hash = 0;
    for (let i = 0; i < ticket.length; i++) {
      hash = Math.imul(hash ^ ticket.charCodeAt(i), 0x9e3779b1);
    }
    return ((hash >>> 16) + this.#own + Math.floor(now / rotationMs)) % this.#count;
  }
}
