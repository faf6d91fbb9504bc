import { createServer } from 'node:http';
import type { MemberChanges, NodeStatus, Probed, Written } from '@quorate/contract';
import { freePorts, listenOnFreePort, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

let cluster: Cluster<HostedNode>;
let n1: HostedNode;
let others: HostedNode[];

beforeAll(async () => {
  cluster = await Cluster.prepare(HostedNode, 4);
  [n1, ...others] = cluster.nodes as [HostedNode, ...HostedNode[]];
  await Promise.all(cluster.nodes.map((node) => node.start()));
});
afterAll(() => cluster[Symbol.asyncDispose]());

const post = (node: HostedNode, path: string, body: object) =>
  node.fetch(path, {
    method: 'POST',
    body: JSON.stringify(body),
    headers: { 'content-type': 'application/json' },
  });
const change = (node: HostedNode, changes: MemberChanges) =>
  post(node, '/members/changes', changes);
const addressOf = ({ raftPort }: HostedNode) => `127.0.0.1:${raftPort}`;
const add = (node: HostedNode) => ({ type: 'add', id: node.id, address: addressOf(node) }) as const;
const rolesIn = ({ members }: NodeStatus) => members.map(({ id, role }) => `${id} ${role}`);

// Each test starts with the state in which the previous one has ended.

describe('POST /probe', () => {
  const probe = (address: string) => post(n1, '/probe', { address });

  it('returns the identity of the node at an address, and that it has no cluster', async () => {
    const [n2] = others;
    const found = await success<Probed>(probe(addressOf(n2!)));
    expect(found).toMatchObject({ id: 'n2', clusterId: null, url: n2!.url });
    expect(found.incarnation).not.toBe('');
  });

  it('does not reveal whether another server listens at an address', async () => {
    const otherServer = createServer();
    const port = await listenOnFreePort(otherServer);
    const answerAt = async (address: string) => {
      const { message, ...body } = await failure(probe(address), 422, 'peer-unreachable');
      return { ...body, message: message.replace(address, 'ADDRESS'), at: performance.now() };
    };
    const [closed, open] = await Promise.all([
      answerAt(`127.0.0.1:${await freePorts(1)}`),
      answerAt(`127.0.0.1:${port}`),
    ]);
    otherServer.close();
    expect(open).toEqual({ ...closed, at: expect.closeTo(closed.at, -3) as number });
    // Operators see the difference in the log.
    expect(n1.output).toContain('ECONNREFUSED');
    expect(n1.output).toContain('no compatible Raft node');
  });

  it('refuses what is not an address', async () => {
    await failure(probe('nowhere'), 400, 'invalid-argument');
  });
});

describe('POST /members/changes', () => {
  it('makes several changes in one joint configuration', async () => {
    await success(n1.fetch('/bootstrap', { method: 'POST' }));
    const [n2, n3] = others as [HostedNode, HostedNode];
    const promotions = [n2, n3].map(({ id }) => ({ type: 'promote', id }) as const);
    const changes = [add(n2), add(n3), ...promotions];
    const { index } = await success<Written>(change(n1, { changes }));
    const status = await n1.status();
    expect(status).toMatchObject({ configurationIndex: index, outgoing: null });
    expect(rolesIn(status)).toEqual(['n1 voter', 'n2 voter', 'n3 voter']);
    await cluster.settled([n1, n2, n3]);
  });

  it('a node that joins with learner=true stays a learner', async () => {
    const n4 = others[2]!;
    const join = `/join?nodeId=n4&raftPort=${n4.raftPort}`;
    expect((await failure(n1.fetch(`${join}&learner=maybe`), 400)).message).toContain('learner');
    await success(n1.fetch(`${join}&learner=true`));
    const write = () => success<Written>(n1.fetch('/set?key=a&value=x'));
    const { index } = await write();
    await until('n4 has caught up', async () => (await n4.status()).appliedIndex >= index);
    await write();
    expect(rolesIn(await n1.status())).toContain('n4 learner');
  });

  it('replaces a voter in one step, at any node', async () => {
    const n3 = others[1]!;
    const { configurationIndex } = await n1.status();
    const changes = [
      { type: 'promote', id: 'n4' },
      { type: 'remove', id: 'n2' },
    ] as const;
    await success(change(n3, { changes: [...changes], expectedIndex: configurationIndex }));
    const roles = await until('n3 knows the new members', async () => {
      const roles = rolesIn(await n3.status());
      return roles.includes('n4 voter') ? roles : null;
    });
    expect(roles).toEqual(['n1 voter', 'n3 voter', 'n4 voter']);
  });

  it('changes nothing if the configuration has changed meanwhile, or if one change is impossible', async () => {
    const before = await n1.status();
    const stale = { changes: [{ type: 'demote', id: 'n4' } as const], expectedIndex: 1 };
    await failure(change(n1, stale), 409, 'configuration-changed');
    const unknown = { type: 'remove', id: 'n9' } as const;
    await failure(change(n1, { changes: [...stale.changes, unknown] }), 404, 'unknown-member');
    const invalid = { changes: [{ type: 'explode', id: 'n4' }] };
    await failure(post(n1, '/members/changes', invalid), 400, 'bad-request');
    await failure(change(n1, { changes: [] }), 400, 'bad-request');
    expect((await n1.status()).members).toEqual(before.members);
  });
});
