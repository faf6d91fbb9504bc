import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { Network } from './hosts/network.js';
import { Commands, pathOf, textOf } from './shipped.js';

const setting = (name: string, unit = 'quorate.service') =>
  new RegExp(`(?<=^${name}=).*`, 'm').exec(textOf(unit))![0];

/** Runs its arguments under the filter of RestrictAddressFamilies. */
const restricted = `
import errno, os, seccomp, socket, sys
allowed = {getattr(socket, name) for name in '${setting('RestrictAddressFamilies')}'.split()}
rules = seccomp.SyscallFilter(seccomp.ALLOW)
for family in set(range(64)) - allowed:
    rules.add_rule(seccomp.ERRNO(errno.EAFNOSUPPORT), 'socket', seccomp.Arg(0, seccomp.EQ, family))
rules.load()
os.execv(sys.argv[1], sys.argv[1:])`;

it.each(['quorate.service', 'quorate-backup.service', 'quorate-backup.timer'])(
  'systemd accepts each line of %s',
  (unit) => {
    const { status, stderr } = spawnSync('systemd-analyze', ['verify', pathOf(unit)]);
    expect(String(stderr)).not.toContain(unit);
    expect(status).toBe(0);
  },
);

it.each(['quorate.service', 'quorate-backup.service'])(
  '%s has no DynamicUser, with which a copy of its folder would be only a link',
  (unit) => expect(textOf(unit)).not.toMatch(/^DynamicUser=/m),
);

it("the unit's command serves as the service's user, also after root has restored or recovered its volume", async () => {
  await using network = new Network();
  const host = network.add('n1.example');
  await host.install();
  await host.run('quorate init --members n1=n1.example; cp -rL quorate-cluster/n1 /etc/quorate');
  await host.run(new Commands('../docs/operations/deploy.md').with('quorate-files'));
  const user = setting('User');
  const state = `/var/lib/${setting('StateDirectory')}`;
  // The units of earlier releases have DynamicUser, which makes the state directory a link.
  await host.run(
    `install -d -o ${user} -m ${setting('StateDirectoryMode')} /var/private; ln -s /var/private ${state}`,
  );
  const whileServing = async (script: string) => {
    host.start(['/usr/bin/python3', '-c', restricted, ...setting('ExecStart').split(' ')], {
      user: `${user}:${setting('SupplementaryGroups')}`,
    });
    await host.reaches('https://n1.example:8000/health/ready');
    const output = await host.operate(script);
    await host.stop();
    return output;
  };

  await whileServing('quorate set a saved; quorate snapshot backup');
  await host.run(`find ${state}/ -mindepth 1 -delete`);
  for (const command of ['restore backup', 'recover --reason test']) {
    await host.run(`quorate ${command} --config /etc/quorate/node.env`);
    expect(await host.run(`find ${state}/ ! -user ${user}`)).toBe('');
    expect(await whileServing('quorate get a')).toBe('saved');
  }
});

it("the backup unit's command saves and records a backup as the service's user, and keeps it on a full disk", async () => {
  const ofUnit = (name: string) => setting(name, 'quorate-backup.service');
  await using network = new Network();
  const host = network.add('n1.example');
  await host.install();
  await host.run('quorate init --members n1=n1.example; cp -rL quorate-cluster/n1 /etc/quorate');
  host.start(setting('ExecStart').split(' '));
  await host.reaches('https://n1.example:8000/health/ready');
  await host.operate(new Commands('../docs/operations/deploy.md').with('/etc/quorate-backup/env'));

  const folder = `/var/lib/${ofUnit('StateDirectory')}`;
  const user = ofUnit('User');
  const variables = `${ofUnit('Environment')} $(cat ${ofUnit('EnvironmentFile')})`;
  const job = `env ${variables} setpriv --reuid ${user} --regid ${user} --clear-groups ${ofUnit('ExecStart')}`;
  // A mount ends with the command that has made it.
  const output = await host.run(`
    mkdir ${folder}
    mount -t tmpfs -o size=64k,uid=$(id -u ${user}),mode=${ofUnit('StateDirectoryMode')} tmpfs ${folder}
    ${job}
    yes > ${folder}/filler || true
    ${job} 2>&1 || echo "exit code $?"
    ls -A ${folder}`);
  expect(output).toMatch(/Free some space.*\nexit code 1\nfiller\nquorate-\S+\.snapshot\n$/);
  expect(await host.operate('quorate get quorate/last-backup')).toMatch(/^\d{4}-/);
});
