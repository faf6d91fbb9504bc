import dns from 'node:dns/promises';
import { NodeStatus } from '@quorate/contract';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Client } from '../client.js';
import { connect } from '../connect.js';
import { after, FakeCluster, systemError } from '../test/fake-cluster.js';
import { pause } from '../time/pause.js';

const lookupResource = 'GetAddrInfoReqWrap';
const connectTimeoutMs = 10_000;

/** As in Node.js, a lookup waits for a thread, outlives an aborted request, and counts towards the connect timeout. */
function withLookups({ hosts = 3, threads = 100, lookupMs, replies = {}, hasOwnLookups }: Case) {
  const cluster = new FakeCluster();
  cluster.intercept = ({ node }) => replies[node];
  const connected = new Set<string>();
  const lookups = { ms: lookupMs, localhostMs: 0, pending: 0, peak: 0, begun: 0 };
  const freeAt = new Array<number>(threads).fill(0);
  function enqueue(ms: number): number {
    const now = performance.now();
    freeAt.sort((a, b) => a - b);
    freeAt[0] = Math.max(freeAt[0]!, now) + ms;
    lookups.peak = Math.max(lookups.peak, ++lookups.pending);
    setTimeout(() => lookups.pending--, freeAt[0] - now);
    return freeAt[0] - now;
  }
  async function fetch(url: string, init: RequestInit) {
    const { hostname } = new URL(url);
    const ownMs = typeof lookups.ms === 'number' ? lookups.ms : (lookups.ms[hostname] ?? 0);
    if (ownMs > 0 && !connected.has(hostname)) {
      lookups.begun++;
      const ms = enqueue(ownMs);
      await pause(Math.min(ms, connectTimeoutMs), { signal: init.signal! });
      init.signal!.throwIfAborted();
      if (ms >= connectTimeoutMs) throw systemError('UND_ERR_CONNECT_TIMEOUT');
    }
    connected.delete(hostname);
    const response = await cluster.fetch(url, init);
    connected.add(hostname);
    return response;
  }
  const spies = [
    vi
      .spyOn(process, 'getActiveResourcesInfo')
      .mockImplementation(() => (hasOwnLookups || lookups.pending > 0 ? [lookupResource] : [])),
    vi.spyOn(dns, 'lookup').mockImplementation(() => pause(enqueue(lookups.localhostMs)) as never),
    vi
      .spyOn(NodeStatus, 'safeParse')
      .mockImplementation((data) => ({ success: true, data: data as NodeStatus })),
  ];
  const db = connect(Array.from({ length: hosts }, (_, n) => `http://n${n + 1}`).join(), { fetch });
  onTestFinished(async () => {
    await after(600_000, db.close());
    for (const spy of spies) spy.mockRestore();
  });
  return { cluster, lookups, db };
}

type World = ReturnType<typeof withLookups>;

interface Case {
  readonly hosts?: number;
  /** By default, so many that no lookup waits for another. */
  readonly threads?: number;
  readonly lookupMs: number | Readonly<Record<string, number>>;
  /** Whether the application always has a pending lookup. */
  readonly hasOwnLookups?: true;
  readonly replies?: Readonly<Record<string, Error | 'silence'>>;
  readonly before?: (world: World) => unknown;
  /** By default, a read that succeeds. */
  readonly call?: (db: Client) => Promise<unknown>;
  readonly result?: object;
  readonly openForMs?: number;
  readonly withinMs: number;
  readonly maxBegun?: number;
  readonly maxPending?: number;
}

const all = (reply: Error | 'silence') => ({ n1: reply, n2: reply, n3: reply });
const refused = systemError('ECONNREFUSED');
const unreachable = { code: 'unreachable' };
const namesLookups = {
  outcome: 'not-applied',
  message: expect.stringContaining('The DNS lookup of n1, n2, n3 may still be pending') as string,
};
const silentThird = {
  replies: { n3: 'silence' },
  call: (db) => db.memberStatuses({ timeoutMs: 60_000 }),
  result: [{ status: { id: 'n1' } }, { status: { id: 'n2' } }, { error: { code: 'timeout' } }],
} satisfies Partial<Case>;

