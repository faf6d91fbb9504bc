import type { QueueAccess } from '../queue-access.js';

export async function metaOf(access: QueueAccess): Promise<Record<string, string>> {
  return (await access.read<Record<string, string>>(access.keys.meta)) ?? {};
}

/** Returns the running Workers and QueueEvents, in the form of Redis's CLIENT LIST. */
export async function clientListOf(access: QueueAccess): Promise<string> {
  const clients = await access.entries(access.keys.clients);
  return clients.map(({ value }) => value).join('\n');
}
