import { Readable } from 'node:stream';
import { optionCases } from '@quorate/test-kit/option-cases';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { checkOptions } from './check-options.js';
import {
  Deadlines,
  fileLog,
  fileSnapshots,
  forgetCluster,
  inMemory,
  memoryLog,
  memorySnapshots,
  planRecovery,
  RaftNode,
  recoverVolume,
  tcpTransport,
} from './index.js';
import { KeptWords } from './node/test/snapshots.js';

const command = Uint8Array.of(1);
const wrong: object = { wrong: 1 };
const listen = { host: '127.0.0.1', port: 0 };
const tls = { ca: '', cert: '', key: '' };
const member = { id: 'n2', address: 'n2:1' };
const period = { job: 'job', start: 0, end: 1 };
const volume = { id: 'n1', dir: 'no-volume' };
const place = { id: 1, nextSequence: 1 };

async function open(more: object = {}) {
  const node = await RaftNode.open({ ...inMemory(), stateMachine: new KeptWords(), ...more });
  onTestFinished(() => node.close());
  return node;
}

function restore(more: object) {
  const stores = { log: memoryLog(), snapshots: memorySnapshots() };
  return RaftNode.restore({ id: 'n1', ...stores, source: Readable.from([]), ...more });
}

const unknown = {
  code: 'invalid-argument',
  message: expect.stringContaining('has no option wrong.') as string,
};

const returnPromises: Record<string, (node: RaftNode<number>) => Promise<unknown>> = {
  open: () => open(wrong),
  timing: () => open({ timing: wrong }),
  limits: () => open({ limits: wrong }),
  elections: () => open({ elections: wrong }),
  autopilot: () => open({ autopilot: { removeDeadAfterMs: 60_000, ...wrong } }),
  initialMembers: () => open({ initialMembers: [{ ...member, ...wrong }] }),
  raftExtensions: () =>
    open({ stateMachine: Object.assign(new KeptWords(), { raftExtensions: wrong }) }),
  restore: () => restore(wrong),
  planRecovery: () => planRecovery({ ...volume, ...wrong }),
  recoverVolume: () => recoverVolume({ ...volume, reason: 'a test', ...wrong }),
  forgetCluster: () => forgetCluster({ ...volume, clusterId: 'c', ...wrong }),
  bootstrap: (node) => node.bootstrap(wrong),
  propose: (node) => node.propose(command, wrong),
  read: (node) => node.read(vi.fn(), wrong),
  barrier: (node) => node.barrier(wrong),
  waitForApplied: (node) => node.waitForApplied(1, wrong),
  openSession: (node) => node.openSession(wrong),
  'session.propose': (node) => node.session(place).propose(command, wrong),
  'session.close': (node) => node.session(place).close(wrong),
  once: (node) => node.once('key', wrong),
  oncePerPeriod: (node) => node.oncePerPeriod(period, vi.fn(), wrong),
  'a period': (node) => node.oncePerPeriod({ ...period, ...wrong }, vi.fn()),
  whileLeading: (node) => node.whileLeading(vi.fn(), wrong),
  transferLeadership: (node) => node.transferLeadership('n2', wrong),
  campaign: (node) => node.campaign(wrong),
  snapshot: (node) => node.snapshot(wrong),
  exportSnapshot: (node) => node.exportSnapshot(wrong).next(),
  'features.require': (node) => node.features.require('feature', wrong),
  'membership.change': (node) => node.membership.change({}, wrong),
  'the changes of membership.change': (node) => node.membership.change(wrong),
  'membership.add': (node) => node.membership.add(member, wrong),
  'a new member': (node) => node.membership.add({ ...member, ...wrong }),
  'membership.promote': (node) => node.membership.promote('n2', wrong),
  'membership.demote': (node) => node.membership.demote('n2', wrong),
  'membership.remove': (node) => node.membership.remove('n2', wrong),
  'membership.probe': (node) => node.membership.probe('n2:1', wrong),
};

const returnDirectly: Record<string, (node: RaftNode<number>) => unknown> = {
  tcpTransport: () => tcpTransport({ listen, ...wrong }),
  listen: () => tcpTransport({ listen: { ...listen, ...wrong } }),
  'the limits of tcpTransport': () => tcpTransport({ listen, limits: wrong }),
  tls: () => tcpTransport({ listen, tls: { ...tls, ...wrong } }),
  setTls: () => tcpTransport({ listen, tls }).setTls({ ...tls, ...wrong }),
  fileLog: () => fileLog({ dir: 'log', ...wrong }),
  fileSnapshots: () => fileSnapshots({ dir: 'snapshots', ...wrong }),
  memoryLog: () => memoryLog(wrong),
  memorySnapshots: () => memorySnapshots(wrong),
  Deadlines: () => new Deadlines({ isUrgent: () => true, ...wrong }),
  session: (node) => node.session({ ...place, ...wrong }),
  reconfigure: (node) => node.reconfigure(wrong),
  watch: (node) => node.watch(wrong),
  events: (node) => node.events(wrong),
};

test.each(Object.entries(returnPromises))('%s rejects an unknown option', async (_, call) => {
  await expect(call(await open())).rejects.toMatchObject(unknown);
});

