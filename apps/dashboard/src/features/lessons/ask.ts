import { noAddress, problemOf } from '../../api/failure.js';
import { request } from '../../api/request.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import type { Ask } from './acts.js';

/** Sends the requests of a lesson from this page. A request that fails rejects. */
export function askFrom(cluster: Cluster): Ask {
  return async (node, method, path, body) => {
    const address = node === null ? null : cluster.addressOf(node);
    if (node !== null && address === null) throw noAddress(node);
    const url = address === null ? path.slice(1) : `${address.url}${path}`;
    const json = method === 'POST' && body !== undefined ? { type: 'application/json' } : {};
    const whom = node ?? 'The supervisor';
    await request({ whom, method, url, body: body ?? null, ...json }).catch((error: unknown) => {
      // Lessons write to a leader that they have cut off, which cannot commit the entry.
      const isIntended = method === 'PUT' && problemOf(error, 'change').outcome === 'unknown';
      if (!isIntended) throw error;
    });
  };
}
