import { readFileSync } from 'node:fs';

/** For the program, the log, snapshots, downloads and the connections of peers. */
const SPARE_DESCRIPTORS = 256;
/** An operator can change the limit of a running process. */
const REREAD_MS = 1000;

/** How many of this process's file descriptors its clients may take. */
export class Descriptors {
  #limit = limitOnLinux() ?? limitInReport();
  #readAt = performance.now();

  get forClients(): number {
    if (performance.now() - this.#readAt > REREAD_MS) {
      this.#readAt = performance.now();
      this.#limit = limitOnLinux() ?? this.#limit;
    }
    return Math.max(this.#limit - SPARE_DESCRIPTORS, Math.floor(this.#limit / 2));
  }
}

function limitOnLinux(): number | null {
  try {
    const limits = readFileSync('/proc/self/limits', 'latin1');
    return Number(/^Max open files +(\d+)/m.exec(limits)?.[1] ?? Infinity);
  } catch {
    return null;
  }
}

/** Making a report is slow. Windows has no such limit. */
function limitInReport(): number {
  const report: { readonly userLimits?: { readonly open_files?: { readonly soft: unknown } } } =
    process.report.getReport();
  const soft = report.userLimits?.open_files?.soft;
  return typeof soft === 'number' ? soft : Infinity;
}
