import type { ProcessList } from '@quorate/contract';
import type { Address } from '../api/node-stream.js';

/** The address of this page. `window.location` has these members. */
export interface PageAddress {
  readonly origin: string;
  readonly hostname: string;
  readonly pathname: string;
}

/**
 * The addresses at which this page reaches the nodes. Through an SSH tunnel or a reverse proxy, a browser can reach the
 * supervisor only. The supervisor then passes requests on to its nodes.
 */
export class NodeRoutes {
  /** The page's folder on its server, without a slash at the end. */
  readonly folder: string;
  /** Origins whose pages the nodes accept. null for a supervisor of an older version, which passes nothing on. */
  #accepted: readonly string[] | null = null;
  /** The nodes to which the supervisor passes requests on. */
  #passedOn: ReadonlySet<string> = new Set();

  constructor(private readonly page: PageAddress) {
    this.folder = page.origin + page.pathname.replace(/\/[^/]*$/, '');
  }

  supervisorIs({
    origins = null,
  }: {
    readonly origins?: readonly string[] | null | undefined;
  }): void {
    this.#accepted = origins;
  }

  listed({ processes, elsewhere = [] }: ProcessList): void {
    this.#passedOn = new Set([...processes, ...elsewhere].map(({ id }) => id));
  }

  /** @param url the address that the node reports */
  urlOf({ id, url }: Address): string {
    const { origin, hostname } = this.page;
    const isAccepted = this.#accepted?.includes(origin) ?? true;
    if (isAccepted || !this.#passedOn.has(id)) return reachableUrl(url, hostname);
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
