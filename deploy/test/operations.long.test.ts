import { basename } from 'node:path';
import { eventually } from '@quorate/test-kit';
import { expect, it } from 'vitest';
import { type Host } from './hosts/host.js';
import { Network } from './hosts/network.js';
import { Commands } from './shipped.js';

interface NodeStatus {
  readonly members: readonly { id: string; role: string }[];
  readonly keys: number;
}

const pages = ['set-up', 'members', 'secure', 'back-up', 'upgrade', 'repair'];
const docs = new Commands(...pages.map((page) => `../docs/operations/${page}.md`));
// apps/node/test/company-ca.slow.test.ts runs this command.
docs.with('-addtrust');
/** The first test leaves this command to the second. */
const addLostNode = docs.with('members add n3');
const curl = 'curl -s --cacert quorate-cluster/ca.pem';

let admin: Host, n1: Host, n2: Host, n3: Host, n4: Host, n5: Host;
/** What the cluster must have after each step. */
let members: Host[];
let data: Record<string, string>;
let withdrawn: string[];
/** The data of the first backup. */
let first: typeof data;

it(
  'a cluster lives through its life with each command of the operations pages, from the installed package',
  { timeout: 1_800_000 },
  async () => {
    await using network = new Network();
    const machine = (id: string, ...names: string[]) => network.add(id, `${id}.example`, ...names);
    admin = machine('admin');
    [n1, n2, n3] = [machine('n1'), machine('n2', 'db.example'), machine('n3')];
    [n4, n5] = [machine('n4'), machine('n5')];
    await Promise.all([admin, n1, n2, n3, n4, n5].map((host) => host.install()));
    [members, data, withdrawn] = [[n1, n2, n3], {}, []];
    await tryOnOneMachine();

    for (const step of [
      setUp,
      refuseStrangers,
      addToken,
      addTeam,
      upgrade,
      backUp,
      undoBadChange,
      replaceMachine,
      replaceTokens,
      replaceAuthority,
      rebuildNode,
      renewCertificates,
      addBalancer,
      retireFounder,
      loseEverything,
      restoreFirstBackup,
      recover,
      loseLastFounder,
    ]) {
      await step();
      await check(step.name);
    }
    expect([...docs.unused]).toEqual([]);
  },
);

it('a node without initial members is added again after it has lost its volume', async () => {
  await using network = new Network();
  const nodes = await startUnprotected(network);
  const lost = nodes[2]!;
  await empty(lost);
  // Without the list, the node cannot know its own host name.
  lost.start(`grep -v INITIAL_MEMBERS open.env > alone.env
    RAFT_ADVERTISE_HOST=n3.example HTTP_ADVERTISE_HOST=n3.example quorate node --config alone.env`);
  await admin.reaches('http://n3.example:8000/health/live');
  await admin.run(addLostNode);
  await admin.reaches('http://n3.example:8000/health/ready');
  expect(await admin.run('curl -s http://n3.example:8000/kv/greeting')).toBe('hello');
});

it('a running cluster keeps its data when it gets TLS and tokens, and records its new addresses', async () => {
  await using network = new Network();
  const nodes = await startUnprotected(network);
  await Promise.all(nodes.map((node) => node.stop()));
  await start(...nodes);
  expect(await admin.operate('quorate get greeting')).toBe('hello');
  await eventually(async () =>
    expect(await admin.operate('quorate members')).not.toContain('http:'),
  );
});

async function startUnprotected(network: Network): Promise<Host[]> {
  const nodes = ['n1', 'n2', 'n3'].map((id) => network.add(id, `${id}.example`));
  admin = nodes[0]!;
  await Promise.all(nodes.map((node) => node.install()));
  await admin.run(docs.with('init --members'));
  for (const node of nodes) {
    await install(node);
    await node.run('grep -v _FILE /etc/quorate/node.env > open.env');
    await node.run('echo QUORATE_INSECURE=on >> open.env');
    node.start('quorate node --config open.env');
  }
  await eventually(() => admin.run('quorate set greeting hello --url n1.example:8000'));
  return nodes;
}

