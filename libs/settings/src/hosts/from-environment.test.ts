import { readdirSync } from 'node:fs';
import { inspect } from 'node:util';
import { inMemory } from '@quorate/raft';
import { replicate, Replicated } from '@quorate/typed';
import { freePorts, temporaryFolder } from '@quorate/test-kit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { fromEnvironment, fromEnvironmentWithoutPort } from './from-environment.js';
import { readServedVariables, servedConfigOf } from './served-config.js';

const member = { RAFT_NODE_ID: 'a', RAFT_INITIAL_MEMBERS: 'a=localhost:9000' };

const Counter = Replicated({ n: 0 }, { next: (state) => ++state.n });

async function count(variables: Record<string, string>): Promise<number> {
  const counter = new Counter();
  const node = await replicate(counter, fromEnvironment(variables));
  return counter.next().finally(() => node.close());
}

test('without a list of members, a single node starts and keeps its state', async () => {
  const variables = { RAFT_VOLUME_DIR: temporaryFolder(onTestFinished) };
  for (const expected of [1, 2]) expect(await count(variables)).toBe(expected);
});

test('inherited variables count like own ones', () => {
  expect(fromEnvironment(Object.create(member) as typeof member).id).toBe('a');
});

test('in production, a single node creates its cluster only with RAFT_BOOTSTRAP=on, and later opens it without', async () => {
  vi.stubEnv('NODE_ENV', '"production"');
  onTestFinished(() => void vi.unstubAllEnvs());
  const RAFT_VOLUME_DIR = temporaryFolder(onTestFinished);
  await expect(count({ RAFT_VOLUME_DIR })).rejects.toThrow(/production.*RAFT_BOOTSTRAP=on/);
  await expect(count({ RAFT_VOLUME_DIR, RAFT_BOOTSTRAP: 'off' })).rejects.toThrow('production');
  expect(readdirSync(RAFT_VOLUME_DIR)).toEqual([]);
  expect(await count({ RAFT_VOLUME_DIR, RAFT_BOOTSTRAP: 'on' })).toBe(1);
  expect(await count({ RAFT_VOLUME_DIR })).toBe(2);
});

test('in production, a replica that has only waited for its cluster does not start without its variables', async () => {
  const port = await freePorts(2);
  const lone = { NODE_ENV: 'production', RAFT_VOLUME_DIR: temporaryFolder(onTestFinished) };
  const RAFT_INITIAL_MEMBERS = `n1=127.0.0.1:${port},n2=127.0.0.1:${port + 1}`;
  const options = fromEnvironment({ ...lone, RAFT_NODE_ID: 'n1', RAFT_INITIAL_MEMBERS });
  await (await replicate(new Counter(), options)).close();
  expect(() => fromEnvironment(lone)).toThrow('no cluster variables');
});

test('the volume of a replica with other initial members needs no confirmation for production', async () => {
  const port = await freePorts(2);
  const RAFT_VOLUME_DIR = temporaryFolder(onTestFinished);
  const RAFT_INITIAL_MEMBERS = `n1=127.0.0.1:${port},n2=127.0.0.1:${port + 1}`;
  const { log } = fromEnvironment({ RAFT_VOLUME_DIR, RAFT_NODE_ID: 'n1', RAFT_INITIAL_MEMBERS });
  await log.open('n1');
  await log.adopt('cluster');
  await log.close();
  const variables = { RAFT_VOLUME_DIR, RAFT_NODE_ID: 'n1', RAFT_INITIAL_MEMBERS };
  expect(fromEnvironment({ ...variables, NODE_ENV: 'production' }).id).toBe('n1');
});

test('a node without the store warns of each port that QUORATE_INSECURE opens, and of no other', () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const insecure = { QUORATE_INSECURE: 'on' };
  fromEnvironmentWithoutPort({ ...member, RAFT_HOST: '0.0.0.0', RAFT_TLS_CA_FILE: 'missing' });
  fromEnvironment({ ...member, ...insecure });
  expect(warn).not.toHaveBeenCalled();
  fromEnvironment({ ...member, ...insecure, RAFT_HOST: '0.0.0.0' });
  expect(warn.mock.lastCall?.[0]).toMatch(/allows RAFT_HOST=0.0.0.0 without TLS.*port 9000/);
  const variables = readServedVariables({ ...insecure, HTTP_HOST: '0.0.0.0' });
  const { warnings } = servedConfigOf('a', 'a.example', variables);
  expect(warnings.join()).toMatch(/allows HTTP_HOST=0.0.0.0 without access tokens.*port 8000/);
});

test('a mistyped TLS variable also stops a node whose caller replaces the transport', () => {
  const mistyped = { ...member, RAFT_TLS_ALLOWED_PEER: 'a' };
  expect(() => fromEnvironmentWithoutPort(mistyped)).toThrow('RAFT_TLS_ALLOWED_PEERS');
});

