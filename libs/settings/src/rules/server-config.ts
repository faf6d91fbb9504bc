import { withoutFinalDot } from '@quorate/http';
import { formatAddress } from '@quorate/raft/internals';
import { serverContradictions } from './contradictions.js';
import { type Endpoint, httpEndpoint } from './endpoints.js';
import { isHost } from '../parse/member-list.js';
import { rejectFaults, type Variables } from '../parse/read-variables.js';
import type { Values } from '../parse/variables.js';

/** The settings of a node's HTTP server. They are the same with and without the store. */
export interface ServerConfig {
  readonly id: string;
  readonly http: Endpoint;
  /** The PEM files of the certificate for clients. null: clients use HTTP without encryption. */
  readonly https: { readonly cert: string; readonly key: string } | null;
  /** The file with the tokens of all clients. null: clients need no token. */
  readonly tokensFile: string | null;
  /** Whether the node may listen on a network address without tokens or TLS. */
  readonly isInsecure: boolean;
  /** Whether faults may be injected: between this node and its peers, and by a kill or restart. */
  readonly chaos: boolean;
  readonly allowedOrigins: readonly string[];
  readonly allowedHosts: readonly string[];
  /** Warnings to log at the start. */
  readonly warnings: readonly string[];
}

/**
 * @param listedHost the node's host in the list of members
 * @throws ConfigError
 */
export function serverConfigOf(
  id: string,
  { values, unknown }: Variables,
  listedHost: string | undefined,
): ServerConfig {
  rejectFaults(serverContradictions(values, listedHost), unknown);
  const allowed = allowedHostsIn(values.QUORATE_ALLOWED_HOSTS);
  return {
    id,
    http: httpEndpoint(values, listedHost),
    https: httpsOf(values),
    tokensFile: values.QUORATE_TOKENS_FILE ?? null,
    isInsecure: values.QUORATE_INSECURE,
    chaos: values.QUORATE_CHAOS,
    allowedOrigins: values.QUORATE_ALLOWED_ORIGINS,
    allowedHosts: allowed.hosts.concat(listedHost ?? []),
    warnings: allowed.warnings,
  };
}

/** The URL at which clients reach the server. */
export function ownUrl({ http, https }: ServerConfig): string {
  const address = formatAddress({ host: http.advertise, port: http.port });
  return `${https === null ? 'http' : 'https'}://${address}`;
}

/** `serverContradictions` has checked that either both files are set or none. */
function httpsOf({
  QUORATE_TLS_CERT_FILE: cert,
  QUORATE_TLS_KEY_FILE: key,
}: Values): ServerConfig['https'] {
  return cert === undefined || key === undefined ? null : { cert, key };
}

/** Returns the host names in a list, and a warning for each item that is not a host name. */
function allowedHostsIn(items: readonly string[]): {
  readonly hosts: readonly string[];
  readonly warnings: readonly string[];
} {
  const hosts = items.map(hostInItem).filter(isHost);
  const warnings = items
    .filter((item) => !isHost(hostInItem(item)))
    .map(
      (item) =>
        `QUORATE_ALLOWED_HOSTS has '${item}', which is not a host name and has no effect. Write each name in full, for example quorate.example.`,
    );
  return { hosts, warnings };
}

/** Accepts whole addresses: `http://quorate:8000/` and `quorate:8000` mean `quorate`. */
function hostInItem(item: string): string {
  const url = item.includes('://') ? item : `http://${item}`;
  return URL.canParse(url)
    ? withoutFinalDot(new URL(url).hostname).replace(/^\[(.*)\]$/, '$1')
    : item;
}
