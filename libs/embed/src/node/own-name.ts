import dns from 'node:dns/promises';
import { isIP } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { isUnspecified } from '@quorate/raft/internals';
import type { Endpoint, NodeConfig } from '@quorate/settings';
import type { ServerContext } from '../server/served-node.js';

/** In Kubernetes, a pod's name resolves only some time after its start. */
const retryMs = 10_000;

/** Warns if this node advertises a host with no address that it listens on. Others would only see ECONNREFUSED. */
export function checkOwnName(
  node: NodeConfig | undefined,
  http: Endpoint | undefined,
  { log, ended }: Pick<ServerContext, 'log' | 'ended'>,
): void {
  const check = async (variable: string, endpoint: Endpoint) => {
    while (!ended.aborted) {
      const warning = await listenWarning(variable, endpoint).catch(() => undefined);
      if (warning) log.warn(warning);
      if (warning !== undefined) return;
      await sleep(retryMs, undefined, { ref: false });
    }
  };
  if (node?.placement === 'cluster') void check('RAFT_HOST', node.raft);
  // Behind a reverse proxy, a node listens on one address and advertises the proxy.
  if (http && isUnspecified(http.host)) void check('HTTP_HOST', http);
}

/** Rejects if a name does not resolve. */
async function listenWarning(variable: string, { host, advertise }: Endpoint) {
  if (host === '::' || host === advertise) return null;
  // Two different IP addresses are a deliberate mapping.
  if (isIP(advertise) !== 0 && !isUnspecified(host)) return null;
  const [listened, addresses] = await Promise.all([addressesOf(host), addressesOf(advertise)]);
  const isListened = (one: string) =>
    isUnspecified(host) ? isIP(one) === 4 : listened.includes(one);
  if (addresses.some(isListened)) return null;
  const wildcard = addresses.some((one) => isIP(one) === 4) ? '0.0.0.0' : '::';
  const forIpv6 = ' With quorate init, use --ipv6. Check first that your firewall covers IPv6.';
  return `${variable} is ${host}, but this node advertises ${advertise}, which resolves only to ${addresses.join(', ')}. Unless that address is forwarded to ${host}, others cannot connect: set ${variable}=${wildcard} and restart the node.${wildcard === '::' ? forIpv6 : ''}`;
}

async function addressesOf(host: string): Promise<string[]> {
  return (await dns.lookup(host, { all: true })).map(({ address }) => address);
}
