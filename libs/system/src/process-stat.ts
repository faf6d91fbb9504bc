import { readFileSync } from 'node:fs';

/** Some fields of /proc/PID/stat, as proc_pid_stat(5) describes them. null if the process or /proc does not exist. */
export function processStat(pid: number) {
  let text: string;
  try {
    text = readFileSync(`/proc/${pid}/stat`, 'latin1');
  } catch {
    return null;
  }
  // The name of the command comes before these fields, and may contain spaces and parentheses.
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  return {
    state: fields[0],
    group: Number(fields[2]),
    session: Number(fields[3]),
    threads: Number(fields[17]),
    startTime: fields[19] ?? null,
  };
}
