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

function acceptAnyStatus(): void {
  const anyStatus = vi
    .spyOn(NodeStatus, 'safeParse')
    .mockImplementation((data) => ({ success: true, data: data as NodeStatus }));
  onTestFinished(() => anyStatus.mockRestore());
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
  [1000, 'timeout', 3],
  [35_000, 'unreachable', 12],
])('a call names the lookups at its timeout of %i ms', async (timeoutMs, code, maxLookups) => {
  const { client, lookups } = withLookups(() => 60_000);
  const call = client().set('a', '1', { timeoutMs });
  expect(await after(timeoutMs - 100, call)).toBe('open');
  expect(await after(200, call)).toMatchObject({
    code,
    outcome: 'not-applied',
    message: expect.stringContaining('The DNS lookup of n1, n2, n3 may still be pending') as string,
  });
  expect(lookups.begun).toBeLessThanOrEqual(maxLookups);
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
  acceptAnyStatus();
  cluster.intercept = ({ node }) => (node === 'n3' ? 'silence' : undefined);
  expect(await after(12_500, client().memberStatuses())).toMatchObject([
    { status: { id: 'n1' } },
    { status: { id: 'n2' } },
    { error: { code: 'timeout' } },
  ]);
  expect(lookups.begun).toBe(2);
});

it("the application's lookups delay the replacement of a silent connection by at most 10 s", async () => {
  const { client, cluster, lookups } = withLookups(() => 0);
  lookups.pending = Infinity;
  const db = client('http://n1');
  await after(2100, db.get('a'));
  cluster.intercept = () => 'silence';
  const call = db.get('a', { timeoutMs: 60_000 });
  await after(1000, call);
  cluster.intercept = () => undefined;
  expect(await after(12_000, call)).toBe('a');
});

it("the application's lookups delay the report on a silent member by at most 10 s", async () => {
  const { client, cluster, lookups } = withLookups(() => 0);
  lookups.pending = Infinity;
  acceptAnyStatus();
  cluster.intercept = ({ node }) => (node === 'n3' ? 'silence' : undefined);
  const statuses = await after(13_100, client().memberStatuses({ timeoutMs: 60_000 }));
  expect(statuses).toMatchObject([{ status: {} }, { status: {} }, { error: { code: 'timeout' } }]);
});