test.each(Object.entries(returnDirectly))('%s throws for an unknown option', async (_, call) => {
  const node = await open();
  expect(() => call(node)).toThrow(expect.objectContaining(unknown));
});

test('the protocol versions of tcpTransport cannot be chosen', () => {
  const options: object = { protocol: { oldest: 3 } };
  expect(() => tcpTransport({ listen, ...options })).toThrow('has no option protocol.');
});

test('the error lists the public options, and the command is not applied', async () => {
  const stateMachine = new KeptWords();
  const node = await open({ stateMachine });
  const options: object = { idempotencyKey: 'k' };
  await expect(node.propose(command, options)).rejects.toThrow(
    'propose has no option idempotencyKey. Pass only key, session, placed, signal, timeoutMs, forward. Nothing was changed.',
  );
  expect(await node.read(() => stateMachine.list)).toEqual([]);
});

test.each(optionCases)('like the client, the library %s', (_, verify) => {
  verify((options) => checkOptions('call', options, { signal: true }));
});

test('an option that is undefined counts as left out', async () => {
  const options: object = { wrong: undefined };
  expect((await (await open()).propose(command, options)).result).toBe(1);
});

/** An instance of a class that has these options as getters. */
function withGetters(options: object): object {
  const getters = Object.entries(options).map(([name, value]) => [
    name,
    { get: (): unknown => value },
  ]);
  return Object.create(
    Object.create(null, Object.fromEntries(getters) as PropertyDescriptorMap) as object,
  ) as object;
}
const inheriting = (options: object) => Object.create(options) as object;

describe.each([
  ['an inherited option', inheriting],
  ['a getter of a class', withGetters],
])('%s counts like an own option', (_, disguised) => {
  test.each([
    ['timing', { heartbeatMs: -5 }],
    ['limits', { snapshotEntries: -5 }],
    ['elections', { priority: -5 }],
    ['autopilot', { removeDeadAfterMs: 60_000, minVoters: -5 }],
  ])('in %s', async (group, options) => {
    const name = `${group}.${Object.keys(options).at(-1)} must`;
    await expect(open({ [group]: disguised(options) })).rejects.toThrow(name);
  });

  test('in reconfigure, which keeps the earlier options', async () => {
    const node = await open({ timing: disguised({ heartbeatMs: 7 }) });
    const { timing } = node.reconfigure({ timing: disguised({ stallMs: 9000 }) });
    expect(timing).toMatchObject({ heartbeatMs: 7, stallMs: 9000 });
  });

  test.each(['waitForApplied', 'transferLeadership', 'campaign', 'snapshot'] as const)(
    'in %s',
    async (name) => {
      const [node, options] = [await open(), disguised({ timeoutMs: -5 })];
      const calls = {
        waitForApplied: () => node.waitForApplied(1, options),
        transferLeadership: () => node.transferLeadership('n2', options),
        campaign: () => node.campaign(options),
        snapshot: () => node.snapshot(options),
      };
      await expect(calls[name]()).rejects.toThrow('timeoutMs must');
    },
  );
});

test('open rejects an inherited unknown option', async () => {
  const options = Object.assign(inheriting(wrong), inMemory(), { stateMachine: new KeptWords() });
  await expect(RaftNode.open(options)).rejects.toMatchObject(unknown);
});

test('a setting that is undefined keeps its default', async () => {
  const [timing, limits] = [{ electionMs: undefined }, { maxInflight: undefined }];
  const node = await open({ timing, limits, elections: { preVote: undefined } });
  expect(node.reconfigure({})).toEqual((await open()).reconfigure({}));
});

test.each([
  ['dir', () => fileLog({} as never)],
  ['dir', () => fileSnapshots(undefined as never)],
  ['listen', () => tcpTransport({} as never)],
  ['initialMembers', () => open({ initialMembers: member })],
  ['takesBeside', () => open({ log: Object.assign(memoryLog(), { takesBeside: undefined }) })],
])('the error for a missing or malformed %s names it (%#)', async (name, call) => {
  const message = expect.stringContaining(name) as string;
  await expect(Promise.try<unknown, []>(call)).rejects.toMatchObject({
    code: 'invalid-argument',
    message,
  });
});

test.each(['key', 5000, null, AbortSignal.abort()])(
  '%s in place of the options is rejected',
  async (options) => {
    const proposed = (await open()).propose(command, options as object);
    await expect(proposed).rejects.toMatchObject({ code: 'invalid-argument' });
  },
);

test('a misplaced option is rejected with its right place', async () => {
  expect(() => tcpTransport({ listen, ...tls })).toThrow('as tls: { ca, cert, key }');
  await expect(open({ tls })).rejects.toThrow('Pass it to tcpTransport');
  await expect(restore({ attributes: {} })).rejects.toThrow('Pass it to RaftNode.open');
});

test('TLS without a CA is rejected, because Node.js would trust its default CAs', () => {
  const options: object = { tls: { ...tls, ca: undefined } };
  expect(() => tcpTransport({ listen, ...options })).toThrow('tls.ca is missing');
});
