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
  #unlistedSince: ReadonlyMap<string, number> = new Map();

  constructor(private readonly page: PageAddress) {
    this.folder = page.origin + page.pathname.replace(/\/[^/]*$/, '');
  }

  supervisorIs({ origins }: Pick<SupervisorInfo, 'origins'>): void {
    this.#hasProxy = origins !== undefined;
  }

  listed({ processes, elsewhere = [], joined = [] }: ProcessList): void {
    this.#passedOn = new Set([...processes, ...elsewhere, ...joined].map(({ id }) => id));
  }

  /** Call this with all nodes of the page, so that a member that joins again counts as new. */
  shown(nodes: readonly Address[], now: number): void {
    const unlisted = nodes.filter(({ id }) => !this.#passedOn.has(id));
    const known = this.#unlistedSince;
    this.#unlistedSince = new Map(unlisted.map(({ id }) => [id, known.get(id) ?? now]));
  }

  /**
   * null while the supervisor may be about to list a new member. That member would reject a direct
   * socket or request, and the page would report a fault that does not exist.
   * @param url the address that the node reports
   */
  addressOf({ id, url }: Address, now: number): Address | null {
    if (this.#hasProxy) {
      if (this.#passedOn.has(id)) {
        return { id, url: `${this.folder}/nodes/${encodeURIComponent(id)}` };
      }
      if (now - (this.#unlistedSince.get(id) ?? now) < listedWithinMs) return null;
    }
    return { id, url: reachableUrl(url, this.page.hostname) };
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
