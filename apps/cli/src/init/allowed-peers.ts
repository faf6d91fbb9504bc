import { isAllowed, parseAllowedPeers } from '@quorate/raft/internals';
import type { Draft } from './draft.js';
import type { Plan } from './plan.js';
import { variableIn } from './settings.js';

export const allowedPeers = 'RAFT_TLS_ALLOWED_PEERS';

/** The list in a node's `node.env`, extended to all nodes of the plan. Null if the node has no list. */
export function extendedPeers(draft: Draft, id: string, { nodes }: Plan) {
  const text = variableIn(draft.find(`${id}/node.env`) ?? '', allowedPeers);
  if (text === undefined) return null;
  const patterns = parseAllowedPeers(text);
  const missing = nodes.filter((node) => !isAllowed(node.id, patterns));
  const list = [...patterns, ...missing.map((node) => node.id)].join(',');
  return { line: `${allowedPeers}=${list}`, isExtended: missing.length > 0 };
}
