import type { Client } from '@quorate/client';
import { embed } from '@quorate/embed';
import { onTestFinished } from 'vitest';

export const quotaBytes = 1024 * 1024;

export async function smallStore(): Promise<Client> {
  const node = await embed({ inMemory: true, variables: { QUORATE_QUOTA: '1MiB' } });
  onTestFinished(() => node.close());
  return node.db;
}

let fillers = 0;

/** Takes all the room that is left under a prefix, as logins would. */
export async function fill(db: Client, largest = 256 * 1024, prefix = ''): Promise<void> {
  for (let bytes = largest; bytes >= 1; bytes /= 4) {
    while (await db.set(`${prefix}filler/${fillers++}`, ' '.repeat(bytes)).catch(() => null));
  }
}
