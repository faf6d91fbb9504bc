import { once } from 'node:events';
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it, onTestFinished } from 'vitest';
import { RawChannel } from './raw-channel.js';

async function greeted({ url }: { url: string }, headers?: Record<string, string>) {
  const channel = await RawChannel.open(url, headers);
  expect(await channel.ask('GET /hello')).toMatchObject({
    status: 200,
    json: { isLeaving: false },
  });
  return channel;
}

const write = { operations: [{ type: 'set', key: 'a', value: '' }] };

it('a node pushes a new leader and its own unreadiness, but nothing twice, and only after a hello', async () => {
  await using cluster = await Cluster.start(HostedNode, 3, {
    QUORATE_CHAOS: 'on',
    ...quickElections,
  });
  const [first, second, third] = cluster.nodes as [HostedNode, HostedNode, HostedNode];
  await cluster.makeLeader(first);
  const [channel, plain] = [await greeted(third), await RawChannel.open(third.url)];
  await cluster.makeLeader(second);
  await until('the leader is pushed', () => channel.reports.at(-1)?.leader?.id === second.id);
  await third.cutOff([first, second]);
  await until('the unreadiness is pushed', () => channel.reports.at(-1)?.unreadiness);
  const news = channel.reports.map((report) => JSON.stringify({ ...report, commitIndex: 0 }));
  expect(news.filter((one, i) => one === news[i - 1])).toEqual([]);
  expect(await plain.ask('GET /locks?consistency=local')).not.toBeNull();
  expect(plain.reports).toEqual([]);
});

it('a node reports a member that it cannot reach, until that member returns', async () => {
  await using cluster = await Cluster.start(HostedNode, 3);
  const leader = await cluster.settled();
  const lost = cluster.nodes.find((node) => node !== leader)!;
  const channel = await greeted(leader);
  await lost.stop();
  await until('the member is pushed', () => channel.reports.at(-1)?.unreachable?.includes(lost.id));
  expect(await leader.status()).toMatchObject({ unreachable: [lost.id] });
  expect(await channel.ask('POST /leases/renew', { ids: [1] })).toMatchObject({
    json: { unreachable: [lost.id] },
  });
  await lost.start();
  await until('its return is pushed', () => channel.reports.at(-1)?.unreachable?.length === 0);
});

it('a stopping node asks its clients to move, still responds meanwhile, and ends with a Close frame', async () => {
  await using cluster = await Cluster.start(HostedNode, 3);
  const leader = await cluster.settled();
  const channel = await greeted(leader);
  const closed = once(channel.socket, 'close');
  const stopped = leader.stop();
  expect(await channel.ask('GET /hello')).toMatchObject({ json: { isLeaving: true } });
  await stopped;
  expect(channel.reports[0]).toMatchObject({ isLeaving: true });
  expect((await closed)[0]).toBe(1001);
});

it('a node stops within its limit, although a client stays and its followers hang', async () => {
  await using cluster = await Cluster.start(NodeProcess, 3, quickElections);
  const leader = await cluster.settled();
  const followers = cluster.nodes.filter((node) => node !== leader);
  const channel = await greeted(leader);
  try {
    for (const node of followers) node.signal('SIGSTOP');
    void channel.ask('POST /batch', write);
    // Beyond the limit, the code is 1.
    expect(await leader.end('SIGTERM')).toMatchObject({ code: 0 });
  } finally {
    for (const node of followers) node.signal('SIGCONT');
  }
});

it('a revoked token gets no more reports', async () => {
  const dir = temporaryFolder(onTestFinished);
  const tokenOf = (name: string) => `${name}-3f9c0a7b1d2e4c5f6a8b3f9c0a7b1d2e`;
  const headersOf = (name: string) => ({ authorization: `Bearer ${tokenOf(name)}` });
  const grant = (...names: string[]) => {
    writeFileSync(
      join(dir, 'new'),
      names.map((name) => `operator ${tokenOf(name)} ${name}\n`).join(''),
    );
    renameSync(join(dir, 'new'), join(dir, 'tokens'));
  };
  grant('kept', 'revoked');
  await using cluster = await Cluster.prepare(HostedNode, 1);
  const [node] = cluster.nodes as [HostedNode];
  await node.start({ QUORATE_TOKENS_FILE: join(dir, 'tokens') });
  const [kept, revoked] = [
    await greeted(node, headersOf('kept')),
    await greeted(node, headersOf('revoked')),
  ];
  grant('kept');
  await until('the token is revoked', async () => !(await revoked.ask('GET /hello'))?.status);
  await node.fetch('/bootstrap', { method: 'POST', headers: headersOf('kept') });
  await until('the leader is pushed', () => kept.reports.at(-1)?.leader);
  await revoked.ask('GET /hello');
  expect(revoked.reports).toEqual([]);
});
