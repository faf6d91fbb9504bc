import type { LeaseGranted, LeaseList, NodeStatus } from '@quorate/contract';
import { inTurn } from '@quorate/embed/internals';
import { RenewalGroups } from '@quorate/services';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { serve } from '../src/server.js';
import { RawChannel } from './raw-channel.js';

class ServedNode extends HostedNode {
  override server: HostedNode['server'] = serve();
}

let node: ServedNode;

beforeAll(async () => {
  const cluster = await Cluster.start(ServedNode, 1);
  node = cluster.nodes[0]!;
  return () => cluster[Symbol.asyncDispose]();
});

async function grant(ttlMs: number): Promise<number> {
  const response = await node.fetch(`/leases?ttlMs=${ttlMs}`, { method: 'POST' });
  return ((await response.json()) as LeaseGranted).id;
}

async function renewOverHttp(ids: number[]): Promise<unknown> {
  const init = { method: 'POST', headers: { 'content-type': 'application/json' } };
  return (await node.fetch('/leases/renew', { ...init, body: JSON.stringify({ ids }) })).json();
}

it('a renewal names the term and the configuration index of the status', async () => {
  const id = await grant(600_000);
  const { term, configurationIndex } = (await (await node.fetch('/status')).json()) as NodeStatus;
  expect(await renewOverHttp([id])).toMatchObject({ items: [{ term }], configurationIndex });
});

it('a renewal waits for a group only among 50 leases, only on a channel, and only if all its leases have 5 s left', async () => {
  const join = vi.spyOn(RenewalGroups.prototype, 'join');
  onTestFinished(() => join.mockRestore());
  const channel = await RawChannel.open(node.url);
  const renew = (...ids: number[]) => channel.ask('POST /leases/renew', { ids });
  const long = await grant(600_000);
  const { items } = (await (await node.fetch('/leases')).json()) as LeaseList;
  await Promise.all(Array.from({ length: 49 - items.length }, () => grant(600_000)));
  expect(await renew(long)).toMatchObject({ status: 200 });
  expect(join).not.toHaveBeenCalled();

  await grant(600_000);
  expect(await renew(long)).toMatchObject({ json: { items: [{ id: long }] } });
  expect(join).toHaveBeenCalledOnce();

  expect(await renewOverHttp([long])).toMatchObject({ items: [{ id: long }] });
  expect(await renew(long, await grant(4000))).toMatchObject({ status: 200 });
  expect(join).toHaveBeenCalledOnce();
});

it('a small call overtakes the pending scans, while lists and the log wait their turn', async () => {
  const channel = await RawChannel.open(node.url);
  let pending = 100;
  const scan = () => {
    // Each scan uses up a turn of the event loop.
    for (const end = performance.now() + 11; performance.now() < end;);
    pending--;
  };
  for (let count = pending; count > 0; count--) void inTurn(scan, 'scans');
  const requests = [
    channel.ask('GET /kv?key=a&consistency=local'),
    node.fetch('/kv?prefix=a&consistency=local'),
    node.fetch('/log'),
  ];
  const [atCall, ...atScans] = await Promise.all(requests.map((one) => one.then(() => pending)));
  expect(atCall).toBeGreaterThan(50);
  expect(atScans).toEqual([0, 0]);
});