/** Each member has the data, accepts exactly today's tokens, and lists the members. Then writes a key for the step. */
async function check(step: string) {
  await ready(...members);
  const valid = (await admin.run('cat quorate-cluster/*.token')).trim().split('\n');
  for (const node of members) {
    const asks = [...valid, ...withdrawn].map(
      (token) =>
        `${curl} -o /dev/null -w '%{http_code} ' -H 'Authorization: Bearer ${token}' ${urlOf(node)}/kv/team-a/none`,
    );
    await eventually(async () =>
      expect(await admin.run(asks.join('\n')), `${step}: tokens of ${node.name}`).toBe(
        '404 '.repeat(valid.length) + '401 '.repeat(withdrawn.length),
      ),
    );
    await eventually(async () => {
      const status = JSON.parse(await operator(`${urlOf(node)}/status`)) as NodeStatus;
      expect(status.members.map(({ id, role }) => `${id} ${role}`).toSorted(), step).toEqual(
        members.map(({ name }) => `${name} voter`),
      );
      expect(status.keys, step).toBe(Object.keys(data).length + 1);
    });
    if ('team-a/key' in data) {
      expect(await team(`${urlOf(node)}/kv/greeting`), step).toContain('outside-limits');
    }
    const values = Object.keys(data).map((key) => `${urlOf(node)}/kv/${key}`);
    expect(await operator(`-w '\\n' ${urlOf(node)}/kv/greeting ${values.join(' ')}`), step).toBe(
      ['hello', ...Object.values(data), ''].join('\n'),
    );
  }
  await operator(`-f -X PUT -d ${step} ${urlOf(members[0]!)}/kv/steps/${step}`);
  data[`steps/${step}`] = step;
}

async function tryOnOneMachine() {
  admin.start(`${docs.with('--dir trial')}wait`);
  const commands = docs.with('set greeting').replace('quorate-cluster', 'trial');
  expect(await eventually(() => admin.run(commands))).toContain('leader');
  await admin.stop();
  await admin.run('rm -r trial trial-data/n1');
}

