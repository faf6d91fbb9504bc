import { temporaryFolder } from '@quorate/test-kit';
import { describe, onTestFinished, test } from 'vitest';
import { type BlankSnapshots, snapshotStoreSuite } from '../../testing/snapshot-store-suite.js';
import { FaultyFiles } from '../files/faulty-files.js';
import { fileSnapshots } from '../disk-stores.js';
import { FileSnapshots } from './file-snapshots.js';
import { memorySnapshots } from './memory-snapshots.js';

const kinds: Record<string, BlankSnapshots> = {
  'in memory': () => {
    const store = memorySnapshots();
    return Promise.resolve(() => store);
  },
  'on disk': () => {
    const dir = temporaryFolder(onTestFinished);
    return Promise.resolve(() => fileSnapshots({ dir }));
  },
  'on a disk in memory': () => {
    const files = new FaultyFiles({ random: () => 0.5 });
    return Promise.resolve(() => new FileSnapshots({ dir: '/s', files, retain: 2 }));
  },
};

describe.each(Object.entries(kinds))('a snapshot store %s', (_, blank) => {
  for (const promise of snapshotStoreSuite) test(promise.name, () => promise.run(blank));
});
