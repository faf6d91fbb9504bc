import { curlProgram, isWindows } from '@quorate/contract';
import type { Status } from '../fleet/node-client.js';
import type { NodeProcess } from '../fleet/node-process.js';

interface ReadyCluster {
  nodes: readonly NodeProcess[];
  /** Of the leader, or of one of its followers. */
  status: Status;
  dashboardUrl: string;
  /** What users open in place of `dashboardUrl`. */
  loginUrl?: string;
  needsToken: boolean;
  /** Whether users reach the nodes only through the dashboard's port. */
  isProxied?: boolean;
}

/** The text that is printed when the cluster has a leader: addresses and first commands. */
export function readyText({
  nodes,
  status,
  dashboardUrl,
  loginUrl = dashboardUrl,
  needsToken,
  isProxied,
}: ReadyCluster): string {
  const problemOf = ({ id, state, removed }: NodeProcess) => {
    if (state !== 'running' && !removed) return ` (${state})`;
    return status.members.some((member) => member.id === id) ? '' : ' (not a member)';
  };
  const urlOf = ({ id, client }: NodeProcess) =>
    isProxied ? `${dashboardUrl}/nodes/${id}` : client.url;
  const urls = nodes.filter((node) => problemOf(node) === '').map(urlOf);
  const at = (n: number) => urls[n % urls.length] ?? '';
  const token = isWindows() ? '$env:QUORATE_TOKEN' : '$QUORATE_TOKEN';
  const curl = curlProgram() + (needsToken ? ` -H "Authorization: Bearer ${token}"` : '');
  const rows = [
    ['Dashboard', loginUrl],
    ['Playground', `${dashboardUrl}/playground/`],
    ['Raft lab', `${dashboardUrl}/playground/?lab`],
    // The dashboard's proxy lets no page of a node run scripts.
    ...(isProxied ? [] : [['REST API', `${at(0)}/docs`]]),
    ...nodes.map((node) => [`Node ${node.id}`, urlOf(node) + problemOf(node)]),
  ];
  return `
The cluster has a leader: ${status.leader?.id ?? status.id}.

${rows.map(([name = '', url = '']) => `  ${name.padEnd(11)} ${url}`).join('\n')}

Set, get and remove a key, at any member${needsToken ? ', with your token in QUORATE_TOKEN' : ''}:

  ${curl} -X PUT ${at(0)}/kv/greeting -d hello
  ${curl} ${at(1)}/kv/greeting
  ${curl} -X DELETE ${at(2)}/kv/greeting

The same in the short form:

  ${curl} '${at(0)}/set?key=greeting&value=hello'
  ${curl} '${at(1)}/get?key=greeting'
  ${curl} '${at(2)}/remove?key=greeting'

Ctrl-C stops everything. The data stays.
`;
}