test('a peer port on a network address needs TLS or QUORATE_INSECURE=on', () => {
  const open = { ...member, RAFT_HOST: '0.0.0.0' };
  expect(() => fromEnvironment(open)).toThrow(/RAFT_HOST=0.0.0.0 needs TLS.*QUORATE_INSECURE=on/);
  expect(fromEnvironment({ ...open, QUORATE_INSECURE: 'on' }).id).toBe('a');
  expect(fromEnvironment({ ...member, RAFT_HOST: '::1' }).id).toBe('a');
});

test('RAFT_BOOTSTRAP does not replace a list of members', () => {
  const { initialMembers } = fromEnvironment({ ...member, RAFT_BOOTSTRAP: 'on' });
  expect(initialMembers).toEqual([{ id: 'a', address: 'localhost:9000' }]);
});

test("a node's options are rejected in place of variables, and by inMemory", () => {
  expect(() => fromEnvironment({ dir: 'data' })).toThrow(/no option dir.*RAFT_VOLUME_DIR/);
  expect(() => void Reflect.apply(inMemory, null, [{ id: 'a' }])).toThrow('takes no options');
});

test('quotes, spaces and line ends in variables do not matter', () => {
  const variables = {
    '\uFEFFRAFT_NODE_ID': '"a"\r',
    RAFT_INITIAL_MEMBERS: ' a = LocalHost:9000,\r',
    RAFT_HOST: '',
  };
  expect(fromEnvironment(variables)).toMatchObject({
    id: 'a',
    initialMembers: [{ id: 'a', address: 'localhost:9000' }],
  });
});

test('the result has the options of the variables that are set, and no others', () => {
  const placement = Object.keys(fromEnvironment(member));
  expect(placement.toSorted().join()).toBe(
    'foundingWaitMs,id,initialMembers,log,snapshots,transport',
  );
  const options = fromEnvironment({
    ...member,
    RAFT_ELECTION_MS: '1s-2s',
    RAFT_PRIORITY: '0',
    RAFT_LEASE_READS: 'on',
    RAFT_SNAPSHOT_ENTRIES: '5',
    RAFT_SKIP_COMMANDS: '12/3',
    RAFT_AUTOPILOT: 'dry-run',
  });
  expect(
    Object.fromEntries(Object.entries(options).filter(([name]) => !placement.includes(name))),
  ).toEqual({
    timing: { electionMs: [1000, 2000] },
    elections: { priority: 0 },
    leaseReads: true,
    limits: { snapshotEntries: 5, snapshotPercent: 0 },
    skipCommands: [{ index: 12, term: 3 }],
    autopilot: { removeDeadAfterMs: 3_600_000, dryRun: true },
  });
});

test('RAFT_HOLD_FEATURES sets holdFeatures, also on a single node', () => {
  expect(fromEnvironment({ RAFT_HOLD_FEATURES: 'ON' }).holdFeatures).toBe(true);
  expect(fromEnvironment({ ...member, RAFT_HOLD_FEATURES: 'off' }).holdFeatures).toBe(false);
});

test.each([
  ['RAFT_HOLD_FEATURES', { RAFT_HOLD_FEATURES: 'maybe' }],
  ['RAFT_BOOTSTRAP', { RAFT_BOOTSTRAP: 'maybe' }],
  ['QUORATE_INSECURE', { QUORATE_INSECURE: 'maybe' }],
  ['RAFT_ELECTION_MS', { RAFT_ELECTION_MS: '500' }],
  ['RAFT_NODE_ID', { RAFT_NODE_ID: undefined }],
  ['RAFT_INITIAL_MEMBERS', { RAFT_INITIAL_MEMBERS: 'a=localhost:1,b' }],
  ['RAFT_NODE_ID', { RAFT_NODE_ID: '' }],
  ['RAFT_SERVER_PORT', { RAFT_SERVER_PORT: 'x' }],
  ['RAFT_TLS_ALLOWED_PEERS', { RAFT_TLS_ALLOWED_PEERS: 'a' }],
])('the error names %s for %o', (name, variables) => {
  expect(() => fromEnvironment({ ...member, ...variables })).toThrow(
    new RegExp(`^${name}(='.*':)? must be`),
  );
});

test.each([
  '-----BEGIN PRIVATE KEY-----\nsesame\n-----END PRIVATE KEY-----',
  'LS0t/sesame+LS0t',
  'sesame'.repeat(1000),
  'sesame\0',
  '/run/sesame.key',
])(
  'neither the error nor its cause repeats the value of a file variable (%#)',
  (RAFT_TLS_KEY_FILE) => {
    const file = import.meta.filename;
    const read = () =>
      fromEnvironment({
        ...member,
        RAFT_TLS_CERT_FILE: file,
        RAFT_TLS_CA_FILE: file,
        RAFT_TLS_KEY_FILE,
      });
    expect(read).toThrow(/^RAFT_TLS_KEY_FILE cannot be read: E/);
    expect(read).toThrow(expect.objectContaining({ code: 'invalid-argument' }) as Error);
    expect(read).not.toThrow(
      expect.toSatisfy((error) => inspect(error).includes('sesame')) as Error,
    );
  },
);
