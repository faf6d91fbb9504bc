import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

// A running node locks its volume, so the supervisor reads these two files itself. Both are replaced atomically.

const WithClusterId = z.object({ clusterId: z.string().nullable() });

const clusterIdOf = (json: string) => WithClusterId.parse(JSON.parse(json)).clusterId;

/** The cluster whose data a volume holds; null if it holds none, undefined if that cannot be read. */
export function clusterIdIn(volume: string): string | null | undefined {
  try {
    return clusterIdOf(readFileSync(join(volume, 'identity.json'), 'utf8'));
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT' ? null : undefined;
  }
}

/** The clusters that recoveries of this volume have replaced. */
export function predecessorsIn(volume: string): string[] {
  try {
    const records = readFileSync(join(volume, 'recoveries.jsonl'), 'utf8').trim().split('\n');
    // A recovery writes its record first, so an interrupted one names the volume's present cluster.
    const present = clusterIdIn(volume);
    return records.flatMap((record) => clusterIdOf(record) ?? []).filter((id) => id !== present);
  } catch {
    // Most volumes were never recovered.
    return [];
  }
}
