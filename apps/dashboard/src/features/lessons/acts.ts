import type { ClusterView } from '../../history/cluster/cluster-view.js';
import type { Act, Part } from './lesson.js';
import { type Cast, learnersOf } from './scene.js';

/**
 * Sends a request to a node, or to the supervisor if `node` is null.
 *
 * @param body for a POST, JSON
 */
export type Ask = (
  node: string | null,
  method: 'PUT' | 'POST' | 'DELETE',
  path: string,
  body?: string | null,
) => Promise<unknown>;

/** Longer than a lesson takes. */
const faultMs = 600_000;

/** Does what the task of a step says: each act as soon as the one before it is done. Stops at the first that fails. */
export async function perform(
  acts: readonly Act[],
  cast: Cast,
  view: ClusterView,
  ask: Ask,
): Promise<void> {
  for (const act of acts) await performOne(act, cast, view, ask);
}

async function performOne(act: Act, cast: Cast, view: ClusterView, ask: Ask): Promise<void> {
  const name = (part: Part) => cast[part] ?? part;
  const ids = view.nodes.map(({ id }) => id);
  const cut = (node: string, peer: string, direction: 'out' | 'both') => {
    const fault = { peer, direction, effect: { type: 'cut' }, ttlMs: faultMs, owner: 'a lesson' };
    return ask(node, 'POST', '/faults', JSON.stringify(fault));
  };
  switch (act.do) {
    case 'write':
      await ask(name(act.at), 'PUT', '/kv/lessons%2Fcolour', act.value);
      return;
    case 'heal':
      await Promise.all(ids.map((id) => ask(id, 'DELETE', '/faults')));
      return;
    case 'silence':
      await cut(name(act.from), name(act.to), 'out');
      return;
    case 'separate': {
      const nodes = act.nodes.map(name);
      const others = ids.filter((id) => !nodes.includes(id));
      await Promise.all(nodes.flatMap((node) => others.map((peer) => cut(node, peer, 'both'))));
      return;
    }
    case 'replace': {
      const changes = [
        ...learnersOf(view).map((id) => ({ type: 'promote', id })),
        ...act.nodes.map((part) => ({ type: 'remove', id: name(part) })),
      ];
      const { leader } = view.leadership;
      await ask(leader, 'POST', '/members/changes', JSON.stringify({ changes }));
      return;
    }
    default:
      await ask(null, 'POST', `/api/nodes/${name(act.node)}/${act.do}`);
  }
}
