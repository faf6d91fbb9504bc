import { readFileSync } from 'node:fs';

// All in bytes, and NaN on systems without /proc.

export const rssOf = (pid: number): number => 1024 * field(pid, 'status', 'VmRSS');
export const peakRssOf = (pid: number): number => 1024 * field(pid, 'status', 'VmHWM');
export const writtenToDiskBy = (pid: number): number => field(pid, 'io', 'write_bytes');

function field(pid: number, file: string, name: string): number {
  try {
    const text = readFileSync(`/proc/${pid}/${file}`, 'utf8');
    return Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(text)?.[1]);
  } catch {
    return NaN;
  }
}
