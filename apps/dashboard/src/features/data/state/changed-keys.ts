import { connectNode } from '@quorate/client';
import { clientOptions } from '../../../api/request.js';

/** A watch carries whole values, and the whole store after a reset. Beyond this, reading the visible keys costs less. */
const maxBytesPerSecond = 256 * 1024;

/**
 * Watches the keys with a prefix from now on, and yields the changed ones: at first none, to show that the watch is open.
 * Ends as soon as a change may have been missed, or the node sends too much.
 * @throws QuorateError if the watch cannot be opened
 */
export async function* changedKeys(
  url: string,
  prefix: string,
  signal: AbortSignal,
): AsyncGenerator<string[]> {
  const options = clientOptions(url);
  const end = () => void client.close();
  const client = connectNode(url, {
    ...options,
    fetch: async (target, init) => {
      const response = await options.fetch(target, init);
      return new Response(response.body?.pipeThrough(rateLimit(end)), response);
    },
  });
  // Without an index, the watch would begin with every key and value.
  const { appliedIndex: after } = await client.status({ signal });
  for await (const event of client.watch(prefix, {
    after,
    signal,
    progress: true,
    onDisconnect: end,
  })) {
    if (event.type === 'reset') return;
    const changes = event.type === 'change' ? event.changes : [];
    yield changes.flatMap((change) => ('key' in change ? [change.key] : []));
  }
}

function rateLimit(exceeded: () => void): TransformStream<Uint8Array, Uint8Array> {
  let since = 0;
  let bytes = 0;
  return new TransformStream({
    transform(chunk, stream) {
      if (performance.now() - since > 1_000) [since, bytes] = [performance.now(), 0];
      bytes += chunk.length;
      if (bytes > maxBytesPerSecond) exceeded();
      else stream.enqueue(chunk);
    },
  });
}
