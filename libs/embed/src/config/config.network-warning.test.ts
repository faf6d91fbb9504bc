import { networkWarning, peerPortWarning, readConfig } from './config.js';
import { expect, it } from 'vitest';

const network = { HTTP_HOST: '0.0.0.0', HTTP_ADVERTISE_HOST: 'n1.example' };

it('says what everybody in the network can do to a node without tokens', () => {
  const config = readConfig(network, false);
  expect(config.isUnprotected).toBe(true);
  expect(networkWarning(config)).toMatch(
    /everybody who can reach port 8000 can .* delete all keys/,
  );
  expect(networkWarning(config)).not.toContain('break the connections');
  const withFaults = readConfig({ ...network, QUORATE_CHAOS: 'on' }, false);
  expect(networkWarning(withFaults)).toMatch(/break the connections.*kill or restart/);
});

it.each([
  ['only programs on the same machine reach the node', {}],
  ['clients need a token', { ...network, QUORATE_TOKENS_FILE: 'tokens' }],
  ['the user has confirmed that it is intended', { ...network, QUORATE_INSECURE: 'on' }],
])('is silent if %s', (_reason, env) => {
  const config = readConfig(env, false);
  expect(config.isUnprotected).toBe(false);
  expect(networkWarning(config)).toBeNull();
});

it.each([
  [{}, true],
  [{ QUORATE_TOKENS_FILE: 'tokens' }, true],
  [{ QUORATE_TOKENS_FILE: 'tokens', QUORATE_INSECURE: 'on' }, true],
  [{ QUORATE_INSECURE: 'on' }, false],
  [{ RAFT_HOST: 'localhost' }, false],
  [{ RAFT_TLS_CERT_FILE: 'a', RAFT_TLS_KEY_FILE: 'b', RAFT_TLS_CA_FILE: 'c' }, false],
])('warns about the peer port of a node with %j: %s', (env, warns) => {
  const config = readConfig({ RAFT_HOST: 'n1.example', ...env }, false);
  expect(peerPortWarning(config) !== null).toBe(warns);
});

it.each([
  ['no protection', {}],
  [
    'every protection',
    {
      QUORATE_TOKENS_FILE: 'tokens',
      QUORATE_TLS_CERT_FILE: 'a',
      QUORATE_TLS_KEY_FILE: 'b',
      RAFT_TLS_CERT_FILE: 'a',
      RAFT_TLS_KEY_FILE: 'b',
      RAFT_TLS_CA_FILE: 'c',
      RAFT_TLS_ALLOWED_PEERS: 'n1',
    },
  ],
])('QUORATE_INSECURE only suppresses the warnings of a node with %s', (_, protection) => {
  const env = { ...network, ...protection };
  expect(readConfig({ ...env, QUORATE_INSECURE: 'on' }, false)).toEqual({
    ...readConfig(env, false),
    isUnprotected: false,
    isPeerPortOpen: false,
  });
});