async function setUp() {
  await admin.run(docs.with('init --members'));
  await install(n1, n2, n3);
  await start(n1, n2, n3);
  await ready(n1, n2, n3);
  expect(await admin.run(docs.with('set greeting'))).toContain('leader');

  const dashboard = admin.start(`. quorate-cluster/client.sh\n${docs.with('quorate dashboard')}`);
  const [secret] = await dashboard.until('it prints its login link', () =>
    /(?<=login#secret=)\w+/.exec(dashboard.stdout),
  );
  const key = 'http://localhost:8080/nodes/n3/kv/greeting';
  expect(await admin.run(`curl -s ${key}`)).toContain('unauthorized');
  await admin.reaches(`-H 'Quorate-Login: ${secret}' ${key}`);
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
  for (const variables of ['QUORATE_INSECURE=on', foreign]) {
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

async function addToken() {
  await admin.run(docs.with('billing.token) billing'));
  for (const node of members) admin.copy('quorate-cluster/tokens', node, '/etc/quorate/tokens');
  expect(await eventually(() => admin.run(docs.with(':8000/access')))).toContain('writer');
}

async function addTeam() {
  const lines = docs.with('billing.token) billing').replaceAll('billing', 'team-a');
  await admin.run(lines.replace('"writer ', '"writer:team-a/ '));
  for (const node of members) admin.copy('quorate-cluster/tokens', node, '/etc/quorate/tokens');
  await eventually(() => team(`-f -X PUT -d ours ${urlOf(n2)}/kv/team-a/key`));
  data['team-a/key'] = 'ours';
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

async function backUp() {
  await admin.operate(docs.with('quorate snapshot backup.snapshot'));
  await admin.run('mv backup.snapshot first.snapshot');
  first = { ...data };
}

async function undoBadChange() {
  Object.assign(data, { 'flags/checkout': 'on', 'flags/search': 'fuzzy', 'flags/theme': 'dark' });
  await admin.operate(`quorate set flags/checkout on
    quorate set flags/search fuzzy
    quorate set flags/theme dark
    ${docs.with('quorate snapshot backup.snapshot')}
    quorate remove flags/checkout
    quorate set flags/search broken`);

  const watch = admin.start(`. quorate-cluster/client.sh\n${docs.with('quorate watch')}`);
  await watch.until('it prints both values', () => /fuzzy.*broken/s.exec(watch.stdout));
  await admin.stop();

  const preview = await admin.operate(docs.with('flags.partial'));
  expect(preview).toContain('new\tflags/checkout\nchanged\tflags/search\tvalue\n');
  expect(await admin.operate('quorate get flags/search')).toBe('broken');
  await admin.operate(docs.with('quorate import flags.jsonl\n'));
}

async function replaceMachine() {
  await n3.stop('SIGKILL');
  members = [n1, n2];
  await admin.run(docs.with('init --add n4').replace('example', 'exmaple'));
  await admin.run(docs.with('--move'));
  await join(n4);
  await follow(docs.with('--retire'));
  expect(await admin.run('ls quorate-cluster')).not.toContain('n3');
}

async function replaceTokens() {
  withdrawn = (await admin.run('cat quorate-cluster/*.token')).trim().split('\n');
  await follow(docs.with('--replace-tokens'));
  await eventually(() => operator(`-f ${urlOf(n1)}/status`));
  await admin.run(`${curl} -f -H 'Authorization: Bearer ${withdrawn[0]}' ${urlOf(n1)}/kv/greeting`);
  await follow(docs.with('--withdraw-tokens'));
}

async function replaceAuthority() {
  await admin.run('cp quorate-cluster/ca.pem old-ca.pem');
  for (const step of ['1', '2', '3']) {
    await follow(docs.with('--replace-authority').replace('1', step));
    await usesCertificates();
    await check(`authority${step}`);
  }
  await expect(admin.run(`curl -sS --cacert old-ca.pem ${urlOf(n1)}`)).rejects.toThrow(
    'certificate',
  );
  // The retired machine still has its volume and its files.
  n3.start(docs.with('node --config /etc'));
  await eventually(() => expect(n3.log).toMatch(/n[12].*certificate/));
  await n3.stop();
}

/** The folder has moved, and a token was withdrawn with an editor. */
async function rebuildNode() {
  await admin.run(`mv quorate-cluster elsewhere; quorate init --update --dir elsewhere
    mv elsewhere quorate-cluster; ${docs.with('--update')}`);
  withdrawn.push((await admin.run('cat quorate-cluster/billing.token')).trim());
  await admin.run('sed -i /billing/d quorate-cluster/tokens; rm quorate-cluster/billing.token');
  for (const node of [n1, n4]) admin.copy('quorate-cluster/tokens', node, '/etc/quorate/tokens');
  await rebuild(n2);
  await start(n2);
}

async function renewCertificates() {
  await follow(docs.with('--renew'));
  await usesCertificates();
}

async function addBalancer() {
  await follow(docs.with('--add-names'));
  expect(await operator('https://db.example:8000/kv/greeting')).toBe('hello');
}

async function retireFounder() {
  await admin.run(docs.with('init --add n4').replaceAll('n4', 'n5'));
  await join(n5);
  members = [n2, n4, n5];
  await follow(docs.with('--retire').replaceAll('n3', 'n1'));
  await n1.stop();
  expect(await admin.operate('quorate status 2>&1')).not.toContain('RAFT_INITIAL_MEMBERS');
}

async function loseEverything() {
  expect(await admin.operate(docs.with('| gzip'))).toContain('is a complete backup');
  await admin.operate('mkdir backups; quorate snapshot backups --keep 14 --record');
  const file = (await admin.run('ls backups/*.snapshot')).trim();
  expect(await restore(file)).not.toContain('other members');
}

async function restoreFirstBackup() {
  expect(await restore('first.snapshot')).toContain('other members: n1, n2, n3');
  data = { ...first };
}

async function recover() {
  await empty(n2, n5);
  await n4.stop();
  expect(await n4.run(docs.with(/recover --config \S+\n/))).toContain('Nothing was changed');
  await n4.run(docs.with('--reason'));
  await start(n4, n2);
  await admin.operate(docs.with('members add n2'));
  members = [n2, n4];
  // Without the last of the first nodes, only the cluster knows that a remaining one has the data.
  await admin.operate('cp -r quorate-cluster trial; quorate init --dir trial --retire n2');
}

async function loseLastFounder() {
  await Promise.all(members.map((node) => node.stop('SIGKILL')));
  await admin.operate('quorate init --retire n2 --cluster-is-gone');
  members = [n4, n5];
  await restore('first.snapshot');
  data = { ...first };
}

async function restore(file: string): Promise<string> {
  await rebuild(...members);
  admin.copy(file, n4, 'backup.snapshot');
  const report = await n4.run(docs.with('quorate restore'));
  await start(...members);
  return report;
}

async function join(node: Host) {
  await install(node);
  await start(node);
  await admin.operate(docs.with('members add n4').replaceAll('n4', node.name));
  await ready(node);
  members.push(node);
}

/** Runs `init`, and copies and restarts as its output says. */
async function follow(command: string) {
  const output = await admin.operate(command);
  for (const node of members) {
    const files = new RegExp(`(?<=^  ).*(?= to ${node.name}.example$)`, 'm').exec(output)![0];
    for (const file of files.split(' ')) {
      await admin.send(`quorate-cluster/${file}`, node, `/etc/quorate/${basename(file)}`);
    }
  }
  for (const node of /restart the nodes/i.test(output) ? members : []) {
    await node.stop();
    await start(node);
    await ready(node);
  }
}

async function usesCertificates() {
  for (const node of members) {
    const file = `quorate-cluster/${node.name}/${node.name}.pem`;
    await admin.run(`openssl x509 -in ${file} -noout -pubkey > expected.pem`);
    await admin.reaches(`${urlOf(node)}/health/ready --pinnedpubkey expected.pem`);
  }
}

async function install(...nodes: Host[]) {
  for (const node of nodes) await admin.send(`quorate-cluster/${node.name}`, node, '/etc/quorate');
}

/** The machines lose their disks, and get their files from the folder. */
async function rebuild(...nodes: Host[]) {
  await Promise.all(nodes.map((node) => node.stop('SIGKILL')));
  for (const node of nodes) await node.run('rm -r /etc/quorate /var/lib/quorate');
  await install(...nodes);
}

const urlOf = ({ name }: Host) => `https://${name}.example:8000`;
const operator = (args: string) =>
  admin.operate(`${curl} -H "Authorization: Bearer $QUORATE_TOKEN" ${args}`);
const team = (args: string) =>
  admin.run(`${curl} -H "Authorization: Bearer $(cat quorate-cluster/team-a.token)" ${args}`);

async function start(...nodes: Host[]) {
  for (const node of nodes) node.start(docs.with('node --config /etc'));
  for (const node of nodes) await admin.reaches(`${urlOf(node)}/health/live`);
}

async function ready(...nodes: Host[]) {
  for (const node of nodes) await admin.reaches(`${urlOf(node)}/health/ready`);
}

async function empty(...nodes: Host[]) {
  await Promise.all(nodes.map((node) => node.stop()));
  for (const node of nodes) await node.run(docs.with('-delete'));
}
