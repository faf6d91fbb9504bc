import { rm } from 'node:fs/promises';
import { eventually, freePorts } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it, onTestFinished } from 'vitest';
import { quorumOf } from '../src/commands/quorum.js';
import { containing } from './fixtures.js';
import { quorateAt } from './quorate.js';

async function startThree() {
  const cluster = await Cluster.start(HostedNode, 3);
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  return cluster.nodes as [HostedNode, HostedNode, HostedNode];
}

const quorate = ({ url }: HostedNode, line: string) => quorateAt(url, line.split(' '));

function statusShows(node: HostedNode, output: string, errors = '') {
  const expected = { code: 0, output: containing(output), errors: containing(errors) };
  return eventually(async () => expect(await quorate(node, 'status')).toMatchObject(expected));
}

it('`members add --learner` reports that a voter still votes', async () => {
  const [n1, n2] = await startThree();
  expect(await quorate(n1, `members add n2 127.0.0.1:${n2.raftPort} --learner`)).toMatchObject({
    code: 0,
    output: containing('n2 is a voter\nvoters: n1, n2, n3\n'),
    errors: containing('quorate members demote n2'),
  });
});

it('`status` reports how many more failures the cluster tolerates', async () => {
  const [n1, n2, n3] = await startThree();
  await statusShows(n2, '3 of 3 voters are available: the cluster tolerates 1 more failure.');
  await n3.stop();
  await statusShows(n1, '2 of 3 voters are available: the cluster tolerates 0 more failures.');
  expect(JSON.parse((await quorate(n1, 'status --json')).output)).toMatchObject(
    ['n1', 'n2', 'n3'].map((id) => ({ member: { id }, failureTolerance: 0 })),
  );
  await n2.stop();
  await statusShows(n1, 'No quorum');
});

it('`status` does not count a voter that has just begun to hang', async () => {
  await using cluster = await Cluster.start(NodeProcess, 3, quickElections);
  const leader = await cluster.settled();
  cluster.nodes.find((node) => node !== leader)!.signal('SIGSTOP');
  // A busy machine may be in an election.
  expect((await quorateAt(leader.url, ['status'])).output).toMatch(/2 of 3 voters|No quorum/);
});

it('a voter that lacks committed entries is available only while it is ready', async () => {
  await using cluster = await Cluster.start(HostedNode, 3);
  await eventually(async () => {
    const leader = await (await cluster.settled()).status();
    const statuses = await Promise.all(cluster.nodes.map((node) => node.status()));
    const { id } = leader.peers[0]!;
    const peers = leader.peers.map((peer) => (peer.id === id ? { ...peer, match: 0 } : peer));
    const unready = statuses.map((one) =>
      one.id === id ? { ...one, unreadiness: 'Behind.' } : one,
    );
    expect(quorumOf({ ...leader, peers }, statuses).failureTolerance).toBe(1);
    expect(quorumOf(leader, unready).failureTolerance).toBe(1);
    expect(quorumOf({ ...leader, peers }, unready).failureTolerance).toBe(0);
  });
});

it('`health` warns about a member that cannot store writes', async () => {
  const [n1, , n3] = await startThree();
  await rm(n3.volumeDir, { recursive: true });
  const warning = { code: 0, errors: containing('Writes fail if a majority needs n3') };
  await eventually(async () => expect(await quorate(n1, 'health')).toMatchObject(warning));
});

it('without a quorum that stores entries, `health --writes`, the metric and the log report it, and reads stay healthy', async () => {
  await using cluster = await Cluster.start(HostedNode, 3, { RAFT_ELECTION_MS: '2000-4000' });
  const leader = await cluster.settled();
  const { lastIndex } = await leader.status();
  expect(await quorate(leader, 'health --writes')).toMatchObject({ code: 0 });
  expect(await leader.status()).toMatchObject({ lastIndex, keys: 0 });
  for (const node of cluster.nodes.filter((one) => one !== leader)) {
    await rm(node.volumeDir, { recursive: true });
    await eventually(async () => expect((await node.status()).storageFault).not.toBeNull());
  }
  await quorate(leader, 'set a 1 --timeout=1s');
  await eventually(async () =>
    expect(await (await leader.fetch('/metrics')).text()).toContain('tolerated_failures -1'),
  );
  await eventually(() => expect(leader.output.match(/but stores no entries/g)).toHaveLength(2));
  expect(await quorate(leader, 'health --writes --timeout=2s')).toMatchObject({ code: 1 });
  expect(await quorate(leader, 'health')).toMatchObject({ code: 0 });
  await statusShows(leader, 'No quorum', 'but stores no entries');
  await success(leader.fetch('/health/ready'));
});

