import { baseUrl, isEncrypted, isLoopback } from '../http/urls.js';
import type { ConnectOptions } from '../options.js';
import { KnownNode } from './known-node.js';

/** Where a request should go: to the leader or a node that can reach it, or to the first given node that answers. */
export type Target = 'leader' | 'first';

/** Knows the nodes of a cluster from their status, and chooses one for each attempt. */
export class Nodes {
  readonly given: readonly KnownNode[];
  /** The members that no given URL leads to, at the URLs that they publish. */
  #published: readonly KnownNode[] = [];
  #surveyedAt = -Infinity;
  #survey: Promise<void> = Promise.resolve();
  readonly #options: ConnectOptions;

  constructor(urls: readonly string[], options: ConnectOptions) {
    this.given = urls.map((url) => new KnownNode(url, options));
    this.#options = options;
  }

  get all(): readonly KnownNode[] {
    return [...this.given, ...this.#published];
  }

  /** Among equally good nodes, the earlier one is chosen. So given URLs come before published ones. */
  best(target: Target): KnownNode {
    return this.#usable().reduce((best, node) => (isBetter(node, best, target) ? node : best));
  }

  hasBetter(present: KnownNode, target: Target): boolean {
    return isBetter(this.best(target), present, target);
  }

  /**
   * Asks all nodes for their status, unless the last survey is younger than `maxAgeMs`. Resolves when a node reports a
   * leader, or when none does. The first survey knows only the given URLs, so a short-lived client uses no others.
   */
  survey(maxAgeMs: number): Promise<void> {
    if (performance.now() - this.#surveyedAt < maxAgeMs) return this.#survey;
    this.#surveyedAt = performance.now();
    this.#followMembers();
    this.#survey = new Promise((resolve) => {
      const probes = this.all.map(async (node) => {
        await node.probe();
        if (node.failure === null && node.leaderTerm > 0) resolve();
      });
      void Promise.all(probes).then(() => resolve());
    });
    return this.#survey;
  }

  /** The node at a published URL; null if the client may not use it. It never goes from https to http. */
  publishedAt(published: string | null): KnownNode | null {
    const url = baseUrl(published ?? '');
    if (url === null || this.#options.discover === false) return null;
    if (!isEncrypted(url) && this.given.some((node) => isEncrypted(node.url))) return null;
    // That would be a program on the client's machine, which must not get the token.
    if (isLoopback(url) && !this.given.some((node) => isLoopback(node.url))) return null;
    return this.all.find((node) => node.url === url) ?? new KnownNode(url, this.#options);
  }

  /** From here, a published URL such as localhost:8000 may lead to another cluster. Its node has to name this one. */
  #usable(): readonly KnownNode[] {
    const isOwn = ({ clusterId }: KnownNode) =>
      clusterId !== null && this.given.some((node) => node.clusterId === clusterId);
    return [...this.given, ...this.#published.filter(isOwn)];
  }

  #followMembers(): void {
    const members = this.best('leader').report?.members;
    if (members === undefined || members.length === 0) return;
    this.#published = members.flatMap(({ id, url }) => {
      const published = this.publishedAt(url);
      const leadsThere = (node: KnownNode) =>
        node === published || (node.report?.id === id && node.failure === null);
      return published === null || this.given.some(leadsThere) ? [] : published;
    });
  }
}

function isBetter(one: KnownNode, other: KnownNode, target: Target): boolean {
  const lead = (merit: (node: KnownNode) => number | boolean) =>
    Number(merit(one)) - Number(merit(other));
  // A refusal, for example of the token, is more useful than no answer.
  const inReach =
    lead((node) => node.failure === null) || lead((node) => node.failure?.status !== null);
  if (inReach !== 0 || target === 'first') return inReach > 0;
  // A paused or cut-off leader still claims to lead, but the other nodes report a later term.
  const inQuality =
    lead((node) => node.leaderTerm) ||
    lead((node) => node.hasBatch) ||
    lead((node) => node.report?.role === 'leader');
  return inQuality > 0;
}
