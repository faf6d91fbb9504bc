import type { NodeId } from '../../core/entry.js';

/** Reads `n1,n2,n3`. As in a member list, quotes and additional separators do not matter. */
export function parseAllowedPeers(text: string): string[] {
  return text.match(/[^\s,;"']+/g) ?? [];
}

/** The rule that the node `id` breaks with this list, as the end of "It must be …"; null if the list is valid or absent. */
export function allowedPeersFault(list: unknown, id: NodeId, hasTls: boolean): string | null {
  if (list === undefined) return null;
  const rule = 'a list of one or more node ids without addresses, such as n1 or *.db.example';
  if (!Array.isArray(list) || list.length === 0) return rule;
  const wrong = list.findIndex((item) => !isPattern(item));
  if (wrong !== -1) return `${rule}, not '${String(list[wrong])}'`;
  if (!hasTls) return "used with TLS between nodes, because only a certificate proves a node's id";
  return isAllowed(id, list as string[]) ? null : `a list that matches this node's own id, ${id}`;
}

const isPattern = (item: unknown): item is string =>
  typeof item === 'string' && /^[\w.*-]+$/.test(item);

/** `*` matches only characters of a node id, so a wildcard certificate's name matches no pattern. */
export function isAllowed(id: NodeId, list: readonly string[]): boolean {
  return list.filter(isPattern).some((pattern) => {
    const expression = pattern.replaceAll('.', '\\.').replaceAll(/\*+/g, '[\\w-]*');
    return new RegExp(`^${expression}$`).test(id);
  });
}
