import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { eventually, temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest';
import { containing, passOn, serving } from './fixtures.js';
import { quorateAt } from './quorate.js';

let cluster: Cluster<HostedNode>;
let leader: HostedNode;

beforeAll(async () => {
  cluster = await Cluster.start(HostedNode, 3, { ...quickElections, QUORATE_CHAOS: 'on' });
  return () => cluster[Symbol.asyncDispose]();
});
beforeEach(async () => {
  leader = await cluster.settled();
});

/** A port that leads to the nodes in turn. The URLs that they publish cannot be reached, as outside of containers. */
function portFor(nodes: readonly HostedNode[]): Promise<string> {
  let turn = 0;
  return serving((request, response) => {
    const { url } = nodes[turn++ % nodes.length]!;
    if (request.url !== '/status') passOn(request, response, url);
    else {
      fetch(`${url}/status`)
        .then(({ body }) => text(body!))
        .then((status) => response.end(status.replaceAll(/http:[^"]+/g, 'http://127.0.0.1:1')))
        .catch(() => response.destroy());
    }
  });
}

async function cutOffFollower(): Promise<HostedNode> {
  const node = cluster.nodes.find((each) => each !== leader)!;
  await node.cutOff(cluster.nodes);
  onTestFinished(async () => {
    await node.fetch('/faults', { method: 'DELETE' });
  });
  return node;
}

/** Runs a command that must succeed, and returns the index that it prints. */
async function indexOf(urls: string, ...args: string[]): Promise<number> {
  const { output, errors } = await quorateAt(urls, [...args, '--json']);
  expect(errors).toBe('');
  return (JSON.parse(output) as { index: number }).index;
}

it('each backup through a balancer has the latest write', async () => {
  const balancer = await portFor(cluster.nodes);
  for (const night of ['1', '2', '3', '4']) {
    const written = await indexOf(leader.url, 'set', 'night', night);
    expect(
      await indexOf(balancer, 'snapshot', join(temporaryFolder(onTestFinished), night)),
    ).toBeGreaterThanOrEqual(written);
  }
});

it('a cut-off node gives a backup only with --stale', async () => {
  const port = await portFor([await cutOffFollower()]);
  const written = await indexOf(leader.url, 'set', 'missed', '1');
  const file = join(temporaryFolder(onTestFinished), 'backup');
  expect(await quorateAt(port, ['snapshot', file, '--timeout=300ms'])).toMatchObject({
    code: 1,
    errors: containing('--stale'),
  });
  expect(await indexOf(port, 'snapshot', file, '--stale')).toBeLessThan(written);
});

it('`health` ends with code 1 where no quorum answers', async () => {
  const port = await portFor([await cutOffFollower()]);
  expect(await quorateAt(port, ['health', '--timeout=300ms'])).toMatchObject({
    code: 1,
    output: '',
  });
  expect(await quorateAt(leader.url, ['health'])).toMatchObject({ code: 0 });
});

it('a write and a read succeed although the first node is cut off', async () => {
  const urls = `${(await cutOffFollower()).url},${leader.url}`;
  expect(await quorateAt(urls, ['set', 'cut', '1'])).toMatchObject({ code: 0, errors: '' });
  expect(await quorateAt(urls, ['get', 'cut'])).toMatchObject({ code: 0, output: '1' });
});

it('`status` reports nodes behind mapped ports', async () => {
  const ports = await Promise.all(cluster.nodes.map((node) => portFor([node])));
  const { output } = await quorateAt(ports.join(), ['status']);
  expect(output.match(/^n\d +[\w-]+ +\d/gm)).toHaveLength(3);
});

it('`status` says why a member has no answer, and what to do behind a proxy', async () => {
  const { errors } = await quorateAt(await portFor([leader]), ['status']);
  expect(errors.match(/^n\d: No response from .* name a URL for each member/gm)).toHaveLength(2);
});

it('`status` counts the voters that only the leader can reach as available', () =>
  eventually(async () => {
    const { output } = await quorateAt(await portFor([leader]), ['status']);
    expect(output).toContain('3 of 3 voters');
  }));

it('`status` does not count a voter that is running but partitioned', async () => {
  await cutOffFollower();
  await eventually(async () =>
    expect((await quorateAt(leader.url, ['status'])).output).toContain('2 of 3 voters'),
  );
});

it('`members` removes a node, adds it as a learner, and promotes and demotes it', async () => {
  const { id, raftPort } = cluster.nodes.find((each) => each !== leader)!;
  const membersAfter = async (...args: string[]) => {
    await indexOf(leader.url, 'members', ...args);
    return (await quorateAt(leader.url, ['members'])).output;
  };
  expect(await membersAfter('remove', id)).not.toContain(id);
  expect(await membersAfter('add', id, `127.0.0.1:${raftPort}`, '--learner')).toMatch(
    new RegExp(`${id} +learner`),
  );
  expect(await membersAfter('promote', id)).toMatch(new RegExp(`${id} +voter`));
  expect(await membersAfter('demote', id)).toMatch(new RegExp(`${id} +learner`));
  expect(await membersAfter('promote', id)).toMatch(new RegExp(`${id} +voter`));
});
