import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { shellWord } from '@quorate/contract';
import { readNodeConfig } from '@quorate/settings';
import * as fc from 'fast-check';
import { beforeEach, expect, it } from 'vitest';
import { CommandError } from '../src/errors.js';
import { newPlan } from '../src/init/plan.js';
import { nodeSettings } from '../src/init/settings.js';
import { certificateOf, dir, init, textOf, useFolder } from './init-folder.js';

beforeEach(useFolder);

it('issues each node a certificate for its id and its hosts only', async () => {
  await init('--members', 'n1=a.example,N_2=10.0.0.2,3=[fd00::3]:9100', '--names', 'db.example');
  expect(certificateOf('n1').subjectAltName).toBe(
    'DNS:n1, DNS:a.example, DNS:db.example, DNS:localhost, IP Address:127.0.0.1',
  );
  expect(certificateOf('N_2').checkIP('10.0.0.2')).toBeDefined();
  expect(certificateOf('3').checkIP('fd00::3')).toBeDefined();
  expect(textOf('3/node.env')).toContain('=n1=a.example:9000,N_2=10.0.0.2:9000,3=[fd00::3]:9100\n');
});

it.each([
  ['10.0.0.1', '', 'a.example'],
  ['10.0.0.1', '10.0.0.1', '10.0.0.1'],
  ['127.0.0.1', '', '127.0.0.1'],
])(
  'a node with HTTP_HOST=%s and the names "%s" accepts its own name, and publishes %s, which its certificate has',
  async (HTTP_HOST, names, advertise) => {
    await init('--members', 'n1=a.example', '--names', names);
    const config = readNodeConfig(join(dir, 'n1/node.env'), { HTTP_HOST }, false);
    expect(config.allowedHosts).toContain('a.example');
    expect(config.http.advertise).toBe(advertise);
  },
);

it('makes named nodes listen on IPv6 only with --ipv6, also those that are added later', async () => {
  const listenHosts = (id: string) => textOf(`${id}/node.env`).match(/(?<=^(RAFT|HTTP)_HOST=).*/gm);
  await init('--members', 'n1=a.example');
  expect(listenHosts('n1')).toEqual(['0.0.0.0', '0.0.0.0']);
  expect(textOf('cluster.json')).not.toContain('ipv6');

  expect((await init('--ipv6')).output).toContain('restart the nodes');
  await init('--add', 'n2=b.example');
  for (const id of ['n1', 'n2']) expect(listenHosts(id)).toEqual(['::', '::']);
});

it('keeps a loopback node on loopback in a new cluster with --ipv6', async () => {
  await init('--members', 'n1=a.example,n2=127.0.0.1', '--ipv6');
  expect(textOf('n1/node.env')).toContain('RAFT_HOST=::\n');
  expect(textOf('n2/node.env')).toContain('RAFT_HOST=127.0.0.1\n');
});

it('keeps the secrets from other users, git and the output, and the authority from the nodes', async () => {
  const { output } = await init('--members', 'n1=a');
  expect(output).not.toContain(textOf('operator.token').trim());
  for (const name of ['.', ...readdirSync(dir, { recursive: true, encoding: 'utf8' })]) {
    expect(statSync(join(dir, name)).mode & 0o077, name).toBe(0);
  }
  expect(existsSync(join(dir, 'n1/ca.key'))).toBe(false);
  const script = 'git init -q && git status --short && . ./client.sh && echo "$QUORATE_TOKEN"';
  expect(execFileSync('sh', ['-c', script], { cwd: dir, encoding: 'utf8' })).toBe(
    textOf('operator.token'),
  );
});

it('never replaces an authority or the settings of a node', async () => {
  await init('--members', 'n1=a');
  appendFileSync(join(dir, 'n1/node.env'), 'LOG_LEVEL=debug\n');
  const kept = () => ['ca.key', 'tokens', 'n1/node.env'].map(textOf);
  const [before, { serialNumber }] = [kept(), certificateOf('n1')];
  expect((await init('--members', 'n1=a')).code).toBe(1);
  expect((await init('--add', 'n1=b')).code).toBe(2);
  expect((await init('--renew')).code).toBe(0);
  expect(kept()).toEqual(before);
  expect(certificateOf('n1').serialNumber).not.toBe(serialNumber);
});

