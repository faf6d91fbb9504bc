import { isIP } from 'node:net';
import type { InitialMember } from '@quorate/raft';
import { formatAddress, idPattern, isUnspecified } from '@quorate/raft/internals';

/**
 * Reads `n1=host1:9000,n2=host2:9000`. Nodes compare their lists, so different spellings of one list have the same
 * result: additional spaces, quotes and commas, `http://`, and capital letters in a host.
 */
export function parseMemberList(text: string): { members: InitialMember[]; faults: string[] } {
  const items = text
    .replaceAll(/["']/g, '')
    .replaceAll(/\s*=\s*/g, '=')
    .split(/[\s,;]+/)
    .filter((item) => item !== '');
  const members: InitialMember[] = [];
  const faults: string[] = [];
  for (const item of items) {
    const member = memberOf(item);
    const fault = typeof member === 'string' ? member : duplicate(members, member);
    if (fault !== null) faults.push(fault);
    else if (typeof member !== 'string') members.push(member);
  }
  return { members, faults };
}

/** Underscores are valid, because Docker creates names with them. */
export function isHost(text: string): boolean {
  return isIP(text) !== 0 || /^\w([\w.-]{0,251}\w)?$/.test(text);
}

/** Returns the member, or a description of what is wrong. */
function memberOf(item: string): InitialMember | string {
  const [, id = '', address = ''] = /^([^=]*)=(.*)$/.exec(item) ?? [];
  if (!idPattern.test(id)) return `'${item}' does not begin with a node id and '='`;
  const [, bracketed, plain = '', port = ''] =
    /^(?:[A-Za-z][A-Za-z0-9+.-]*:\/\/)?(?:\[([^\]]*)\]|([^:/]*)):(\d{1,5})\/?$/.exec(address) ?? [];
  const host = (bracketed ?? plain).toLowerCase().replace(/\.$/, '');
  const isPort = Number(port) >= 1 && Number(port) <= 65_535;
  if (!isHost(host) || !isPort) return `'${item}' has no address as host:port`;
  if (isUnspecified(host)) return `'${item}' has an address that no node can reach`;
  return { id, address: formatAddress({ host, port: Number(port) }) };
}

function duplicate(members: readonly InitialMember[], member: InitialMember): string | null {
  const other = members.find(({ id, address }) => id === member.id || address === member.address);
  if (other === undefined) return null;
  return other.id === member.id
    ? `${member.id} is listed twice`
    : `${other.id} and ${member.id} have the same address`;
}
