import { X509Certificate } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { isIP } from 'node:net';
import { isFor } from '../tls/pem-files.js';
import type { Environment } from './environment.js';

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

const defaultHost = '127.0.0.1';
const defaultPort = 9000;

// The defaults of several variables come from this node's entry in the list of initial members.

/** The HTTP endpoint of this node. */
export function httpEndpoint(values: Environment): Endpoint {
  const { HTTP_HOST: host, HTTP_SERVER_PORT: port, HTTP_ADVERTISE_HOST: advertised } = values;
  const listed = listedHost(values) ?? host;
  const needsListed =
    isWildcard(host) || (hasCertificateFor(values, listed) && !hasCertificateFor(values, host));
  return { host, port, advertise: advertised ?? (needsListed ? listed : host) };
}

/** The host of this node in the list of initial members. */
export function listedHost(values: Environment): string | undefined {
  const listed = listedAddress(values);
  return listed === undefined ? undefined : hostOf(listed);
}

function hasCertificateFor({ QUORATE_TLS_CERT_FILE: file }: Environment, host: string): boolean {
  try {
    // A pipe can be read only once.
    if (file === undefined || !statSync(file).isFile()) return false;
    return isFor(new X509Certificate(readFileSync(file)), host);
  } catch {
    // The start of the node reports what is wrong with the file.
    return false;
  }
}

/** The peer endpoint of this node. */
export function peerEndpoint(values: Environment): PeerEndpoint {
  const { RAFT_HOST: host = defaultHost, RAFT_ADVERTISE_HOST: advertised } = values;
  const listed = listedAddress(values);
  const port = values.RAFT_SERVER_PORT ?? (listed === undefined ? defaultPort : portOf(listed));
  const advertise = advertised ?? (listed === undefined ? host : hostOf(listed));
  const isListed = advertised === undefined && listed !== undefined;
  return { host, port, advertise, address: isListed ? listed : addressOf(advertise, port) };
}

/** Only a warning, because a port mapping makes different ports legitimate. */
export function portWarnings({ port, address }: PeerEndpoint): string[] {
  if (port === portOf(address)) return [];
  return [
    `RAFT_SERVER_PORT is ${port}, but RAFT_INITIAL_MEMBERS has this node at ${address}. Unless that port is mapped to ${port}, the other members cannot reach this node: set RAFT_SERVER_PORT=${portOf(address)} and restart it.`,
  ];
}

/** Whether the host means all addresses of a machine. A server can listen on it, but clients cannot connect to it. */
export function isWildcard(host: string): boolean {
  return host === '0.0.0.0' || host === '::';
}

function listedAddress({ RAFT_INITIAL_MEMBERS: members, RAFT_NODE_ID: own }: Environment) {
  return members.find(({ id }) => id === own)?.address;
}

/** `host:port`, with an IPv6 address in brackets. */
export function addressOf(host: string, port: number): string {
  return isIP(host) === 6 ? `[${host}]:${port}` : `${host}:${port}`;
}

/** The host, without the brackets of an IPv6 address. */
export function hostOf(address: string): string {
  return address.slice(0, address.lastIndexOf(':')).replaceAll(/[[\]]/g, '');
}

function portOf(address: string): number {
  return Number(address.slice(address.lastIndexOf(':') + 1));
}
