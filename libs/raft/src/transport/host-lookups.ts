import { ADDRCONFIG, type LookupAddress, promises as dns } from 'node:dns';
import { isIP, type LookupFunction } from 'node:net';
import type { HostAndPort } from './address.js';

/** How long a connection waits for a lookup if an earlier one has a result. */
const FRESH_RESULT_MS = 200;
/** A lookup that takes longer is reported. */
const SLOW_MS = 1000;
/** Far more than a cluster has members. Callers can probe any name, so there has to be a limit. */
const MAX_NAMES = 256;

/** Options with which `connect` needs no name server. */
export interface ResolvedTarget extends HostAndPort {
  readonly lookup?: LookupFunction;
}

type Result = LookupAddress[] | NodeJS.ErrnoException;

/**
 * Looks up the names of peers, so that a slow name server does not use up the time for a handshake.
 *
 * A lookup cannot be cancelled, and occupies a thread of the pool that the disk also uses. libuv gives lookups at most
 * half of that pool, and queues the others. So each name has at most one lookup in flight: otherwise the attempts to reach
 * one dead member would fill the queue.
 */
export class HostLookups {
  /** The last result of each name, oldest first. */
  private readonly results = new Map<string, Result>();
  private readonly inFlight = new Map<string, Promise<Result>>();

  constructor(private readonly reportSlow: (host: string) => void) {}

  /** Never rejects: the error of a lookup becomes the error of the connection. */
  async resolve(target: HostAndPort): Promise<ResolvedTarget> {
    if (isIP(target.host) !== 0) return target;
    return { ...target, lookup: answerWith(await this.resultOf(target.host)) };
  }

  private resultOf(host: string): Promise<Result> | Result {
    const pending = this.inFlight.get(host);
    if (pending !== undefined) return pending;
    const last = this.results.get(host);
    if (this.inFlight.size >= MAX_NAMES) {
      return last ?? new Error(`${MAX_NAMES} other DNS lookups are still in progress`);
    }
    const fresh = this.lookUp(host, last);
    const result = last === undefined ? fresh : Promise.race([fresh, delayed(last)]);
    this.inFlight.set(host, result);
    return result;
  }

  private async lookUp(host: string, last: Result | undefined): Promise<Result> {
    const timer = setTimeout(() => this.reportSlow(host), SLOW_MS).unref();
    const fresh = await addressesOf(host);
    clearTimeout(timer);
    // Only ENOTFOUND says that the name is gone. After other errors its addresses are probably still right.
    const isAnswer = Array.isArray(fresh) || fresh.code === 'ENOTFOUND';
    const result = !isAnswer && Array.isArray(last) ? last : fresh;
    this.inFlight.delete(host);
    this.remember(host, result);
    return result;
  }

  private remember(host: string, result: Result): void {
    this.results.delete(host);
    this.results.set(host, result);
    const [oldest = host] = this.results.keys();
    if (this.results.size > MAX_NAMES) this.results.delete(oldest);
  }
}

async function addressesOf(host: string): Promise<Result> {
  try {
    return await dns.lookup(host, { all: true, hints: ADDRCONFIG });
  } catch (error) {
    return error as NodeJS.ErrnoException;
  }
}

function delayed(last: Result): Promise<Result> {
  return new Promise((resolve) => setTimeout(resolve, FRESH_RESULT_MS, last).unref());
}

/** Answers later, like a real lookup, so that the socket has its listeners by then. */
function answerWith(result: Result): LookupFunction {
  return (_host, { all }, done) =>
    process.nextTick(() => {
      if (!Array.isArray(result)) done(result, []);
      else if (all === true) done(null, result);
      else done(null, result[0]?.address ?? '', result[0]?.family);
    });
}
