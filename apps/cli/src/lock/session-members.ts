import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { hasCode } from '../errors.js';

interface Member {
  readonly pid: number;
  readonly group: number;
}

/** `ended`: it may have been a member. `other`: it belongs to another session. */
type Found = Member | 'ended' | 'other';

/** Keeps the event loop free for the renewals of the lease. The next check continues. */
const maxPasses = 10;

/**
 * Finds the processes of a session. Linux lists them all, also those in a group of their own, as under `timeout`.
 * Other systems only reach the group of the first process, and Windows only that process.
 */
export class SessionMembers {
  readonly #isListed = process.platform === 'linux' && existsSync(`/proc/${process.pid}/stat`);
  /** The first group, as an argument of `kill`. */
  readonly #target: number;
  /** While this one runs, no other needs to be looked for. */
  #lastSeen: number | undefined;

  /** @param id of the process that has started the session */
  constructor(private readonly id: number) {
    this.#target = process.platform === 'win32' ? id : -id;
  }

  isAnyRunning(): boolean {
    // `kill` also finds zombies, which stay for ever in a container without an init process.
    if (!this.#isListed) return send(this.#target, 0);
    if (this.#lastSeen !== undefined && isMember(this.#read(this.#lastSeen))) return true;
    // A process that has ended since the listing may have started another one. So the new ones are listed until none has.
    const seen = new Set<number>();
    for (let pass = 0; pass < maxPasses; pass++) {
      const found = processIds()
        .filter((pid) => !seen.has(pid) && seen.add(pid))
        .map((pid) => this.#read(pid));
      this.#lastSeen = found.find(isMember)?.pid;
      if (this.#lastSeen !== undefined) return true;
      if (!found.includes('ended')) return false;
    }
    return true;
  }

  signal(signal: NodeJS.Signals): void {
    const groups = this.#isListed ? this.#list().map(({ group }) => -group) : [];
    for (const target of new Set([this.#target, ...groups])) send(target, signal);
  }

  #list(): Member[] {
    return processIds()
      .map((pid) => this.#read(pid))
      .filter(isMember);
  }

  /** proc_pid_stat(5) describes the fields. */
  #read(pid: number): Found {
    let stat: string;
    try {
      stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    } catch {
      return 'ended';
    }
    // The name before them may have spaces and brackets.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const [state, , group, session] = fields;
    // A process whose first thread has ended looks like a zombie, too.
    const hasEnded = state === 'Z' && fields[17] === '1';
    if (Number(session) !== this.id) return 'other';
    return hasEnded ? 'ended' : { pid, group: Number(group) };
  }
}

function processIds(): number[] {
  return readdirSync('/proc').map(Number).filter(Number.isInteger);
}

function isMember(found: Found): found is Member {
  return typeof found === 'object';
}

/** Returns whether there is such a process. The signal 0 only checks that. */
function send(target: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(target, signal);
  } catch (error) {
    return hasCode(error, 'EPERM');
  }
}