it.each([
  ['HTTP_SERVER_PORT=8100', 8100],
  ['export HTTP_SERVER_PORT = "8100" # 8000 is in use\r', 8100],
  ['HTTP_SERVER_PORT=81oo', 8000],
])('after the line %j in node.env, client.sh gets the port %i', async (line, port) => {
  await init('--members', 'n1=a,n2=b');
  appendFileSync(join(dir, 'n1/node.env'), `${line}\n`);
  const { errors } = await init('--update');
  expect(errors.includes('is not a port')).toBe(port === 8000);
  expect(textOf('client.sh')).toContain(`https://a:${port},https://b:8000\n`);
});

it('says to load client.sh again only if it has changed', async () => {
  await init('--members', 'n1=a');
  appendFileSync(join(dir, 'n1/node.env'), 'HTTP_SERVER_PORT=8100\n');
  expect((await init('--update')).output).toContain(`  . ${shellWord(join(dir, 'client.sh'))}`);
  expect((await init('--update')).output).not.toContain('client.sh');
});

it('warns if two nodes on one host have the same HTTP port', async () => {
  await init('--members', 'n1=a,n2=b');
  appendFileSync(join(dir, 'n1/node.env'), 'HTTP_SERVER_PORT=8001\n');
  expect((await init('--add', 'n3=c')).errors).toBe('');
  const { errors } = await init('--add', 'n4=a');
  expect(errors).toMatch(/n1 and n4 .* 8001 .* n4\/node.env/);
  expect(errors).toContain(`quorate init --update --dir ${shellWord(dir)}\n`);
});

it("a local node's start command finds its settings from any folder", async () => {
  const { output } = await init('--members', 'n1=localhost,n2=b.example');
  expect(output).toContain('On b.example:\n    quorate node --config n2/node.env');
  const [command] = /.*quorate node .*n1.*/.exec(output)!;
  const script = `quorate() { cat "$3"; }; ${command}`;
  expect(execFileSync('sh', ['-c', script], { encoding: 'utf8' })).toBe(textOf('n1/node.env'));
});

it('renews nothing with a key that does not belong to the authority', async () => {
  await init('--members', 'n1=a');
  cpSync(join(dir, 'n1/n1.key'), join(dir, 'ca.key'));
  expect((await init('--renew')).errors).toMatch(/do not belong together.*--replace-authority/);
  certificateOf('n1');
});

it.each([
  ['', 'names no node'],
  ['host1,host2', 'is not like n1=host1'],
  ['..=a', 'name of its folder'],
  ['n1=0.0.0.0', 'at which others reach'],
  ['n1=a:70000', 'a port is'],
  ['n1=a:8000', 'not for HTTP'],
  ['n1=a,N1=b', 'Two nodes'],
  ['n1=n2,n2=b', 'act as that node'],
])('refuses the members "%s", and writes nothing', async (list, cause) => {
  const { code, errors } = await init('--members', list);
  expect(errors).toContain(cause);
  expect([code, existsSync(dir)]).toEqual([2, false]);
});

it('reads different spellings of a list alike', () => {
  expect(newPlan('"n1 = A.example., n2=https://b:9000/;\r\n"', '')).toEqual(
    newPlan('n1=a.example,n2=b', ''),
  );
});

it('refuses a list, or writes settings that need no quotes', async () => {
  const unit = fc.constantFrom('a', '1', ',n2=', ...'=:.[]/#$%@\n'.split(''));
  await fc.assert(
    fc.property(fc.string({ unit, maxLength: 5 }), (rest) => {
      try {
        const plan = newPlan(`n1=${rest}`, '');
        expect(nodeSettings(plan.nodes[0]!, plan)).toMatch(/^#.*\n((\w+=[\w=,.:/[\]-]*)?\n)+$/);
      } catch (error) {
        if (!(error instanceof CommandError)) throw error;
      }
    }),
  );
});

it('each `quorate init` command that a change suggests names the same folder', async () => {
  await init('--members', 'n1=a,n2=b');
  for (const change of ['--retire=n2', '--replace-tokens=all', '--replace-authority=1']) {
    const { output } = await init(change);
    for (const command of output.match(/quorate init .*/g)!) {
      expect(command).toContain(` --dir ${shellWord(dir)}`);
    }
  }
});
