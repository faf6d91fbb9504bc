import type { CallOptions, Client, QuorateError } from '@quorate/client';
import { hasCode, isObject } from '@quorate/client/internals';
import { root } from './layout.js';

const batchResponse = {
  safeParse: (data: unknown) => ({ success: isObject(data) && 'results' in data, data }),
};

/** Whether a proxy, not a node, has responded with this status. The client treats that as an outage. */
export function isFromProxy(error: unknown, status: number): error is QuorateError {
  return hasCode(error, 'not-a-node') && (error as QuorateError).status === status;
}

/**
 * Tells a proxy that rejects one request from a proxy that rejects all, by removing a key that never exists. It uses HTTP, because
 * the client's open WebSocket would bypass the proxy's rules. Never rejects.
 */
export function proxyPassesWrites(db: Client, options: CallOptions): Promise<boolean> {
  const json = { operations: [{ type: 'remove', key: `${db.prefix}${root}probe` }] };
  return db.request({ method: 'POST', path: '/batch', json }, batchResponse, options).then(
    () => true,
    () => false,
  );
}
