import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, temporaryFolder } from '@quorate/test-kit';
import { describe, expect, onTestFinished, test } from 'vitest';
import { Authority } from '../../../raft/src/transport/test/certificates.js';
import { n2, recorder, startN1 } from '../../../raft/src/transport/test/wire.js';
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
  expect(await probeN1('n1,n2')).toMatchObject({ nodeId: 'n1' });
});

test.each([
  [undefined, 'may sign other services too'],
  ['n2,n3', 'n2 does not allow the peer n1'],
  ['', 'RAFT_TLS_ALLOWED_PEERS must be a list of one or more'],
  [' "" ', 'RAFT_TLS_ALLOWED_PEERS must be a list of one or more'],
  ['n2,n3:9000,n4', "not 'n3:9000'"],
  ['n1', "RAFT_TLS_ALLOWED_PEERS must be a list that matches this node's own id, n2"],
])('with RAFT_TLS_ALLOWED_PEERS=%j, n2 does not connect to n1', async (list, error) => {
  await expect(probeN1(list)).rejects.toThrow(error);
});

describe.each(['CERT', 'KEY', 'CA'] as const)('RAFT_TLS_%s_FILE', (changed) => {
  async function environmentWith(change: (pem: string) => string) {
    const { cert, key, ca } = await (await Authority.create('ca')).issue('n1');
    const dir = temporaryFolder(onTestFinished);
    const files = Object.entries({ CERT: cert, KEY: key, CA: ca }).map(([name, pem]) => {
      writeFileSync(join(dir, name), name === changed ? change(String(pem)) : String(pem));
      return [`RAFT_TLS_${name}_FILE`, join(dir, name)] as const;
    });
    const member = { RAFT_NODE_ID: 'n1', RAFT_INITIAL_MEMBERS: 'n1=127.0.0.1:9000' };
    return { ...member, RAFT_TLS_ALLOWED_PEERS: 'n1', ...Object.fromEntries(files) };
  }

  test.each<[string, (pem: string) => string]>([
    ['no content', () => ''],
    ['CR line endings', (pem) => pem.replaceAll('\n', '\r')],
    ['another kind of block', (pem) => pem.replaceAll(/CERTIFICATE|PRIVATE KEY/g, 'PUBLIC KEY')],
  ])(
    "a file with %s is rejected, with what it must hold and OpenSSL's reason",
    async (_, change) => {
      const environment = await environmentWith(change);
      const content = changed === 'KEY' ? 'private key' : 'certificate';
      expect(() => fromEnvironment(environment)).toThrow(
        new RegExp(`^RAFT_TLS_${changed}_FILE must hold a ${content} in PEM format.* \\(.+\\)`),
      );
    },
  );

  test('a file with a BOM and CRLF line endings is read', async () => {
    const environment = await environmentWith((pem) => `\uFEFF${pem.replaceAll('\n', '\r\n')}`);
    expect(fromEnvironment(environment).id).toBe('n1');
  });
});
