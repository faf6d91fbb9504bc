import { eventually } from '@quorate/test-kit';
import { expect, it } from 'vitest';
import type { Host } from './hosts/host.js';
import { Network } from './hosts/network.js';
import { Commands } from './shipped.js';

const page = (name: string) => new Commands(`../docs/operations/${name}.md`);
const [deploy, setUp, backUp, repair] = [
  page('deploy'),
  page('set-up'),
  page('back-up'),
  page('repair'),
];
const volume = '/var/lib/quorate';
const backups = '/var/lib/quorate-backups';
const ready = 'https://n1.example:8000/health/ready';

/** Boots n1.example, and follows the docs until just before the node starts. */
async function prepareHost(network: Network, init = 'quorate init --members n1=n1.example') {
  const host = await network.boot('n1.example');
  await host.install();
  await host.run(deploy.with('/quorate/deploy/* .'));
  await host.run(init);
  await host.run('cp -rL quorate-cluster/n1 /etc/quorate');
  await host.run(deploy.with('quorate-files'));
  return host;
}

async function startNode(host: Host): Promise<void> {
  await host.run(deploy.with('deploy/quorate.service'));
  await host.reaches(ready);
}

/** Returns the file that changes the settings of the service. */
async function override(host: Host, service: string, settings: string): Promise<string> {
  const dir = `/etc/systemd/system/${service}.service.d`;
  await host.run(`mkdir ${dir}; echo '[Service]\n${settings}' > ${dir}/test.conf`);
  return `${dir}/test.conf`;
}

const property = async (host: Host, unit: string, name: string) =>
  (await host.run(`systemctl show -P ${name} ${unit}`)).trim();

/** A copy of a link would have no data, so the type of a state directory matters. */
const describeFile = (host: Host, path: string) => host.run(`stat --printf '%F %U %a' ${path}`);

/** Root restores the volume, and then recovers it. After each, the node must own all files and serve the key `a`. */
async function restoreAndRecover(host: Host): Promise<void> {
  await host.operate(
    `quorate set a saved\n${backUp.with('snapshot backup.snapshot')}\nquorate set a later`,
  );
  const user = (await host.run(`stat -Lc %u ${volume}`)).trim();
  for (const script of [
    `${repair.with('-delete')}\n${backUp.with('quorate restore')}`,
    repair.with('--reason'),
  ]) {
    await host.run(`systemctl stop quorate\n${script}`);
    expect(await host.run(`find ${volume}/ ! -uid ${user}`)).toBe('');
    await startNode(host);
    expect(await host.operate('quorate get a')).toBe('saved');
  }
}

it('systemd accepts each line of the three units', async () => {
  await using network = new Network();
  const host = await prepareHost(network);
  const units = 'quorate.service quorate-backup.service quorate-backup.timer';
  expect(await host.run(`systemd-analyze verify ${units} 2>&1`)).toBe('');
});

it('the service runs a confined member of a cluster, which returns after a kill, stops cleanly, and starts at boot', async () => {
  await using network = new Network();
  const host = await prepareHost(network, setUp.with('init --members'));
  for (const id of ['n2', 'n3']) {
    const peer = network.add(`${id}.example`);
    await peer.install();
    await host.send(`quorate-cluster/${id}`, peer, '/etc/quorate');
    peer.start(setUp.with('--config /etc/quorate'));
  }
  const serves = () =>
    eventually(async () => {
      const get = 'quorate get greeting --consistency local --url https://n1.example:8000';
      expect(await host.operate(get)).toBe('hello');
    });
  await startNode(host);
  await host.operate('quorate set greeting hello');
  await serves();

  const proc = `/proc/${await property(host, 'quorate', 'MainPID')}`;
  expect(await host.run(`stat -c %U ${proc}`)).toBe('quorate-node\n');
  expect(await host.run(`cat ${proc}/status`)).toContain('NoNewPrivs:\t1');
  expect(await host.run(`cat ${proc}/mountinfo`)).toContain(' / ro,');
  expect(await describeFile(host, volume)).toBe('directory quorate-node 700');

  await host.run('systemctl kill --signal KILL quorate');
  await serves();
  expect(await property(host, 'quorate', 'NRestarts')).toBe('1');

  await host.run('systemctl stop quorate');
  expect(await property(host, 'quorate', 'Result')).toBe('success');

  await host.stop();
  await host.boot();
  await serves();
});

it('the service serves after root has restored or recovered its volume', async () => {
  await using network = new Network();
  const host = await prepareHost(network);
  await startNode(host);
  await restoreAndRecover(host);
});

it("root can restore and recover the linked volume of an earlier unit with DynamicUser, and today's unit takes it over", async () => {
  await using network = new Network();
  const host = await prepareHost(network);
  const earlier = await override(host, 'quorate', 'User=\nDynamicUser=yes');
  await startNode(host);
  expect(await describeFile(host, volume)).toContain('symbolic link');
  await restoreAndRecover(host);

  await host.run(`systemctl stop quorate; rm ${earlier}`);
  await startNode(host);
  expect(await describeFile(host, volume)).toBe('directory quorate-node 700');
  expect(await host.operate('quorate get a')).toBe('saved');
});

it('the backup service saves and records a backup as its own user, keeps it on a full disk, and catches up after a boot', async () => {
  await using network = new Network();
  const host = await prepareHost(network);
  await startNode(host);
  await host.operate(deploy.with('/etc/quorate-backup/env'));
  await host.run(deploy.with('quorate-backup.timer'));
  const saved = await host.run(`ls -A ${backups}`);
  expect(saved).toMatch(/^quorate-\S+\.snapshot\n$/);
  expect(await describeFile(host, backups)).toBe('directory quorate-backups 700');
  expect(await describeFile(host, `${backups}/*`)).toBe('regular file quorate-backups 600');
  expect(await host.operate('quorate get quorate/last-backup')).toMatch(/^\d{4}-/);
  expect(await property(host, 'quorate-backup.timer', 'NextElapseUSecRealtime')).toContain(
    '03:00:00 UTC',
  );

  await host.run(`
    cp -a ${backups} copy
    mount -t tmpfs -o size=64k tmpfs ${backups}
    cp -aT copy ${backups}
    yes > ${backups}/filler || true
    systemctl start --no-block quorate-backup`);
  await eventually(async () => {
    expect(await property(host, 'quorate-backup', 'SubState')).toBe('auto-restart');
    expect(host.log).toContain('Free some space');
  });
  expect(await property(host, 'quorate-backup', 'ExecMainStatus')).toBe('1');
  expect(await host.run(`ls -A ${backups}`)).toBe(`filler\n${saved}`);
  await host.run(`quorate verify ${backups}/${saved}`);

  // The first attempt may come before the node listens.
  await override(host, 'quorate-backup', 'RestartSec=3');
  // The time of this file is when the timer last fired.
  await host.run("touch -d '2 days ago' /var/lib/systemd/timers/stamp-quorate-backup.timer");
  await host.stop();
  await host.boot();
  await eventually(async () =>
    expect(await host.run(`ls ${backups}/*.snapshot | wc -l`)).toBe('2\n'),
  );
});
