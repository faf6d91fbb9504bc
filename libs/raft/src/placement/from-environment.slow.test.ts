import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, temporaryFolder } from '@quorate/test-kit';
import { expect, onTestFinished, test } from 'vitest';
import { Authority } from '../transport/test/certificates.js';
import { n2, recorder, startN1 } from '../transport/test/wire.js';
import { fromEnvironment } from './from-environment.js';

/** n2 comes from variables. Its CA file has two CAs without a line break between them, and the second has signed n1. */
async function probeN1(RAFT_TLS_ALLOWED_PEERS: string | undefined) {
  const ofN1 = await (await Authority.create('second')).issue('n1');
  const ofN2 = await (await Authority.create('first')).issue('n2');
  const dir = temporaryFolder(onTestFinished);
  const saved = (name: string, ...parts: unknown[]) => {
    writeFileSync(join(dir, name), parts.map((pem) => String(pem).trim()).join(''));
    return join(dir, name);
  };
  const { transport } = fromEnvironment({
    RAFT_NODE_ID: 'n2',
    RAFT_INITIAL_MEMBERS: `n2=127.0.0.1:${await freePorts(1)}`,
    RAFT_TLS_CERT_FILE: saved('cert', ofN2.cert),
    RAFT_TLS_KEY_FILE: saved('key', ofN2.key),
    RAFT_TLS_CA_FILE: saved('ca', ofN2.ca, ofN1.ca),
    RAFT_TLS_ALLOWED_PEERS,
  });
  onTestFinished(() => transport.close());
  await transport.listen({ ...recorder(), identity: () => n2 });
  const { address } = await startN1({}, { tls: { ...ofN1, ca: ofN2.ca } });
  return transport.probe(address);
}

test('both of two CAs that share a line in RAFT_TLS_CA_FILE are trusted', async () => {
  expect(await probeN1(undefined)).toMatchObject({ nodeId: 'n1' });
});

test.each([
  ['n2,n3', 'n2 does not allow the peer n1'],
  ['', 'RAFT_TLS_ALLOWED_PEERS must be a list of one or more'],
  [' "" ', 'RAFT_TLS_ALLOWED_PEERS must be a list of one or more'],
  ['n2,n3:9000,n4', "not 'n3:9000'"],
  ['n1', "RAFT_TLS_ALLOWED_PEERS must be a list that matches this node's own id, n2"],
])('with RAFT_TLS_ALLOWED_PEERS=%j, n2 does not connect to n1', async (list, error) => {
  await expect(probeN1(list)).rejects.toThrow(error);
});
