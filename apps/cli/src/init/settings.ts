import { isIP } from 'node:net';
import { resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { isLoopback, isWindows, posixWord, powerShellString } from '@quorate/contract';
import { addressOf, firstHttpPort, peerAddressOf, type Plan, type PlannedNode } from './plan.js';

/** The file for `quorate node --config`. A node takes its own host from the list. */
export function nodeSettings(node: PlannedNode, plan: Plan): string {
  const { id, host, httpPort } = node;
  return `# quorate node --help explains these settings. Paths are relative to this file.
RAFT_NODE_ID=${id}
RAFT_INITIAL_MEMBERS=${memberList(plan)}
RAFT_VOLUME_DIR=${volumeDirOf(node)}

RAFT_HOST=${listenHost(host, plan)}
RAFT_SERVER_PORT=${node.raftPort}
RAFT_TLS_CA_FILE=ca.pem
RAFT_TLS_CERT_FILE=${id}.pem
RAFT_TLS_KEY_FILE=${id}.key

HTTP_HOST=${listenHost(host, plan)}
HTTP_SERVER_PORT=${httpPort}
QUORATE_ALLOWED_HOSTS=${plan.names.join(',')}
QUORATE_TLS_CERT_FILE=${id}.pem
QUORATE_TLS_KEY_FILE=${id}.key
QUORATE_TOKENS_FILE=tokens
`;
}

/** A node on another host runs on Linux, also if its files are written on Windows. */
function volumeDirOf({ id, host, httpPort }: PlannedNode): string {
  if (isWindows() && isLoopback(host)) return 'volume';
  return `/var/lib/quorate${httpPort === firstHttpPort ? '' : `-${id}`}`;
}

export function memberList({ nodes }: Plan): string {
  return nodes.map((node) => `${node.id}=${peerAddressOf(node)}`).join(',');
}

/** The variables that a change of the plan can affect, apart from the list. Plans of version 1 wrote the first two. */
export function followingVariables({ host, raftPort }: PlannedNode, plan: Plan) {
  return new Map([
    ['RAFT_ADVERTISE_HOST', host],
    ['HTTP_ADVERTISE_HOST', host],
    ['RAFT_HOST', listenHost(host, plan)],
    ['HTTP_HOST', listenHost(host, plan)],
    ['RAFT_SERVER_PORT', String(raftPort)],
    ['QUORATE_ALLOWED_HOSTS', plan.names.join(',')],
  ]);
}

/** The value of a variable in the text of a `node.env`. As for the node, its last line counts. */
export function variableIn(text: string, name: string): string | undefined {
  const line = text.match(linesOf(name))?.at(-1);
  return line === undefined ? undefined : parseEnv(`value=${line.replace(/.*?=\s*/, '')}\n`).value;
}

/** Leaves all other lines as they are. */
export function withVariable(text: string, name: string, value: string): string {
  const present = variableIn(text, name);
  if (present === value) return text;
  const line = `${name}=${value}`;
  return present === undefined ? `${text.trimEnd()}\n${line}\n` : text.replace(linesOf(name), line);
}

function linesOf(name: string): RegExp {
  return new RegExp(`^[ \\t]*(export[ \\t]+)?${name}[ \\t]*=.*`, 'gm');
}

/** A script that lets `quorate` commands in a shell use the cluster as its operator. */
export function clientSettings(dir: string, nodes: readonly PlannedNode[]): string {
  const warning = `quorate: warning: This folder still uses the files of ${dir}. Run quorate init --update for it.`;
  // Only bash and zsh name the script that they load.
  return `case "\${BASH_SOURCE:-$0}" in client.sh | */client.sh)
  [ "\${BASH_SOURCE:-$0}" -ef ${posixWord(resolve(dir, 'client.sh'))} ] || echo ${posixWord(warning)} >&2
esac
export QUORATE_URL=${posixWord(urlsOf(nodes))}
export QUORATE_TOKEN="$(cat ${posixWord(resolve(dir, 'operator.token'))})"
export NODE_EXTRA_CA_CERTS=${posixWord(resolve(dir, 'ca.pem'))}
`;
}

/** The same for PowerShell. It names no folder, because Windows PowerShell does not read a script as UTF-8. */
export function powerShellClientSettings(nodes: readonly PlannedNode[]): string {
  return `$env:QUORATE_URL = ${powerShellString(urlsOf(nodes))}
$env:QUORATE_TOKEN = Get-Content -LiteralPath "$PSScriptRoot/operator.token"
$env:NODE_EXTRA_CA_CERTS = "$PSScriptRoot/ca.pem"
`;
}

function urlsOf(nodes: readonly PlannedNode[]): string {
  return nodes.map(({ host, httpPort }) => `https://${addressOf(host, httpPort)}`).join(',');
}

function listenHost(host: string, { ipv6 = false }: Plan): string {
  if (isLoopback(host)) return host;
  return ipv6 || isIP(host) === 6 ? '::' : '0.0.0.0';
}
