import { cp } from 'node:fs/promises';
import { ElectionStarted, type NodeStatus, type Written } from '@quorate/contract';
import { freePorts, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

let cluster: Cluster<HostedNode>;
let leader: HostedNode;
let followers: HostedNode[];

async function takeStock(): Promise<void> {
  leader = await cluster.settled();
  followers = cluster.nodes.filter((node) => node !== leader);
}

beforeAll(async () => {
  cluster = await Cluster.start(HostedNode, 3);
  await takeStock();
});

afterAll(() => cluster[Symbol.asyncDispose]());

const post = (node: HostedNode, path: string) => node.fetch(path, { method: 'POST' });
const roleOf = async (node: HostedNode, id: string) =>
  (await node.status()).members.find((member) => member.id === id)?.role;

describe('GET /metrics', () => {
  async function figures(node: HostedNode): Promise<Map<string, number>> {
    const answer = await node.fetch('/metrics');
    expect(answer.headers.get('content-type')).toMatch(/^text\/plain; version=0\.0\.4/);
    const lines = (await answer.text()).trimEnd().split('\n');
    return new Map(
      lines
        .filter((line) => !line.startsWith('#'))
        .map((line) => {
          const [, name = '', value] = /^(\S+) (\S+)$/.exec(line) ?? [];
          expect(Number(value), line).not.toBeNaN();
          return [name, Number(value)];
        }),
    );
  }

  it('has the counters of the node in the format of Prometheus', async () => {
    const before = await figures(leader);
    await success(leader.fetch('/set?key=a&value=x'));
    await (await leader.fetch('/get?key=a')).text();
    // The followers alone can commit the entry.
    const after = await until("the leader's own log write is counted", async () => {
      const [now, writes] = [await figures(leader), 'quorate_log_write_duration_seconds_count'];
      return now.get(writes)! > before.get(writes)! ? now : null;
    });
    const grown = (name: string) => (after.get(name) ?? 0) - (before.get(name) ?? 0);
    expect(grown('quorate_proposals_total')).toBe(1);
    expect(grown('quorate_proposal_duration_seconds_count')).toBe(1);
    expect(grown('quorate_proposal_duration_seconds_bucket{le="+Inf"}')).toBe(1);
    expect(grown('quorate_reads_total{consistency="linearizable"}')).toBe(1);
    expect(grown('quorate_messages_sent_total{type="append-request"}')).toBeGreaterThan(0);
    expect(grown('quorate_peer_sent_bytes_total')).toBeGreaterThan(0);
    expect(after.get('quorate_role{role="leader"}')).toBe(1);
    expect(after.get('quorate_ready')).toBe(1);
    expect(after.get('quorate_keys')).toBe(1);
    expect(after.get('quorate_storage_fault{fault="full"}')).toBe(0);
    expect(grown('quorate_http_requests_total{route="/set",status="2xx"}')).toBe(1);
  });

  it('has the members, and how many of them may fail', async () => {
    const now = await until('all nodes are connected', async () => {
      const found = await figures(leader);
      return found.get('quorate_connected_peers') === 2 ? found : null;
    });
    expect(now.get('quorate_members')).toBe(3);
    expect(now.get('quorate_voters')).toBe(3);
    expect(now.get('quorate_tolerated_failures')).toBe(1);
  });

  it('has each counter of failures before the first failure, so that alerts see it', async () => {
    const now = await figures(followers[0]!);
    const counters = [
      'quorate_proposals_failed_total{code="leadership-lost"}',
      'quorate_reads_failed_total{code="stale"}',
      'quorate_snapshots_failed_total{attempt="take"}',
      'quorate_http_requests_total{route="/kv/*",status="5xx"}',
    ];
    expect(counters.map((name) => now.get(name))).toEqual([0, 0, 0, 0]);
  });
});

describe('POST /leadership/transfer', () => {
  it('transfers leadership to the voter in the query or in the body', async () => {
    const [first] = followers;
    const status = await success<NodeStatus>(post(leader, `/leadership/transfer?to=${first!.id}`));
    expect(status).toMatchObject({ role: 'follower', leader: { id: first!.id } });
    await takeStock();
    expect(leader).toBe(first);
    const next = followers[0]!;
    const body = new URLSearchParams({ to: next.id });
    await success(leader.fetch('/leadership/transfer', { method: 'POST', body }));
    await takeStock();
    expect(leader).toBe(next);
  });

  it('works at any node, and refuses a node that is not a voter', async () => {
    const [asked, next] = followers;
    const path = '/leadership/transfer';
    await failure(post(asked!, `${path}?forward=false`), 421, 'not-leader');
    for (const node of cluster.nodes) {
      await failure(post(node, `${path}?to=nobody`), 404, 'unknown-member');
    }
    const status = await success<NodeStatus>(post(asked!, `${path}?to=${next!.id}`));
    expect(status).toMatchObject({ id: leader.id, leader: { id: next!.id } });
    await takeStock();
    expect(leader).toBe(next);
  });
});

it('POST /election makes another node the leader, although there is one', async () => {
  const [challenger] = followers as [HostedNode];
  const { term } = await leader.status();
  const answer = await post(challenger, '/election');
  expect(answer.status).toBe(202);
  expect(ElectionStarted.parse(await answer.json())).toEqual({ term: term + 1 });
  await until('the node leads', async () => (await challenger.status()).role === 'leader');
  await until('the request is logged', () => challenger.output.includes('election requested'));
  await takeStock();
});

it("a node on a copy of a member's volume is refused, logged and listed in the status, and the member continues", async () => {
  const [member] = followers as [HostedNode];
  const { id, volumeDir: original } = member;
  const volumeDir = `${original}-copy`;
  await member.stop();
  await cp(original, volumeDir, { recursive: true });
  await member.start();
  await takeStock();

  const port = await freePorts(2);
  await using copy = new HostedNode({ id, httpPort: port, raftPort: port + 1, volumeDir });
  await copy.start();
  const address = `127.0.0.1:${copy.raftPort}`;
  const shown = await until('the status lists the copy', async () => {
    const { copies } = await leader.status();
    return copies.length > 0 ? copies : null;
  });
  expect(shown).toEqual([{ id, address, original: `127.0.0.1:${member.raftPort}` }]);
  expect(leader.output).toContain(`the node at ${address} runs on a copy of its volume`);
  expect((await copy.status()).leader).toBeNull();
  await success(member.fetch('/set?key=a&value=b'));
});

describe('changing a member', () => {
  it('a member can be demoted and promoted at any node, and starts no election as a learner', async () => {
    const [first, second] = followers;
    const { index } = await success<Written>(post(first!, `/members/${second!.id}/demote`));
    expect(index).toBeGreaterThan(0);
    expect(await roleOf(leader, second!.id)).toBe('learner');
    // Until the learner knows that the change is committed, it may still have to campaign.
    await until('the learner knows of the change', async () => {
      return (await second!.status()).commitIndex >= index;
    });
    await failure(post(second!, '/election'), 409, 'not-a-voter');
    await success(post(leader, `/members/${second!.id}/promote`));
    expect(await roleOf(leader, second!.id)).toBe('voter');
  });

  it('an unknown id is refused with 404 and an invalid one with 400', async () => {
    await failure(post(leader, '/members/n9/promote'), 404, 'unknown-member');
    await failure(leader.fetch('/members/n9', { method: 'DELETE' }), 404, 'unknown-member');
    await failure(post(leader, '/members/n%209/demote'), 400, 'invalid-argument');
  });

  it('a removed member refuses writes, and the others no longer list it', async () => {
    const gone = followers[1]!;
    const path = `/members/${gone.id}`;
    await failure(
      followers[0]!.fetch(`${path}?forward=false`, { method: 'DELETE' }),
      421,
      'not-leader',
    );
    await success(followers[0]!.fetch(path, { method: 'DELETE' }));
    await until('the others know of the removal', async () => {
      const statuses = await Promise.all([leader, followers[0]!].map((node) => node.status()));
      return statuses.every(({ members }) => members.length === 2);
    });
    await until('the removed node knows of the removal', async () => (await gone.status()).removed);
    await failure(gone.fetch('/kv/a', { method: 'PUT', body: 'x' }), 503, 'removed');
  });
});
