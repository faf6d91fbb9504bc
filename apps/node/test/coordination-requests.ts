import type { BatchAnswer, LeaseGranted } from '@quorate/contract';
import type { ClusterNode } from '@quorate/test-kit/clusters/cluster-node';
import { success } from '@quorate/test-kit/clusters/http-assertions';

/** @param line method and path, for example `PUT /kv/a` */
export function send(
  node: ClusterNode,
  line: string,
  body: string | object | null = null,
  headers = {},
): Promise<Response> {
  const [method, path] = line.split(' ') as [string, string];
  return node.fetch(path, {
    method,
    headers: { 'content-type': 'application/json', ...headers },
    body: body === null || typeof body === 'string' ? body : JSON.stringify(body),
  });
}

export async function newLease(node: ClusterNode, ttlMs = 600_000): Promise<number> {
  return (await success<LeaseGranted>(send(node, `POST /leases?ttlMs=${ttlMs}`))).id;
}

export async function batch(node: ClusterNode, operations: readonly object[]) {
  return (await success<BatchAnswer>(send(node, 'POST /batch', { operations }))).results;
}
