import { X509Certificate } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { isUnspecified, parseAddress } from '@quorate/raft/internals';
import { isFor } from './tls-files.js';
import type { Values } from '../parse/variables.js';

/** The address on which a server listens, and the host that others use to reach it. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
  readonly advertise: string;
}

/** The peer endpoint of this node. */
export interface PeerEndpoint extends Endpoint {
  /** `host:port` that peers connect to. Its port differs from `port` where ports are mapped. */
  readonly address: string;
}

/**
 * The HTTP endpoint of this node.
 * @param listedHost the node's host in the list of members, which it may advertise
 */
export function httpEndpoint(values: Values, listedHost: string | undefined): Endpoint {
  const { HTTP_HOST: host, HTTP_SERVER_PORT: port, HTTP_ADVERTISE_HOST: advertised } = values;
  const listed = listedHost ?? host;
  const needsListed =
    isUnspecified(host) || (hasCertificateFor(values, listed) && !hasCertificateFor(values, host));
  return { host, port, advertise: advertised ?? (needsListed ? listed : host) };
}

function hasCertificateFor({ QUORATE_TLS_CERT_FILE: file }: Values, host: string): boolean {
  try {
    // A pipe can be read only once.
    if (file === undefined || !statSync(file).isFile()) return false;
    return isFor(new X509Certificate(readFileSync(file)), host);
  } catch {
    // The start of the node reports what is wrong with the file.
    return false;
  }
}

/** Only a warning, because a port mapping makes different ports legitimate. */
export function portWarnings({ port, address }: PeerEndpoint): string[] {
  const dialed = parseAddress(address)?.port ?? port;
  if (port === dialed) return [];
  return [
    `RAFT_SERVER_PORT is ${port}, but RAFT_INITIAL_MEMBERS has this node at ${address}. Unless that port is mapped to ${port}, the other members cannot reach this node: set RAFT_SERVER_PORT=${dialed} and restart it.`,
  ];
}
