import { type Member, NodeStatus } from '@quorate/contract';
import { needsServer, QuorateError } from './error.js';
import type { CallTerms } from './routing/call.js';
import type { KnownNode } from './routing/known-node.js';
import { nodeRouter } from './routing/node-router.js';
import type { Nodes } from './routing/nodes.js';
import { callAlone, type Router } from './routing/router.js';

/** A silent member must not delay the report on the others for long. */
const maxTimeoutMs = 3000;

/** A member with the status that it reports itself, or with the reason why there is none. */
export type MemberStatus = { readonly member: Member } & (
  | { readonly status: NodeStatus }
  | { readonly error: QuorateError }
);

export function statusOf(
  router: Router,
  target: 'freshest' | 'first',
  terms: CallTerms,
): Promise<NodeStatus> {
  return callAlone(router, { target, effect: 'read' }, terms, (node, signal) =>
    node.json({ path: '/status' }, NodeStatus, signal),
  );
}

/** Asks each member at a given URL that leads to it, or else at the one that it publishes. */
export async function memberStatuses(
  nodes: Nodes,
  router: Router,
  terms: CallTerms,
): Promise<MemberStatus[]> {
  const { members, clusterId } = await statusOf(router, 'freshest', terms);
  const shortTerms = { ...terms, timeoutMs: Math.min(terms.timeoutMs, maxTimeoutMs) };
  const ask = (node: KnownNode) =>
    statusOf(nodeRouter(node), 'first', shortTerms).catch(
      (error: unknown) => error as QuorateError,
    );
  const answers = await Promise.all(nodes.given.map(ask));

  return Promise.all(
    members.map(async (member) => {
      // A member with an emptied volume has no cluster yet.
      const isOwn = (answer: NodeStatus | QuorateError | null): answer is NodeStatus =>
        answer !== null &&
        'id' in answer &&
        answer.id === member.id &&
        (answer.clusterId ?? clusterId) === clusterId;
      const published = nodes.publishedAt(member.url);
      const answer =
        answers.find(isOwn) ??
        (published && (answers[nodes.given.indexOf(published)] ?? (await ask(published))));
      if (isOwn(answer)) return { member, status: answer };
      if (answer instanceof QuorateError) return { member, error: answer };
      return { member, error: noWayTo(member, nodes) };
    }),
  );
}

function noWayTo({ id }: Member, nodes: Nodes): QuorateError {
  if (!nodes.isRemote) return needsServer(`The status of ${id}`);
  const message = `No URL that the client may use leads to ${id}. Add its URL to the given ones.`;
  return new QuorateError('unreachable', message);
}
