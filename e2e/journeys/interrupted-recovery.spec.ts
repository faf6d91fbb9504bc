import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from '@playwright/test';
import { Cluster } from '../support/cluster.js';
import { Dashboard } from '../support/dashboard.js';
import { ownPrograms } from '../support/own-programs.js';
import { pageTest as test } from '../support/page-test.js';

/**
 * Holds an offline command or a node at its start, while a file has the name of its step or its id.
 */
const gate = `
import { existsSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
const { argv, env } = process;
const step = argv.includes('--reason') ? 'rebuilding' : 'comparing';
const name = argv.includes('recover') ? step : env.RAFT_NODE_ID;
while (name && existsSync(new URL(name, import.meta.url))) await setTimeout(50);
`;

const { newFolder } = ownPrograms();
let cluster: Cluster;
let gates: string;
const hold = (name: string) => writeFileSync(join(gates, name), '');
const release = (name: string) => rmSync(join(gates, name));

test.beforeEach(async () => {
  gates = newFolder();
  const file = join(gates, 'gate.mjs');
  writeFileSync(file, gate);
  cluster = await Cluster.start({ NODE_OPTIONS: `--import=${pathToFileURL(file).href}` });
});

test.afterEach(() => cluster.stop());

async function expectWhole(): Promise<void> {
  for (const id of ['n1', 'n2', 'n3', 'n4']) {
    const roles = async () =>
      (await cluster.status(id))?.members.map((member) => `${member.id} ${member.role}`).sort();
    await expect.poll(roles).toEqual(['n1 voter', 'n2 voter', 'n3 voter', 'n4 learner']);
    await expect.poll(() => cluster.get(id, 'colour')).toBe('red');
  }
}

test('a recovery that is interrupted at each step ends with all keys and the old roles', async ({
  page,
}) => {
  test.slow();
  const dashboard = new Dashboard(page, cluster.url);
  const banner = page.getByRole('region', { name: 'Recovery' });
  const notices = page.getByRole('log', { name: 'Notices' });
  async function recover(): Promise<void> {
    await page.getByRole('button', { name: 'Recover the cluster' }).click();
    await page.getByLabel('Type recover to confirm').fill('recover');
    await page.getByRole('button', { name: 'Confirm recovery' }).click();
  }

  await cluster.startNode();
  const query = `nodeId=n4&raftPort=${(await cluster.node('n4')).raftPort}&host=127.0.0.1`;
  await expect(() => cluster.request('n1', 'POST', `/join?${query}&learner=true`)).toPass();
  await dashboard.open();
  await dashboard.expectHealthy();
  await dashboard.set('colour', 'red');
  await expectWhole();
  await cluster.untilSeenAsMember('n4');
  for (const id of ['n1', 'n2', 'n3']) await cluster.act(id, 'kill');
  for (const id of ['n1', 'n2', 'n3']) await cluster.act(id, 'wipe');

  hold('comparing');
  await recover();
  await expect(banner).toContainText('their logs are compared');
  await cluster.restart();
  release('comparing');
  await expect(banner).toBeHidden();
  await expect(notices).not.toContainText('cannot be read');
  await expect(page.getByTestId('verdict')).toContainText('have lost their data');
  await cluster.until('n4 to report', () => cluster.status('n4'));

  hold('rebuilding');
  await recover();
  await expect(banner).toContainText('Recovering from n4');
  await cluster.end();
  release('rebuilding');

  hold('n1');
  await cluster.restart();
  await cluster.until('n1 to start', async () => (await cluster.node('n1')).state === 'starting');
  await cluster.act('n1', 'kill');
  release('n1');
  await expect(banner).toContainText('n1 is not running, and rejoins when it runs again');
  // The other joins and the survivor's old role do not wait for n1.
  const voters = async () =>
    (await cluster.status('n4'))?.members
      .filter(({ role }) => role === 'voter')
      .map(({ id }) => id);
  await expect.poll(voters).toEqual(['n2', 'n3']);
  await banner.getByRole('button', { name: 'Start n1' }).click();
  await dashboard.expectHealthy();
  await expect(page.getByText('is not running')).toBeHidden();
  await expect(notices).not.toContainText(/recover/i);
  await expectWhole();

  await cluster.restart();
  await dashboard.expectHealthy();
  await expectWhole();
});
