import type { ProcessList, SupervisorInfo } from '@quorate/contract';
import type { Address } from '../api/node-stream.js';

/** The address of this page. `window.location` has these members. */
export interface PageAddress {
  readonly origin: string;
  readonly hostname: string;
  readonly pathname: string;
}

/** The supervisor lists a member that it can reach within this time, ms. */
const listedWithinMs = 3_000;

/**
 * The addresses at which this page reaches the nodes. Listed nodes are reached through the supervisor, because a page
 * cannot tell whether it is behind a tunnel. There, a node's port is closed, or belongs to another cluster.
 */
export class NodeRoutes {
  /** The page's folder on its server, without a slash at the end. */
  readonly folder: string;
  /** A simulated supervisor has no proxy. */
  #hasProxy = false;
  /** The nodes to which the supervisor passes requests on. */
  #passedOn: ReadonlySet<string> = new Set();
  readonly #firstSeenAt = new Map<string, number>();

  constructor(private readonly page: PageAddress) {
    this.folder = page.origin + page.pathname.replace(/\/[^/]*$/, '');
  }

  supervisorIs({ origins }: Pick<SupervisorInfo, 'origins'>): void {
    this.#hasProxy = origins !== undefined;
  }

  listed({ processes, elsewhere = [], joined = [] }: ProcessList): void {
    this.#passedOn = new Set([...processes, ...elsewhere, ...joined].map(({ id }) => id));
  }

  /** Whether the supervisor may be about to list a new member. Until then, a direct socket could be rejected, with needless advice. */
  awaitsListing(id: string, now: number): boolean {
    const firstSeenAt = this.#firstSeenAt.getOrInsert(id, now);
    return this.#hasProxy && !this.#passedOn.has(id) && now - firstSeenAt < listedWithinMs;
  }

  /** @param url the address that the node reports */
  urlOf({ id, url }: Address): string {
    if (!this.#hasProxy || !this.#passedOn.has(id)) return reachableUrl(url, this.page.hostname);
    return `${this.folder}/nodes/${encodeURIComponent(id)}`;
  }
}

const loopback = /^(localhost|127(\.\d{1,3}){3}|\[::1\])$/;

/**
 * The address of a node for this page. A node that reports `localhost` is on the machine that the
 * page was loaded from, so use that machine's name.
 */
export function reachableUrl(url: string, pageHost: string): string {
  const parsed = new URL(url);
  if (loopback.test(parsed.hostname)) parsed.hostname = pageHost;
  return parsed.origin;
}
