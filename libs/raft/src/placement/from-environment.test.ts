import { temporaryFolder } from '@quorate/test-kit';
import { expect, onTestFinished, test } from 'vitest';
import { replicate, Replicated } from '../typed/replicated.js';
import { fromEnvironment } from './from-environment.js';

const member = { RAFT_NODE_ID: 'a', RAFT_INITIAL_MEMBERS: 'a=localhost:9000' };

test('without a list of members, a single node starts and keeps its state', async () => {
  const dir = temporaryFolder(onTestFinished);
  const Counter = Replicated({ n: 0 }, { next: (state) => ++state.n });
  for (const expected of [1, 2]) {
    const counter = new Counter();
    const node = await replicate(counter, fromEnvironment({ RAFT_VOLUME_DIR: dir }));
    expect(await counter.next().finally(() => node.close())).toBe(expected);
  }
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

test('RAFT_HOLD_FEATURES sets holdFeatures, also on a single node', () => {
  expect(fromEnvironment({ RAFT_HOLD_FEATURES: 'ON' }).holdFeatures).toBe(true);
  expect(fromEnvironment({ ...member, RAFT_HOLD_FEATURES: 'off' }).holdFeatures).toBe(false);
});

test.each([
  ['RAFT_HOLD_FEATURES', { RAFT_HOLD_FEATURES: 'maybe' }],
  ['RAFT_INITIAL_MEMBERS', { RAFT_INITIAL_MEMBERS: '' }],
  ['RAFT_INITIAL_MEMBERS', { RAFT_INITIAL_MEMBERS: 'a=localhost:1,b' }],
  ['RAFT_NODE_ID', { RAFT_NODE_ID: '' }],
  ['RAFT_HOST', { RAFT_INITIAL_MEMBERS: 'a=host1:9000' }],
  ['RAFT_SERVER_PORT', { RAFT_SERVER_PORT: 'x' }],
  ['RAFT_ADVERTISE_HOST', { RAFT_NODE_ID: 'b', RAFT_HOST: '0.0.0.0' }],
  ['RAFT_TLS_ALLOWED_PEERS', { RAFT_TLS_ALLOWED_PEERS: 'a' }],
  ['RAFT_TLS_CERT_FILE', { RAFT_TLS_CA_FILE: 'ca.pem' }],
  ['RAFT_TLS_CERT_FILE', { RAFT_TLS_CERT_FILE: 'missing.pem' }],
])('the error names %s for %o', (name, variables) => {
  expect(() => fromEnvironment({ ...member, ...variables })).toThrow(`${name} must be`);
});

const withKeyFile = (RAFT_TLS_KEY_FILE: string) => () =>
  fromEnvironment({ ...member, RAFT_TLS_CERT_FILE: import.meta.filename, RAFT_TLS_KEY_FILE });

test.each([
  '-----BEGIN PRIVATE KEY-----\nsecret\n-----END PRIVATE KEY-----',
  '-----BEGIN PRIVATE KEY-----\nsecret\n-----END PRIVATE KEY-----\nn1.example',
  'LS0t/secret+LS0t',
  `/run/${'secret'.repeat(11)}`,
])('the error for the private key %j in place of its path does not contain the key', (key) => {
  expect(withKeyFile(key)).toThrow(/^RAFT_TLS_KEY_FILE must be(?!.*secret)/s);
});

test.each(['tsl/n1.key', '/run/secrets/missing-key'])(
  'the error for the path %s names it',
  (path) => {
    expect(withKeyFile(path)).toThrow(`${path} (ENOENT)`);
  },
);