async function readEachSecond(db: Client, seconds: number): Promise<void> {
  for (let second = 0; second < seconds; second++) await after(1000, db.get('a'));
}

/** Leaves probes whose lookups have outlasted the connect timeout, and no call. */
async function abandonLookups({ db, lookups }: World, localhostMs: number): Promise<void> {
  lookups.localhostMs = localhostMs;
  await after(connectTimeoutMs + 100, db.get('a', { timeoutMs: 1000 }));
  lookups.ms = 0;
}

const cases: Record<string, Case> = {
  'a call waits for slow lookups, and adds none of its own': {
    lookupMs: 9000,
    withinMs: 9100,
    maxBegun: 3,
  },
  'a dead first name server delays a first call by one lookup': {
    threads: 2,
    lookupMs: 5000,
    withinMs: 5100,
    maxBegun: 3,
  },
  'a call to one URL waits for a slow lookup': {
    hosts: 1,
    lookupMs: 9000,
    call: (db) => db.set('a', '1'),
    result: { index: 1 },
    withinMs: 9100,
  },
  'a call uses another URL while a lookup is pending': {
    lookupMs: { n1: 60_000, n2: 60_000, n3: 3000 },
    withinMs: 3100,
  },
  'a slow lookup does not delay the status of a cluster without a leader': {
    lookupMs: { n1: 60_000, n2: 60_000 },
    before({ cluster }) {
      cluster.intercept = ({ node, route }) =>
        route === 'GET /status' ? cluster.status(node, { leader: null }) : undefined;
    },
    call: (db) => db.get('a', { consistency: 'bounded' }),
    withinMs: 2100,
  },
  'a call names the lookups at a short timeout': {
    lookupMs: 60_000,
    call: (db) => db.set('a', '1', { timeoutMs: 1000 }),
    result: { code: 'timeout', ...namesLookups },
    openForMs: 900,
    withinMs: 1100,
    maxBegun: 3,
  },
  'a call names the lookups at a long timeout': {
    lookupMs: 60_000,
    call: (db) => db.set('a', '1', { timeoutMs: 35_000 }),
    result: { ...unreachable, ...namesLookups },
    openForMs: 34_900,
    withinMs: 35_100,
    maxBegun: 12,
  },
  'a timeout blames no lookup that has ended': {
    lookupMs: 300,
    replies: all('silence'),
    call: (db) => db.get('a', { timeoutMs: 400 }),
    result: { code: 'timeout', message: expect.not.stringContaining('DNS') as string },
    withinMs: 500,
  },
  "a timeout blames no lookup that has ended before one of the application's began": {
    lookupMs: 300,
    replies: all('silence'),
    before: ({ lookups }) => void setTimeout(() => lookups.pending++, 1000),
    call: (db) => db.get('a', { timeoutMs: 1500 }),
    result: { message: expect.not.stringContaining('DNS') as string },
    withinMs: 1600,
  },
  'refused connections fail a call immediately': {
    lookupMs: 0,
    replies: all(refused),
    result: unreachable,
    withinMs: 100,
  },
  'refused connections fail a call as soon as its lookups have ended': {
    lookupMs: 5000,
    replies: all(refused),
    result: unreachable,
    withinMs: 5100,
  },
  'unknown names fail a call as soon as its lookups have ended': {
    lookupMs: 5000,
    replies: all(systemError('ENOTFOUND')),
    result: unreachable,
    withinMs: 5100,
  },
  'silent nodes fail a first call before its timeout, and no lookup is blamed': {
    lookupMs: 0,
    replies: all('silence'),
    result: { ...unreachable, message: expect.not.stringContaining('DNS') as string },
    withinMs: 8200,
  },
  "memberStatuses waits for a member's slow lookup, but not for a silent member": {
    ...silentThird,
    lookupMs: { n1: 1000, n2: 7000 },
    withinMs: 12_500,
    maxBegun: 2,
  },
  "the application's lookups delay the report on a silent member by at most 10 s": {
    ...silentThird,
    lookupMs: 0,
    hasOwnLookups: true,
    withinMs: 13_100,
  },
  "the application's lookups delay the replacement of a silent connection by at most 10 s": {
    hosts: 1,
    lookupMs: 0,
    hasOwnLookups: true,
    async before({ db, cluster }) {
      await after(2100, db.get('a'));
      cluster.intercept = () => 'silence';
      setTimeout(() => (cluster.intercept = () => undefined), 1000);
    },
    withinMs: 13_000,
  },
  'five host names reconnect after an outage with a dead first name server': {
    hosts: 5,
    threads: 2,
    lookupMs: 0,
    async before({ db, cluster, lookups }) {
      await readEachSecond(db, 3);
      lookups.ms = 5000;
      cluster.intercept = () => refused;
      await after(60_100, db.get('a', { timeoutMs: 60_000 }));
      cluster.intercept = () => undefined;
    },
    withinMs: 20_000,
    maxPending: 8,
  },
  'the probes of dead nodes leave the queue to the application': {
    hosts: 4,
    threads: 2,
    lookupMs: { n3: 5000, n4: 5000 },
    replies: { n3: refused, n4: refused },
    before: ({ db }) => readEachSecond(db, 100),
    withinMs: 10,
    maxPending: 2,
  },
  'queued lookups are not repeated, and delay no call that another node can serve': {
    threads: 2,
    lookupMs: { n1: 60_000, n2: 60_000 },
    before: ({ db }) => readEachSecond(db, 30),
    withinMs: 10,
    maxBegun: 2,
  },
  "the application's quick lookups do not delay the next probe": {
    lookupMs: 11_000,
    hasOwnLookups: true,
    before: (world) => abandonLookups(world, 30),
    withinMs: 100,
  },
  'a queue that stays long delays the next probe by 60 s': {
    lookupMs: 11_000,
    hasOwnLookups: true,
    before: (world) => abandonLookups(world, 7000),
    openForMs: 59_000,
    withinMs: 61_000,
  },
  'the wait for the queue keeps no idle process alive, even if localhost resolves slowly': {
    lookupMs: 11_000,
    async before(world) {
      await abandonLookups(world, 5000);
      await vi.advanceTimersByTimeAsync(5000);
      expect(world.lookups.pending).toBe(0);
    },
    withinMs: 100,
  },
  'the wait for the queue ends at close()': {
    lookupMs: 11_000,
    hasOwnLookups: true,
    async before(world) {
      await abandonLookups(world, 5000);
      await after(5000, world.db.close());
      expect(vi.getTimerCount()).toBe(0);
    },
    result: { code: 'closed' },
    withinMs: 0,
  },
};

it.each(Object.entries(cases))('%s', async (_, one) => {
  const { result = 'a', openForMs = 0, maxBegun = Infinity, maxPending = Infinity } = one;
  const world = withLookups(one);
  await one.before?.(world);
  const call = one.call?.(world.db) ?? world.db.get('a', { timeoutMs: 90_000 });
  if (openForMs > 0) expect(await after(openForMs, call)).toBe('open');
  expect([await after(one.withinMs - openForMs, call)]).toMatchObject([result]);
  expect(world.lookups.begun).toBeLessThanOrEqual(maxBegun);
  expect(world.lookups.peak).toBeLessThanOrEqual(maxPending);
});

it('Node.js lists a pending lookup under the name that the client looks for', async () => {
  const found = dns.lookup('localhost');
  expect(process.getActiveResourcesInfo()).toContain(lookupResource);
  await found;
});
