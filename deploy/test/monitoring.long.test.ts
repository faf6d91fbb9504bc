import { eventually } from '@quorate/test-kit';
import { expect, it } from 'vitest';
import type { Host } from './hosts/host.js';
import { Network } from './hosts/network.js';
import { Prometheus } from './hosts/prometheus.js';
import { Commands, grafana } from './shipped.js';

const docs = new Commands('../docs/operations/set-up.md');

let admin: Host, nodes: Host[], prometheus: Prometheus;

it(
  'on a real Prometheus, each incident raises exactly its alerts until it is repaired, and each panel has data',
  { timeout: 1_200_000 },
  async () => {
    await using network = new Network();
    admin = network.add('admin');
    nodes = ['n1', 'n2', 'n3'].map((id) => network.add(id, `${id}.example`));
    await Promise.all([admin, ...nodes].map((host) => host.install()));
    await admin.run(docs.with('init --members'));
    for (const node of nodes) {
      await admin.send(`quorate-cluster/${node.name}`, node, '/etc/quorate');
      start(node);
    }
    prometheus = new Prometheus(admin);
    await expectHealthy();
    await admin.operate('quorate limit set cache/ 1MiB');

    for (const incident of [loseFollowers, removeMember, installWrongKey, fillStore]) {
      await incident();
      await expectHealthy();
    }
    await expectDataInPanels();
  },
);

async function loseFollowers() {
  const [first, second] = await followers();
  await first.stop('SIGKILL');
  await expectAlerts(`NodeDown ${first.name}`, 'NoFailureTolerated');
  await second.stop('SIGKILL');
  await expectAlerts(`NodeDown ${first.name}`, `NodeDown ${second.name}`, 'NoLeader');
  start(first);
  start(second);
}

async function removeMember() {
  const [{ name }] = await followers();
  await admin.operate(`quorate members remove ${name}`);
  // The removed member may still receive the first entries after its removal.
  const writer = admin.start(`. quorate-cluster/client.sh
    while sleep 3; do quorate set a 1 || true; done`);
  await expectAlerts(`NodeNotReady ${name}`, `FollowerBehind ${name}`);
  await writer.end('SIGKILL');
  await admin.operate(`quorate members add ${name} ${name}.example:9000`);
}

async function installWrongKey() {
  const installKeyOf = (id: string) =>
    admin.copy(`quorate-cluster/${id}/${id}.key`, nodes[0]!, '/etc/quorate/n1.key');
  installKeyOf('n2');
  await expectAlerts('CertificateFileInvalid n1');
  installKeyOf('n1');
}

/** The client sends its writes in batches, whose status is 200 even if each write is rejected. */
async function fillStore() {
  const writer = admin.start(`. quorate-cluster/client.sh
    cd /usr/local/lib
    exec node --input-type=module --eval "
      import { setTimeout } from 'node:timers/promises';
      import { connect } from 'quorate/client';
      const db = connect(process.env.QUORATE_URL, { token: process.env.QUORATE_TOKEN });
      for (let n = 0; ; n++) await db.set('full/' + n, 'x'.repeat(100_000)).catch(() => setTimeout(500));"`);
  await expectAlerts('StoreAlmostFull', 'WritesRejected');
  await writer.end('SIGKILL');
  await expectAlerts('StoreAlmostFull');
  await admin.operate('quorate remove --prefix full/');
}

async function expectDataInPanels() {
  for (const { expr } of grafana.panels.flatMap(({ targets }) => targets)) {
    const samplesOf = (cluster: string) => {
      const values = { job: 'quorate', cluster, namespace: '.*', __rate_interval: '1m' };
      return prometheus.query(
        expr.replaceAll(/\$(\w+)/g, (_, name: keyof typeof values) => values[name]),
      );
    };
    const noData = expr.includes('No leader') ? [{ metric: { instance: 'No leader' } }] : [];
    await eventually(async () =>
      expect(await samplesOf('production'), expr).not.toMatchObject(noData),
    );
    expect(await samplesOf('staging'), expr).toMatchObject(noData);
  }
}

function start(node: Host): void {
  node.start(docs.with('node --config /etc'), { env: { QUORATE_QUOTA: '16MiB' } });
}

function followers(): Promise<[Host, Host]> {
  return eventually(async () => {
    const samples = await prometheus.query('quorate_role{role="follower"} == 1');
    const found = nodes.filter(({ name }) => samples.some(({ metric }) => idOf(metric) === name));
    expect(found).toHaveLength(2);
    return found as [Host, Host];
  });
}

async function expectHealthy(): Promise<void> {
  const healthy = 'quorate_ready == 1 and quorate_tolerated_failures == 1';
  await eventually(async () => expect(await prometheus.query(healthy)).toHaveLength(3));
  await expectAlerts();
}

/** Waits until exactly these alerts fire. Ignores the missing backup, and the disk and load of the test machine. */
async function expectAlerts(...expected: string[]): Promise<void> {
  const ignored = 'Quorate(SlowDisk|DiskAlmostFull|LeaderChanges|BackupOld)';
  await eventually(
    async () => {
      const alerts = await prometheus.query(`ALERTS{alertstate="firing",alertname!~"${ignored}"}`);
      const names = alerts.map(({ metric }) => `${metric.alertname} ${idOf(metric)}`.trim());
      expect(names.toSorted().join()).toBe(
        expected
          .map((name) => `Quorate${name}`)
          .toSorted()
          .join(),
      );
      for (const { metric } of alerts) expect(metric.cluster).toBe('production');
    },
    { withinMs: 180_000 },
  );
}

function idOf({ instance = '' }: Readonly<Record<string, string>>): string {
  return instance.replace('.example:8000', '');
}
