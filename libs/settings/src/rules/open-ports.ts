import { isLoopback } from '@quorate/contract';
import type { NodeConfig } from './node-config.js';
import { rejectFaults, type Variables } from '../parse/read-variables.js';
import type { ServerConfig } from './server-config.js';

type Unknown = Variables['unknown'];

/** A port that anyone on the network could use. */
interface OpenPort {
  readonly setting: string;
  readonly needs: string;
  readonly risk: string;
  readonly remedy: string;
  /** When the operator may accept the risk. */
  readonly excuse: string;
}

/**
 * Not a part of `readConfig`, because `restore` and `recover` read the same variables, and open no
 * port. Failing the start, unlike rejecting requests, stops a rolling upgrade at its first node,
 * while the others keep the quorum.
 * @returns a warning for each port that only `QUORATE_INSECURE=on` allows
 * @throws ConfigError for each such port without that setting
 */
export function checkPorts(config: NodeConfig & ServerConfig): string[] {
  return check([...openHttpPort(config), ...openPeerPort(config)], config.isInsecure, new Map());
}

/** Like `checkPorts`, for a server whose node the application configures. */
export function checkHttpPort(config: ServerConfig, unknown: Unknown): string[] {
  return check(openHttpPort(config), config.isInsecure, unknown);
}

/** Like `checkPorts`, for a node without a server. */
export function checkPeerPort(config: NodeConfig, unknown: Unknown): string[] {
  return check(openPeerPort(config), config.isInsecure, unknown);
}

/** An operator who needs the setting for one port may not know that it opens the other too. */
function check(ports: readonly OpenPort[], isInsecure: boolean, unknown: Unknown): string[] {
  const texts = ports.map(({ setting, needs, risk, remedy, excuse }) =>
    isInsecure
      ? `QUORATE_INSECURE=on allows ${setting} without ${needs}: ${risk}. ${remedy}.`
      : `${setting} needs ${needs}: ${risk}. ${remedy}. If ${excuse}, set QUORATE_INSECURE=on.`,
  );
  if (!isInsecure) rejectFaults(texts, unknown);
  return texts;
}

/** An embedded node without a server does not read `HTTP_HOST`. */
function openHttpPort({ http: { host, port }, tokensFile }: ServerConfig): OpenPort[] {
  if (tokensFile !== null || isLoopback(host)) return [];
  return [
    {
      setting: `HTTP_HOST=${host}`,
      needs: 'access tokens',
      risk: `anyone who can reach port ${port} could read all data, change it, and remove members`,
      remedy: "Set QUORATE_TOKENS_FILE; 'quorate init' creates that file",
      excuse: 'only trusted clients can reach that port, or your clients have no tokens yet',
    },
  ];
}

/** The peer port asks for no access token, so only TLS keeps strangers out. */
function openPeerPort({ placement, raft: { host, port }, tls }: NodeConfig): OpenPort[] {
  if (placement !== 'cluster' || tls !== null || isLoopback(host)) return [];
  return [
    {
      setting: `RAFT_HOST=${host}`,
      needs: 'TLS',
      risk: `anyone who can reach the peer port ${port} could act as a member, and read and change all data`,
      remedy:
        "Set RAFT_TLS_CERT_FILE, RAFT_TLS_KEY_FILE and RAFT_TLS_CA_FILE on all nodes; 'quorate init' creates these files",
      excuse: 'only the nodes can reach that port, or the other members already run without TLS',
    },
  ];
}
