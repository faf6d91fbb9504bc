import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { DataDirectory } from './data-directory.js';

it('loads the nodes from a cluster.json of 0.1a', () => {
  const data = new DataDirectory(temporaryFolder(onTestFinished));
  const recorded = new URL('../../test/cluster-0.1a.json', import.meta.url);
  copyFileSync(recorded, join(data.path, 'cluster.json'));
  expect(data.load()).toEqual([
    { id: 'n1', httpPort: 8000, raftPort: 9000, toJoin: false },
    { id: 'n2', httpPort: 8001, raftPort: 9001, toJoin: true },
  ]);
});
