import { Cluster } from './cluster.js';
import { Dashboard } from './dashboard.js';
import { pageTest } from './page-test.js';
import { ClusterPage } from './pages/cluster.js';
import { restore } from './restore.js';

interface Fixtures {
  /** A cluster of three node processes, healthy and without keys when the test starts. */
  cluster: Cluster;
  /** The open dashboard, to which all nodes report. It would not list an earlier write. */
  dashboard: Dashboard;
}

interface WorkerFixtures {
  /** The cluster that all tests of a worker share. */
  shared: Cluster;
}

async function withCluster(use: (cluster: Cluster) => Promise<void>): Promise<void> {
  const cluster = await Cluster.start();
  try {
    await use(cluster);
  } finally {
    await cluster.stop();
  }
}

export const test = pageTest.extend<Fixtures, WorkerFixtures>({
  // Playwright finds the dependencies of a fixture by this pattern, which must be present even if it is empty.
  // eslint-disable-next-line no-empty-pattern
  shared: [({}, use) => withCluster(use), { scope: 'worker', timeout: 180_000 }],
  cluster: async ({ shared }, use) => {
    await restore(shared);
    await use(shared);
  },
  dashboard: async ({ page, cluster }, use) => {
    const dashboard = new Dashboard(page, cluster.url);
    await dashboard.open();
    await new ClusterPage(page).expectReports('n1', 'n2', 'n3');
    await use(dashboard);
  },
});

/** For a test that stops its whole cluster, or needs a cluster without earlier events. */
export const ownClusterTest = test.extend({
  // eslint-disable-next-line no-empty-pattern
  cluster: ({}, use) => withCluster(use),
});

export { expect } from '@playwright/test';
