import { ErrorBody } from '@quorate/contract';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { beforeAll, expect, it } from 'vitest';
import { send } from './coordination-requests.js';
import { RawChannel } from './raw-channel.js';

let node: HostedNode;

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  node = cluster.nodes[0]!;
  return () => cluster[Symbol.asyncDispose]();
});

/** It fits into a URL, and into a request on a channel. */
const long = `START${'x'.repeat(10_000)}END`;
const get = { type: 'get', key: 'a' };

function expectOnlyStart(error: unknown, maxLength: number): void {
  const { message } = ErrorBody.parse(error);
  expect(message).toContain('START');
  expect(message).not.toContain('END');
  expect(message.length).toBeLessThanOrEqual(maxLength);
}

it.each([
  ['POST /batch', { operations: [get], [long]: 1 }],
  ['POST /batch', { operations: [{ ...get, [long]: 1 }] }],
  ['POST /leases/renew', { ids: [1], [long]: 1 }],
  ['POST /txn', { then: [get], [long]: 1 }],
  ['POST /set', { [long]: 1.5 }],
])('an error quotes only the start of a field name: %s, case %#', async (line, body) => {
  const headers = { 'content-type': 'application/json' };
  const response = await send(node, line, JSON.stringify(body), headers);
  expectOnlyStart(await response.json(), 300);
});

it.each([`/${long}`, `/states/${long}`])(
  'an error quotes only the start of a path, case %#',
  async (path) => expectOnlyStart(await (await node.fetch(path)).json(), 4096),
);

it('an error on a channel quotes only the start of an input', async () => {
  const channel = await RawChannel.open(node.url);
  const answer = await channel.ask('POST /batch', { operations: [get], [long]: 1 });
  expectOnlyStart(answer?.json, 300);
});