it('`status` and the log warn about a member that skips commands', async () => {
  const [n1, n2] = await startThree();
  await n2.stop();
  await n2.start({ RAFT_SKIP_COMMANDS: '900/1' });
  const warning = 'n2 has RAFT_SKIP_COMMANDS=900/1';
  await statusShows(n1, '3 of 3', warning);
  await eventually(() => expect(n2.output).toContain(warning));
});

it('`status` shows a learner, and advises its promotion only while it is running', async () => {
  const [n1, , n3] = await startThree();
  await success(n1.fetch('/members/n3/demote', { method: 'POST' }));
  await statusShows(n1, 'tolerates 0 more', 'quorate members promote n3');
  await statusShows(n1, 'n3    learner');
  await n3.stop();
  const { errors } = await quorate(n1, 'status');
  expect(errors).toContain('n3 is a learner');
  expect(errors).not.toContain('promote');
});

it('`status` and `members` report that a node was removed while it was down', async () => {
  const [n1, n2, n3] = await startThree();
  await n3.stop();
  await quorate(n1, 'members remove n3');
  // A new leader does not notify the nodes that its predecessor has removed.
  await quorate(n1, 'transfer n2');
  await quorate(n2, 'health');
  await n3.start();
  for (const command of ['status', 'members']) {
    const { code, output, errors } = await quorate(n3, command);
    expect([code, ...output.match(/^n\d/gm)!]).toEqual([0, 'n1', 'n2']);
    expect(errors).toContain('n3 has been removed');
  }
});

it('`health` without a quorum names the unreachable voters, not the running node', async () => {
  const [n1, n2, n3] = await startThree();
  await Promise.all([n2.stop(), n3.stop()]);
  await eventually(async () => {
    const { code, errors } = await quorate(n1, 'health --timeout=300ms');
    expect(code).toBe(1);
    expect(errors).toMatch(/n1 is running.* n2, n3\./);
    expect(errors).not.toContain('No response from');
  });
});

it('a command that fails without a quorum names the unreachable voters', async () => {
  const [n1, n2, n3] = await startThree();
  await Promise.all([n2.stop(), n3.stop()]);
  for (const command of ['set a b', 'get a', 'members remove n3', 'transfer']) {
    await eventually(async () => {
      const { code, errors } = await quorate(n1, `${command} --timeout=300ms`);
      expect(code).not.toBe(0);
      expect(errors).toMatch(/n1 is running, but cannot reach n2, n3\..* See `quorate status`/);
      expect(errors).toMatch(/Connection from n1 to n2: .*ECONNREFUSED/);
      expect(errors).not.toContain('Send the request there');
    });
  }
  await statusShows(n1, 'No quorum', 'Connection from n1 to n2: ');
});

it('`status` warns about the members that lack RAFT_HOLD_FEATURES', async () => {
  const [n1, n2] = await startThree();
  await n2.stop();
  await n2.start({ RAFT_HOLD_FEATURES: 'on' });
  await statusShows(
    n1,
    'holds back no feature',
    'RAFT_HOLD_FEATURES is on at n2, but not at n1, n3.',
  );
});

/** An empty node with free ports. */
async function startSpare(env: NodeJS.ProcessEnv) {
  const cluster = await Cluster.prepare(HostedNode, 1, env);
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  await cluster.nodes[0]!.start();
  return cluster.nodes[0]!;
}

async function replaceRunningVoter() {
  const [n1, n2, n3] = await startThree();
  await n3.stop();
  await quorate(n1, 'members remove n3');
  const duplicate = await startSpare({ RAFT_NODE_ID: 'n2' });
  const added = await quorate(n1, `members add n2 127.0.0.1:${duplicate.raftPort}`);
  expect(added.code).toBe(0);
  await statusShows(n1, '2 of 2 voters');
  return { n1, n2, duplicate, warning: added.errors };
}

it('`members add` and the log warn that a member was replaced, with a command that undoes it', async () => {
  const { n1, n2, duplicate, warning } = await replaceRunningVoter();
  const undo = `members add n2 127.0.0.1:${n2.raftPort}`;
  for (const text of [warning, n1.output]) expect(text).toContain(`\`quorate ${undo}\``);
  expect(await quorateAt(`${n2.url},${n1.url}`, undo.split(' '))).toMatchObject({ code: 0 });
  await duplicate.stop();
  await statusShows(n2, '2 of 2 voters');
});

