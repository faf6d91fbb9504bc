import { lookup } from 'node:dns/promises';
import { NodeStatus } from '@quorate/contract';
import { expect, it, onTestFinished, vi } from 'vitest';
import { connect } from '../connect.js';
import { after, FakeCluster, systemError } from '../test/fake-cluster.js';
import { pause } from '../time/pause.js';

const urls = 'http://n1,http://n2,http://n3';
const lookupResource = 'GetAddrInfoReqWrap';
const connectTimeoutMs = 10_000;

/** As in Node.js, a lookup outlives an aborted request, and counts towards the connect timeout. */
function withLookups(lookupMs: (host: string) => number) {
  const cluster = new FakeCluster();
  const connected = new Set<string>();
  const lookups = { pending: 0, begun: 0 };
  const resources = vi
    .spyOn(process, 'getActiveResourcesInfo')
    .mockImplementation(() => (lookups.pending > 0 ? [lookupResource] : []));
  onTestFinished(() => resources.mockRestore());
  async function fetch(url: string, init: RequestInit) {
    const { hostname } = new URL(url);
    const ms = connected.has(hostname) ? 0 : lookupMs(hostname);
    if (ms > 0) {
      lookups.begun++;
      lookups.pending++;
      setTimeout(() => lookups.pending--, ms);
      await pause(Math.min(ms, connectTimeoutMs), { signal: init.signal! });
      init.signal!.throwIfAborted();
      if (ms > connectTimeoutMs) throw systemError('UND_ERR_CONNECT_TIMEOUT');
      connected.add(hostname);
    }
    return cluster.fetch(url, init);
  }
  return { cluster, lookups, client: (given = urls) => connect(given, { fetch }) };
}

it('Node.js lists a pending lookup under the name that the client looks for', async () => {
  const found = lookup('localhost');
  expect(process.getActiveResourcesInfo()).toContain(lookupResource);
  await found;
});

it('a call waits for slow lookups, and adds none of its own', async () => {
  const { client, lookups } = withLookups(() => 9000);
  expect(await after(9100, client().get('a'))).toBe('a');
  expect(lookups.begun).toBe(3);
});

it('a call to one URL waits for a slow lookup', async () => {
  const { client } = withLookups(() => 9000);
  expect(await after(9100, client('http://n1').set('a', '1'))).toMatchObject({ index: 1 });
});

it('a call uses another URL while a lookup is pending', async () => {
  const { client } = withLookups((host) => (host === 'n3' ? 3000 : 60_000));
  expect(await after(3100, client().get('a'))).toBe('a');
});

it('a slow lookup does not delay the status of a cluster without a leader', async () => {
  const { client, cluster } = withLookups((host) => (host === 'n3' ? 0 : 60_000));
  cluster.intercept = ({ node, route }) =>
    route === 'GET /status' ? cluster.status(node, { leader: null }) : undefined;
  expect(await after(2100, client().get('a', { consistency: 'bounded' }))).toBe('a');
});

it.each([
  [1000, 'timeout'],
  [40_000, 'unreachable'],
])("a call names the lookups at the caller's timeout of %i ms", async (timeoutMs, code) => {
  const { client, lookups } = withLookups(() => 60_000);
  const call = client().set('a', '1', { timeoutMs });
  expect(await after(timeoutMs - 100, call)).toBe('open');
  expect(await after(200, call)).toMatchObject({
    code,
    outcome: 'not-applied',
    message: expect.stringContaining('The DNS lookup of n1, n2, n3 has not completed') as string,
  });
  expect(lookups.begun).toBe(3);
});

it.each([
  ['ECONNREFUSED', 0],
  ['ECONNREFUSED', 5000],
  ['ENOTFOUND', 5000],
])('a call fails with %s as soon as lookups of %i ms have ended', async (code, ms) => {
  const { client, cluster } = withLookups(() => ms);
  cluster.intercept = () => systemError(code);
  expect(await after(ms + 100, client().get('a'))).toMatchObject({ code: 'unreachable' });
});

it('silent nodes fail a first call before its timeout, and no lookup is blamed', async () => {
  const { client, cluster } = withLookups(() => 0);
  cluster.intercept = () => 'silence';
  expect(await after(8200, client().get('a'))).toMatchObject({
    code: 'unreachable',
    message: expect.not.stringContaining('DNS') as string,
  });
});

it("memberStatuses waits for a member's slow lookup, but not for a silent member", async () => {
  const { client, cluster, lookups } = withLookups((host) => ({ n1: 1000, n2: 7000 })[host] ?? 0);
  const anyStatus = vi
    .spyOn(NodeStatus, 'safeParse')
    .mockImplementation((data) => ({ success: true, data: data as NodeStatus }));
  onTestFinished(() => anyStatus.mockRestore());
  cluster.intercept = ({ node }) => (node === 'n3' ? 'silence' : undefined);
  expect(await after(12_500, client().memberStatuses())).toMatchObject([
    { status: { id: 'n1' } },
    { status: { id: 'n2' } },
    { error: { code: 'timeout' } },
  ]);
  expect(lookups.begun).toBe(2);
});
