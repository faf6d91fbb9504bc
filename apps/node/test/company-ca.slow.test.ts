import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { failureToleranceOf } from '@quorate/contract';
import { eventually, root, samplesOf, temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it, onTestFinished } from 'vitest';
import { CompanyCa } from './company-ca.js';
import { send } from './coordination-requests.js';

const page = join(root, 'docs/operations/secure.md');
const [documented] = /(?<=```ini\n)[^`]+/.exec(readFileSync(page, 'utf8'))!;
const noList = { RAFT_TLS_ALLOWED_PEERS: undefined };
const anyPeer = { RAFT_TLS_ALLOWED_PEERS: '*' };

/** Three nodes of the cluster, and n4, whose certificate is from the other intermediate. */
async function prepare() {
  const ca = new CompanyCa(temporaryFolder(onTestFinished));
  const cluster = await Cluster.prepare(NodeProcess, 4);
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  const [n1, n2, n3, n4] = cluster.nodes as [NodeProcess, NodeProcess, NodeProcess, NodeProcess];
  for (const node of cluster.nodes) ca.issue(node.id, node === n4 ? 'web' : 'intermediate');

  function start(node: NodeProcess, env: NodeJS.ProcessEnv = {}) {
    const settings = documented.replaceAll('=n1.', `=${node.id}.`);
    return node.start({ ...parseEnv(settings.replaceAll('FILE=', `FILE=${ca.dir}/`)), ...env });
  }
  async function restart(node: NodeProcess, env?: NodeJS.ProcessEnv) {
    expect(await node.end('SIGTERM'), node.output).toMatchObject({ code: 0 });
    await start(node, env);
    await eventually(() => success(node.fetch('/health/ready')));
  }
  const members = [n1, n2, n3];
  async function form(env?: NodeJS.ProcessEnv) {
    await Promise.all(members.map((node) => start(node, env)));
    await cluster.form(members);
  }
  const joinN4 = () => n1.fetch(`/join?nodeId=n4&raftPort=${n4.raftPort}`);
  return { ca, cluster, members, n1, n2, n3, n4, start, restart, form, joinN4 };
}

const logs = (node: NodeProcess, line: RegExp) =>
  eventually(() => expect(node.output).toMatch(line));
const probe = (from: NodeProcess, to: NodeProcess) =>
  send(from, 'POST /probe', { address: `127.0.0.1:${to.raftPort}` });

it("with the manual's settings for a company's CA, a cluster serves keys and renews, and a node joins only once it is listed", async () => {
  const { ca, cluster, members, n1, n2, n3, n4, start, restart, form, joinN4 } = await prepare();
  const withN4 = { RAFT_TLS_ALLOWED_PEERS: 'n1,n2,n3,n4' };
  await Promise.all([form(), start(n4, withN4)]);
  await success(n2.fetch('/set?key=a&value=tea'));
  expect(await (await n3.fetch('/get?key=a')).text()).toBe('tea');

  ca.issue('n1', 'intermediate');
  await logs(n1, /new connections use the new certificate/);
  const [joined] = await Promise.all(
    [joinN4(), probe(n4, n1)].map((response) => failure(response, 422, 'peer-unreachable')),
  );
  expect(joined!.message).not.toMatch(/allow/i);
  await logs(n1, /found no node.*the peer n4.*RAFT_TLS_ALLOWED_PEERS/);
  await logs(n1, /WARN.*rejected a connection.*the peer n4.*RAFT_TLS_ALLOWED_PEERS/);

  for (const node of members) await restart(node, withN4);
  await eventually(() => success(joinN4()));
  await cluster.settled();
  expect(await success(n4.fetch('/remove?key=a'))).toMatchObject({ existed: true });
});

it("with the manual's command, a dedicated intermediate admits no certificate of another intermediate", async () => {
  const { ca, n1, n4, start, form } = await prepare();
  ca.run(samplesOf(page, 'shell').find((sample) => sample.includes('-addtrust'))!);
  const dedicated = { ...noList, RAFT_TLS_CA_FILE: join(ca.dir, 'peer-ca.pem') };
  await Promise.all([form(dedicated), start(n4, anyPeer)]);
  await failure(probe(n4, n1), 422, 'peer-unreachable');
  await logs(n1, /the certificate of n4 is not trusted/);
});

it('a running node keeps its CA if the file becomes empty', async () => {
  const { ca, n1, n4, start } = await prepare();
  const ownFile = join(ca.dir, 'own.pem');
  writeFileSync(ownFile, readFileSync(join(ca.dir, 'ca.pem')));
  await Promise.all([start(n1, { ...anyPeer, RAFT_TLS_CA_FILE: ownFile }), start(n4, anyPeer)]);
  writeFileSync(ownFile, '');
  await logs(n1, /RAFT_TLS_CA_FILE must hold a certificate.*previous certificate stays in use/);
  await success(probe(n4, n1));
  await success(probe(n1, n4));
});

it("a follower's list that excludes the other follower causes a warning, and leaves no failure tolerance", async () => {
  const { members, n2, restart, form } = await prepare();
  await form();
  await restart(n2, { RAFT_TLS_ALLOWED_PEERS: 'n1,n2' });
  await logs(n2, /WARN.*n2 does not allow the peer n3.*RAFT_TLS_ALLOWED_PEERS/);
  await eventually(async () => {
    const statuses = await Promise.all(members.map((node) => node.status()));
    const expected = { tolerance: 0, available: ['n1', 'n2', 'n3'] };
    expect(failureToleranceOf(statuses[0]!, statuses)).toEqual(expected);
  });
});
