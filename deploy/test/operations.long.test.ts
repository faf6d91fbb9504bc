import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { eventually, type Host } from './hosts/host.js';
import { Network } from './hosts/network.js';
import { Commands, pathOf } from './shipped.js';

const folder = '../docs/operations';
const docs = new Commands(...readdirSync(pathOf(folder)).map((page) => `${folder}/${page}`));
const curl = 'curl -s --cacert quorate-cluster/ca.pem';

let admin: Host, n1: Host, n2: Host, n3: Host, n4: Host;

it('each command of the operations pages works as written, from the installed package', async () => {
  await using network = new Network();
  const machine = (id: string) => network.add(id, `${id}.example`);
  admin = machine('admin');
  [n1, n2, n3, n4] = [machine('n1'), machine('n2'), machine('n3'), machine('n4')];
  await Promise.all([admin, n1, n2, n3, n4].map((host) => host.install()));

  await setUp();
  await refuseStrangers();
  await changeTokensAndCertificates();
  await upgrade();
  await backUpAndRestore();
  await replaceMachine();
  await recover();
  expect([...docs.unused]).toEqual([]);
});

it('a running cluster keeps its data when it gets TLS and tokens, and records its new addresses', async () => {
  await using network = new Network();
  const nodes = ['n1', 'n2', 'n3'].map((id) => network.add(id, `${id}.example`));
  admin = nodes[0]!;
  await Promise.all(nodes.map((node) => node.install()));
  await admin.run(docs.with('init --members'));
  for (const node of nodes) {
    admin.copy(`quorate-cluster/${node.name}`, node, '/etc/quorate');
    node.start('grep -v _FILE /etc/quorate/node.env > open.env; quorate node --config open.env');
  }
  await eventually(() => admin.run('quorate set greeting hello --url n1.example:8000'));
  await Promise.all(nodes.map((node) => node.stop()));
  await start(...nodes);
  expect(await admin.operate('quorate get greeting')).toBe('hello');
  await eventually(async () =>
    expect(await admin.operate('quorate members')).not.toContain('http:'),
  );
});

async function setUp() {
  await admin.run(docs.with('init --members'));
  for (const node of [n1, n2, n3]) admin.copy(`quorate-cluster/${node.name}`, node, '/etc/quorate');
  await start(n1, n2, n3);
  await ready(n1, n2, n3);
  expect(await admin.run(docs.with('client.sh'))).toContain('leader');

  admin.start(`. quorate-cluster/client.sh\n${docs.with('quorate dashboard')}`);
  await admin.reaches('http://localhost:8080/nodes/n3/kv/greeting');
  await admin.stop();
}

/** A node without a certificate, and one of another authority, try to take the place of the stopped n3. */
async function refuseStrangers() {
  expect(await admin.run(`${curl} ${urlOf(n1)}/kv/greeting`)).toContain('unauthorized');
  await n3.stop();
  await n3.run(`${docs.with('init --members')}
    grep -v RAFT_TLS /etc/quorate/node.env > /etc/quorate/plain.env`);
  const foreign =
    'RAFT_TLS_CERT_FILE=quorate-cluster/n3/n3.pem RAFT_TLS_KEY_FILE=quorate-cluster/n3/n3.key RAFT_TLS_CA_FILE=quorate-cluster/ca.pem';
  for (const variables of ['', foreign]) {
    n3.start(`${variables} RAFT_VOLUME_DIR=empty quorate node --config /etc/quorate/plain.env`);
    await admin.reaches(`${urlOf(n3)}/health/live`);
    expect(await operator(`'${urlOf(n1)}/join?nodeId=n3&host=n3.example&raftPort=9000'`)).toContain(
      'peer-unreachable',
    );
    const status: unknown = JSON.parse(await operator(`${urlOf(n3)}/status`));
    expect(status).toMatchObject({ clusterId: null, keys: 0 });
    await n3.stop();
  }
  // With its certificate, the same empty node is taken back.
  await empty(n3);
  await start(n3);
  await ready(n3);
}

async function changeTokensAndCertificates() {
  await admin.run(docs.with('openssl rand'));
  admin.copy('quorate-cluster/tokens', n1, '/etc/quorate/tokens');
  expect(await eventually(() => admin.run(docs.with('Bearer')))).toBe('hello');

  await admin.run(docs.with('--renew'));
  for (const node of [n1, n2, n3]) {
    const { name } = node;
    for (const file of [`${name}.pem`, `${name}.key`]) {
      admin.copy(`quorate-cluster/${name}/${file}`, node, `/etc/quorate/${file}`);
    }
  }
  await admin.run('openssl x509 -in quorate-cluster/n1/n1.pem -noout -pubkey > renewed.pem');
  await admin.reaches(`${urlOf(n1)}/health/ready --pinnedpubkey renewed.pem`);
}

async function upgrade() {
  // n3 is a follower, at the latest the second time, and has to ask the leader over HTTPS.
  for (const to of ['n2', 'n1']) {
    await eventually(() => operator(`-f -X POST '${urlOf(n3)}/leadership/transfer?to=${to}'`));
  }
  await n1.run(docs.with('npm install'));
  await n1.stop();
  await start(n1);
  await admin.run(docs.with('/health/ready'));
}

async function backUpAndRestore() {
  await admin.operate(docs.with('quorate snapshot'));
  await admin.operate('quorate set greeting later');
  await empty(n1, n2, n3);
  admin.copy('backup.snapshot', n2);
  await n2.run(docs.with('quorate restore'));
  await start(n1, n2, n3);
  await ready(n1, n2, n3);
  expect(await operator(`${urlOf(n3)}/kv/greeting`)).toBe('hello');
}

async function replaceMachine() {
  await n3.stop('SIGKILL');
  await admin.run(docs.with('init --add'));
  admin.copy('quorate-cluster/n4', n4, '/etc/quorate');
  await start(n4);
  await admin.operate(docs.with('members add n4'));
  await ready(n4);
  expect(await admin.operate(docs.with('members remove'))).toMatch(/n4 +voter/);
}

async function recover() {
  await empty(n2, n4);
  await n1.stop();
  expect(await n1.run(docs.with(/recover --config \S+\n/))).toContain('Nothing was changed');
  await n1.run(docs.with('--reason'));
  await start(n1, n2);
  await admin.operate(docs.with('members add n2'));
  await ready(n1, n2);
  expect(await operator(`${urlOf(n2)}/kv/greeting`)).toBe('hello');
}

const urlOf = ({ name }: Host) => `https://${name}.example:8000`;
const operator = (args: string) =>
  admin.operate(`${curl} -H "Authorization: Bearer $QUORATE_TOKEN" ${args}`);

async function start(...nodes: Host[]) {
  for (const node of nodes) node.start(docs.with('quorate node'));
  for (const node of nodes) await admin.reaches(`${urlOf(node)}/health/live`);
}

async function ready(...nodes: Host[]) {
  for (const node of nodes) await admin.reaches(`${urlOf(node)}/health/ready`);
}

async function empty(...nodes: Host[]) {
  await Promise.all(nodes.map((node) => node.stop()));
  for (const node of nodes) await node.run(docs.with('-delete'));
}
