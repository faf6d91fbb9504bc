import { readFileSync, statSync } from 'node:fs';

// Sizes are in bytes. All figures are NaN on systems that do not report it.

export const rssOf = (pid: number): number => memory(pid, 'VmRSS');
export const peakRssOf = (pid: number): number => memory(pid, 'VmHWM');

/** Counted at the device. The counter of a process is too high, because it adds a whole large page for a small write. */
export function writtenToDiskOf(dir: string): number {
  const { dev } = statSync(dir);
  const device = `${(dev >> 8) & 0xfff}:${(dev & 0xff) | ((dev >> 12) & 0xfff00)}`;
  return 512 * numberIn(`/sys/dev/block/${device}/stat`, /^\s*(?:\d+\s+){6}(\d+)/);
}

/** The CPU time of all threads of a process. */
export function cpuMsOf(pid: number): number {
  const ticks = (field: number) =>
    numberIn(`/proc/${pid}/stat`, new RegExp(`\\) (?:\\S+ ){${field - 3}}(\\d+)`));
  return 10 * (ticks(14) + ticks(15));
}

/** The established IPv4 connections that the server at this URL has accepted. Only for Linux. */
export function connectionsAt(url: string): number {
  const port = Number(new URL(url).port).toString(16).padStart(4, '0');
  const established = new RegExp(`: \\w+:${port} \\S+ 01 `, 'gi');
  return readFileSync('/proc/net/tcp', 'latin1').match(established)?.length ?? 0;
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
