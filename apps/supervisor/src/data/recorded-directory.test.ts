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

it('loads the plan from a recovery.json of 0.17', () => {
  const data = new DataDirectory(temporaryFolder(onTestFinished));
  copyFileSync(new URL('../../test/recovery-0.17.json', import.meta.url), data.planFile);
  const plan = data.loadPlan()!;
  expect(plan).toMatchObject({ survivor: 'n3', rejoin: ['n1', 'n2'] });
  expect(data.oldVolumesOf(plan)).toMatch(/old-volumes.\d{4}-.*Z$/);
});

it('loads the learners from a cluster.json and a recovery.json of 0.18', () => {
  const data = new DataDirectory(temporaryFolder(onTestFinished));
  const recorded = (name: string) => new URL(`../../test/${name}-0.18.json`, import.meta.url);
  copyFileSync(recorded('cluster'), join(data.path, 'cluster.json'));
  copyFileSync(recorded('recovery'), data.planFile);
  expect(data.load().map(({ toBeLearner }) => toBeLearner)).toEqual([undefined, undefined, true]);
  expect(data.loadPlan()?.learners).toEqual(['n3']);
});