it('`/join` and `changeMembers` return the warning about a replaced member, and none for a retry', async () => {
  const [n1, n2] = await startThree();
  const duplicate = await startSpare({ RAFT_NODE_ID: 'n2' });
  const join = () => success(n1.fetch(`/join?nodeId=n2&raftPort=${duplicate.raftPort}`));
  const replaced = ({ raftPort }: HostedNode) => ({
    warnings: [containing(`has replaced the member n2 at 127.0.0.1:${raftPort}`)],
  });
  expect(await join()).toMatchObject(replaced(n2));
  await statusShows(n1, '3 of 3 voters');
  expect(await join()).not.toHaveProperty('warnings');
  const undo = await quorate(n1, `members add n2 127.0.0.1:${n2.raftPort} --json`);
  expect(JSON.parse(undo.output)).toMatchObject(replaced(duplicate));
});

it('a `/join` that replaces the contacted member times out with the warning, and logs it', async () => {
  await using cluster = await Cluster.start(HostedNode, 3, { RAFT_ELECTION_MS: '1000-2000' });
  const leader = await cluster.settled();
  const follower = cluster.nodes.find((node) => node !== leader)!;
  const { raftPort } = await startSpare({ RAFT_NODE_ID: follower.id });
  const response = await follower.fetch(`/join?nodeId=${follower.id}&raftPort=${raftPort}`);
  const undo = `quorate members add ${follower.id} 127.0.0.1:${follower.raftPort}`;
  expect(await response.json()).toMatchObject({ outcome: 'unknown', message: containing(undo) });
  expect(follower.output).toContain(undo);
});

it('`status` does not mistake a replaced node for the member with its id', async () => {
  const { n1, n2, duplicate } = await replaceRunningVoter();
  const { configurationIndex } = await n2.status();
  for (const urls of [n2.url, `${n2.url},${n1.url}`, `${n1.url},${n2.url},${duplicate.url}`]) {
    const { output } = await quorateAt(urls, ['status', '--json']);
    expect(output).not.toContain(`"configurationIndex":${configurationIndex},`);
  }
  await statusShows(n2, '2 of 2 voters', 'has been replaced');
});

it('`status` says that the node at the URL of a member belongs to another cluster', async () => {
  const [n1, , n3] = await startThree();
  await n3.stop();
  await n3.start({
    RAFT_VOLUME_DIR: `${n3.volumeDir}-other`,
    RAFT_BOOTSTRAP: 'on',
    RAFT_SERVER_PORT: String(await freePorts(1)),
  });
  await statusShows(n1, '2 of 3 voters', 'n3 responds, but belongs to another cluster');
  expect((await quorate(n1, 'status')).errors).not.toMatch(/Add its URL|may be down/);
});

it('a node warns that it listens on another port than it advertises, and `status` says who cannot reach it', async () => {
  const [n1, n2, n3] = await startThree();
  await Promise.all([n1.stop(), n2.stop(), n3.stop()]);
  const RAFT_INITIAL_MEMBERS = [n1, n2, n3].map((n) => `${n.id}=127.0.0.1:${n.raftPort}`).join();
  await n1.start({ RAFT_INITIAL_MEMBERS });
  await n2.start({ RAFT_INITIAL_MEMBERS, RAFT_SERVER_PORT: String(await freePorts(1)) });
  expect.soft(n2.output).toContain('Unless that port is mapped');
  expect(n1.output).not.toContain('RAFT_SERVER_PORT');
  await statusShows(n1, 'No quorum', `n1 cannot reach n2 at 127.0.0.1:${n2.raftPort}, n3 at`);
});

it('`status` says why the leader cannot connect to a running member, also with a quorum', async () => {
  const [n1, n2, n3] = await startThree();
  await n3.stop();
  const RAFT_INITIAL_MEMBERS = [n1, n2, n3].map((n) => `${n.id}=127.0.0.1:${n.raftPort}`).join();
  await n3.start({ RAFT_INITIAL_MEMBERS, RAFT_SERVER_PORT: String(await freePorts(1)) });
  await statusShows(n1, '2 of 3 voters', ` to n3: 127.0.0.1:${n3.raftPort}: `);
});

it('`members add` warns if the quota of the new member leaves the store full', async () => {
  const [n1, n2] = await startThree();
  for (const key of 'abc') {
    await success(n1.fetch(`/kv/${key}`, { method: 'PUT', body: 'x'.repeat(500_000) }));
  }
  const n4 = await startSpare({ RAFT_NODE_ID: 'n4', QUORATE_QUOTA: '1MiB' });
  expect(await quorate(n2, `members add n4 127.0.0.1:${n4.raftPort} --learner`)).toMatchObject({
    code: 0,
    errors: containing('give n4 more memory or a higher QUORATE_QUOTA'),
  });
});

it('a membership command says if it leaves fewer than three voters', async () => {
  const [n1, , n3] = await startThree();
  expect((await quorate(n1, 'members remove n3')).output).toContain('tolerates no failure');
  expect((await quorate(n1, `members add n3 127.0.0.1:${n3.raftPort}`)).output).not.toContain(
    'tolerates',
  );
});
