import { readFileSync, statSync } from 'node:fs';

// All in bytes, and NaN on systems that do not report it.

export const rssOf = (pid: number): number => memory(pid, 'VmRSS');
export const peakRssOf = (pid: number): number => memory(pid, 'VmHWM');

/** Counted at the device. The counter of a process is too high, because it adds a whole large page for a small write. */
export function writtenToDiskOf(dir: string): number {
  const { dev } = statSync(dir);
  const device = `${(dev >> 8) & 0xfff}:${(dev & 0xff) | ((dev >> 12) & 0xfff00)}`;
  return 512 * numberIn(`/sys/dev/block/${device}/stat`, /^\s*(?:\d+\s+){6}(\d+)/);
}

function memory(pid: number, field: string): number {
  return 1024 * numberIn(`/proc/${pid}/status`, new RegExp(`${field}:\\s+(\\d+)`));
}

function numberIn(path: string, pattern: RegExp): number {
  try {
    return Number(pattern.exec(readFileSync(path, 'utf8'))?.[1]);
  } catch {
    return NaN;
  }
}
