/**
 * A browser opens six connections to the supervisor, and all nodes share them. The requests that
 * hang at a paused node must leave one free: to resume that node, or to find the new leader.
 */
const maxPerNode = { read: 3, batch: 2 };

/** The part of a URL that names a node behind the supervisor, or the supervisor itself. */
const serverPart = /^(nodes\/[^/]+|api)/;

const running = new Map<string, Set<Promise<unknown>>>();

/**
 * Starts a request to the supervisor as soon as its node has a free slot. Each request has a
 * timeout, so the wait is bounded. A single change of the user never waits.
 */
export async function inSlot<T>(url: string, method: string, send: () => Promise<T>): Promise<T> {
  const path = url.slice(new URL('.', location.href).href.length);
  const isBatch = method === 'POST' && /^nodes\/[^/]+\/batch\b/.test(path);
  if (method !== 'GET' && !isBatch) return send();
  const kind = isBatch ? 'batch' : 'read';
  const name = `${kind} ${serverPart.exec(path)?.[0]}`;
  const requests = running.getOrInsertComputed(name, () => new Set());
  while (requests.size >= maxPerNode[kind]) await Promise.race(requests).catch(() => undefined);
  const result: Promise<T> = send().finally(() => requests.delete(result));
  requests.add(result);
  return result;
}
