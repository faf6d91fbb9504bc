import { isIP } from 'node:net';
import { resolve } from 'node:path';
import { addressOf, type Plan, type PlannedNode } from './plan.js';

/** The file for `quorate node --config`. */
export function nodeSettings(node: PlannedNode, { nodes, names }: Plan): string {
  const { id, host } = node;
  const members = nodes
    .filter(({ initial }) => initial)
    .map((each) => `${each.id}=${addressOf(each.host, each.raftPort)}`);
  const isFirstOnHost = nodes.find((each) => each.host === host) === node;
  // A listed node takes its host from the list, so that a move changes one line.
  const advertised = node.initial
    ? ''
    : `RAFT_ADVERTISE_HOST=${host}\nHTTP_ADVERTISE_HOST=${host}\n`;
  return `# quorate node --help explains these settings. Paths are relative to this file.
RAFT_NODE_ID=${id}
RAFT_INITIAL_MEMBERS=${members.join(',')}
RAFT_VOLUME_DIR=/var/lib/quorate${isFirstOnHost ? '' : `-${id}`}
${advertised}
RAFT_HOST=${listenHost(host)}
RAFT_SERVER_PORT=${node.raftPort}
RAFT_TLS_CA_FILE=ca.pem
RAFT_TLS_CERT_FILE=${id}.pem
RAFT_TLS_KEY_FILE=${id}.key

HTTP_HOST=${listenHost(host)}
HTTP_SERVER_PORT=${node.httpPort}
QUORATE_ALLOWED_HOSTS=${names.join(',')}
QUORATE_TLS_CERT_FILE=${id}.pem
QUORATE_TLS_KEY_FILE=${id}.key
QUORATE_TOKENS_FILE=tokens
`;
}

/** A script that lets `quorate` commands in a shell use the cluster as its operator. */
export function clientSettings(dir: string, { nodes }: Plan): string {
  const urls = nodes.map(({ host, httpPort }) => `https://${addressOf(host, httpPort)}`);
  return `export QUORATE_URL=${shellWord(urls.join(','))}
export QUORATE_TOKEN="$(cat ${shellWord(resolve(dir, 'operator.token'))})"
export NODE_EXTRA_CA_CERTS=${shellWord(resolve(dir, 'ca.pem'))}
`;
}

export function shellWord(text: string): string {
  return /^[\w./:,-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

function listenHost(host: string): string {
  if (/^(localhost|::1|127\.[\d.]+)$/.test(host)) return host;
  return isIP(host) === 6 ? '::' : '0.0.0.0';
}
