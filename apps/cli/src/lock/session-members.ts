import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { hasCode } from '../errors.js';

interface Member {
  readonly pid: number;
  readonly group: number;
}

/**
 * Finds the processes of a session. Linux lists them all, also those in a group of their own, as under `timeout`.
 * Other systems only reach the group of the first process, and Windows only that process.
 */
export class SessionMembers {
  readonly #isListed = process.platform === 'linux' && existsSync(`/proc/${process.pid}/stat`);
  /** The first group, as an argument of `kill`. */
  readonly #target: number;
  /** While this one runs, no other needs to be looked for. */
  #lastSeen: Member | undefined;

  /** @param id of the process that has started the session */
  constructor(private readonly id: number) {
    this.#target = process.platform === 'win32' ? id : -id;
  }

  isAnyRunning(): boolean {
    // `kill` also finds zombies, which stay for ever in a container without an init process.
    if (!this.#isListed) return send(this.#target, 0);
    if (this.#lastSeen && this.#read(this.#lastSeen.pid)) return true;
    // One pass misses a process that starts another one and ends meanwhile.
    this.#lastSeen = this.#list()[0] ?? this.#list()[0];
    return this.#lastSeen !== undefined;
  }

  signal(signal: NodeJS.Signals): void {
    const groups = this.#isListed ? this.#list().map(({ group }) => -group) : [];
    for (const target of new Set([this.#target, ...groups])) send(target, signal);
  }

  #list(): Member[] {
    const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
    return pids.flatMap((pid) => this.#read(pid) ?? []);
  }

  /** null unless the process runs in this session. proc_pid_stat(5) describes the fields. */
  #read(pid: number): Member | null {
    let stat: string;
    try {
      stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    } catch {
      return null;
    }
    // The name before them may have spaces and brackets.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const [state, , group, session] = fields;
    // A process whose first thread has ended looks like a zombie, too.
    const hasEnded = state === 'Z' && fields[17] === '1';
    return Number(session) === this.id && !hasEnded ? { pid, group: Number(group) } : null;
  }
}

/** Returns whether there is such a process. The signal 0 only checks that. */
function send(target: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(target, signal);
  } catch (error) {
    return hasCode(error, 'EPERM');
  }
}
