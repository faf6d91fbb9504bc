import { describe, expect, it } from 'vitest';
import { readConfig } from './config.js';
import { readEmbeddedConfig } from './embedded-config.js';

const tls = { RAFT_TLS_CERT_FILE: 'a', RAFT_TLS_KEY_FILE: 'b', RAFT_TLS_CA_FILE: 'c' };

describe.each([
  ['a server', (variables: NodeJS.ProcessEnv) => readConfig(variables, false)],
  ['an embedded node', (variables: NodeJS.ProcessEnv) => readEmbeddedConfig({ variables })],
])('RAFT_TLS_ALLOWED_PEERS of %s', (_, read) => {
  it.each([
    ['"n1, *.db.example" # wiki\r', ['n1', '*.db.example']],
    [undefined, undefined],
  ])('is read from %j', (RAFT_TLS_ALLOWED_PEERS, list) => {
    expect(read({ ...tls, RAFT_TLS_ALLOWED_PEERS }).allowedPeers).toEqual(list);
  });

  it.each(['', ' ', '""', ',', 'n1=host:9000', 'n2,n3'])(
    'fails the start if it is %j',
    (RAFT_TLS_ALLOWED_PEERS) => {
      expect(() => read({ ...tls, RAFT_TLS_ALLOWED_PEERS })).toThrow('PEERS must be a list');
    },
  );

  it('fails the start without TLS between nodes', () => {
    expect(() => read({ RAFT_TLS_ALLOWED_PEERS: 'n1' })).toThrow('PEERS must be used with TLS');
  });
});
