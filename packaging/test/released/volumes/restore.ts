import { execFileSync } from 'node:child_process';
import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import { fileLog, fileSnapshots, RaftNode } from '@quorate/raft';
import { root } from '@quorate/test-kit';
import { recorded } from './archives.mjs';

export const storesIn = (dir: string) => ({
  log: fileLog({ dir }),
  snapshots: fileSnapshots({ dir: join(dir, 'snapshots') }),
});

/** Checks a recorded backup with `quorate verify`, and restores it on the empty volume of n1. */
export async function restore(name: string, volumeDir: string, address?: string): Promise<void> {
  const file = recorded(`${name}.snapshot`);
  execFileSync(process.execPath, [join(root, 'apps/cli/bin/quorate.js'), 'verify', file]);
  const source = createReadStream(file);
  await RaftNode.restore({ id: 'n1', ...storesIn(volumeDir), source, ...(address && { address }) });
}
