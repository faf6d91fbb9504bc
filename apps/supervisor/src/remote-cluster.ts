import { connectNode, QuorateError } from '@quorate/client';
import { firstContactAdvice, tokenSetting } from '@quorate/client/internals';
import { type Member, type NodeAddress, NodeStatus, type ProcessList } from '@quorate/contract';
import type { ClientToken } from '@quorate/system';
import { SupervisorError } from './errors.js';
import type { FleetListener, Target } from './fleet/fleet.js';

const Status = NodeStatus.pick({ id: true, members: true, clusterId: true, removed: true }).partial(
  {
    clusterId: true,
  },
);

/** Milliseconds between two questions for the members. */
const refreshMs = 2000;
const answerMs = 2000;
const loopback = /^(localhost|127(\.\d{1,3}){3}|\[::1\])$/;

/**
 * The nodes of a cluster that runs elsewhere. Asks the node at one address for the members, and the others if it does
 * not answer, has no cluster, or was removed.
 */
export class RemoteCluster {
  #nodes: readonly NodeAddress[] = [];
  /**
   * The id of the node at the first address, if that node cannot be reached at the address that it publishes. null if it
   * can, or if different nodes have answered at the first address, as behind a load balancer.
   */
  #nodeAtFirstAddress: string | null = null;
  #timer: NodeJS.Timeout | undefined;
  readonly #listeners = new Set<FleetListener>();

  /** @param token for the nodes; null if they need none */
  constructor(
    private readonly first: URL,
    private readonly token: ClientToken,
  ) {}

  /**
   * Starts with the first of these addresses whose node has a cluster, or else with the first that
   * responds.
   * @throws SupervisorError of the first address if none does
   */
  static async atAnyOf(addresses: readonly URL[], token: ClientToken): Promise<RemoteCluster> {
    let failure: unknown;
    let chosen: RemoteCluster | undefined;
    for (const address of addresses) {
      const cluster = new RemoteCluster(address, token);
      try {
        const hasMembers = await cluster.start();
        if (chosen && !hasMembers) cluster.stop();
        else {
          chosen?.stop();
          chosen = cluster;
        }
        if (hasMembers) break;
      } catch (error) {
        failure ??= error;
      }
    }
    if (chosen) return chosen;
    throw failure;
  }

  /**
   * @returns whether the node at the first address knows any members
   * @throws SupervisorError if that node does not answer as a node of Quorate
   */
  async start(): Promise<boolean> {
    const first = baseOf(this.first);
    const { id, clusterId, members } = await statusAt(first, this.token);
    const published = members.find((member) => member.id === id)?.url ?? null;
    const direct = published === null ? first : this.#reachable(published, members);
    const there = direct === first ? null : await statusAt(direct, this.token).catch(() => null);
    this.#nodeAtFirstAddress = there?.id === id && there.clusterId === clusterId ? null : id;
    this.#nodes = this.#addresses(members);
    this.#schedule();
    return members.length > 0;
  }

  /** The ids of the nodes that respond without a token. If this server needs none itself, that also counts for those that are down. */
  async nodesWithoutTokens(): Promise<string[]> {
    const nodes = this.#nodes;
    const answers = await Promise.allSettled(nodes.map(({ url }) => statusAt(url, null)));
    return nodes
      .filter((_, at) => this.token === null || answers[at]?.status === 'fulfilled')
      .map(({ id }) => id);
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  onChange(listener: FleetListener): void {
    this.#listeners.add(listener);
  }

  report(): ProcessList {
    return { processes: [], elsewhere: [...this.#nodes] };
  }

  targetOf(id: string): Target {
    const node = this.#nodes.find((candidate) => candidate.id === id);
    if (node !== undefined) return { url: new URL(node.url), kind: 'elsewhere' };
    throw new SupervisorError('not-found', `The cluster has no node '${id}' with an address.`);
  }

  readonly add = notHere;
  readonly perform = notHere;
  readonly forget = notHere;

  logOf(id: string): never {
    throw new SupervisorError('conflict', `The output of ${id} is on the machine where it runs.`);
  }

  #schedule(): void {
    this.#timer = setTimeout(() => {
      void this.#refresh().finally(() => this.#schedule());
    }, refreshMs);
  }

  async #refresh(): Promise<void> {
    const urls = new Set([baseOf(this.first), ...this.#nodes.map((node) => node.url)]);
    for (const url of urls) {
      const status = await statusAt(url, this.token).catch(() => null);
      if (status === null) continue;
      if (url === baseOf(this.first) && status.id !== this.#nodeAtFirstAddress) {
        this.#nodeAtFirstAddress = null;
      }
      const nodes = this.#addresses(status.members);
      // A removed node learns of no later changes, but its last members do.
      for (const node of nodes) urls.add(node.url);
      // A node without a cluster says nothing about the members.
      if (status.members.length === 0 || nodes.length === 0 || status.removed) continue;
      const hasChanged = JSON.stringify(nodes) !== JSON.stringify(this.#nodes);
      this.#nodes = nodes;
      if (hasChanged) for (const listener of this.#listeners) listener('state');
      return;
    }
  }

  /** In the order of their ids. */
  #addresses(members: readonly Member[]): NodeAddress[] {
    const found = new Map(
      this.#nodeAtFirstAddress === null ? [] : [[this.#nodeAtFirstAddress, baseOf(this.first)]],
    );
    for (const member of members) {
      if (member.url === null || found.has(member.id)) continue;
      found.set(member.id, this.#reachable(member.url, members));
    }
    return [...found]
      .map(([node, address]) => ({ id: node, url: address }))
      .sort((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }));
  }

  /** A node that names `localhost` runs on the machine of the first address. On this machine, distinct addresses are kept. */
  #reachable(reported: string, members: readonly Member[]): string {
    const url = new URL(reported);
    const isExact = loopback.test(this.first.hostname) && loopbackAddressesOf(members).size > 1;
    if (loopback.test(url.hostname) && !isExact) url.hostname = this.first.hostname;
    // The token must not travel without encryption if the user has asked for it.
    if (this.first.protocol === 'https:' && this.token !== null) url.protocol = 'https:';
    return baseOf(url);
  }
}

async function notHere(): Promise<never> {
  await Promise.resolve();
  const message =
    'This dashboard shows a cluster that runs elsewhere. Start and stop its nodes on their own machines.';
  throw new SupervisorError('conflict', message);
}

function loopbackAddressesOf(members: readonly Member[]): Set<string> {
  const hosts = members.flatMap(({ url }) => (url === null ? [] : new URL(url).hostname));
  const local = hosts.filter((host) => loopback.test(host));
  return new Set(local.map((host) => (host === 'localhost' ? '127.0.0.1' : host)));
}

/** Keeps the path, because a reverse proxy may serve another cluster at `/`. */
function baseOf({ origin, pathname }: URL): string {
  return origin + pathname.replace(/\/+$/, '');
}

async function statusAt(url: string, token: ClientToken) {
  const options = { token, timeoutMs: answerMs, [tokenSetting]: '--token-file or QUORATE_TOKEN' };
  try {
    return await connectNode(url, options).request({ path: '/status' }, Status);
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    throw new SupervisorError(
      'not-found',
      `The cluster cannot be shown. ${error.message}${firstContactAdvice(error)}`,
    );
  }
}
