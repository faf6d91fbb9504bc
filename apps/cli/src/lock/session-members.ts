import { existsSync, readdirSync } from 'node:fs';
import { processStat } from '@quorate/http';
import { hasCode } from '../errors.js';

interface Member {
  readonly pid: number;
  readonly group: number;
}

/** `ended`: the process may have been a member. `other`: the process belongs to another session. */
type Found = Member | 'ended' | 'other';

/** Keeps the event loop free for the renewals of the lease. The next check continues. */
const maxPasses = 10;

/**
 * Finds the processes of a session. Linux lists all of them, also processes in a group of their own, as under `timeout`.
 * Other systems only reach the group of the first process, and Windows only that process.
 */
export class SessionMembers {
  readonly #isListed = process.platform === 'linux' && existsSync(`/proc/${process.pid}/stat`);
  /** The first group, as an argument of `kill`. */
  readonly #target: number;
  /** While this member runs, there is no need to look for other members. */
  #lastSeen: number | undefined;

  /** @param id of the process that has started the session */
  constructor(private readonly id: number) {
    this.#target = process.platform === 'win32' ? id : -id;
  }

  isAnyRunning(): boolean {
    // `kill` also finds zombies, which stay for ever in a container without an init process.
    if (!this.#isListed) return send(this.#target, 0);
    if (this.#lastSeen !== undefined && isMember(this.#read(this.#lastSeen))) return true;
    // A process that has ended since the listing may have started another process. So list again, until no new process has ended.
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

  #read(pid: number): Found {
    const stat = processStat(pid);
    if (stat === null) return 'ended';
    if (stat.session !== this.id) return 'other';
    // A process whose first thread has ended looks like a zombie, too.
    return stat.state === 'Z' && stat.threads === 1 ? 'ended' : { pid, group: stat.group };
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
