import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import type { IncomingMessage } from 'node:http';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { connect } from 'node:tls';
import { temporaryFolder, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { hasIpv6, useDualLocalhost } from '@quorate/test-kit/dual-localhost';
import { expiringCertificate } from '@quorate/test-kit/expiring-certificate';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

const certificates = temporaryFolder(afterAll);

/** Runs a command from docs/operations/secure.md. */
function openssl(command: string): void {
  execFileSync('openssl', command.split(' '), { cwd: certificates, stdio: 'pipe' });
}

const newKey = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes';

beforeAll(() => {
  openssl(`req -x509 ${newKey} -days 3650 -subj /CN=quorate -keyout ca.key -out ca.pem`);
  for (const id of ['n1', 'n2']) {
    openssl(`req ${newKey} -subj /CN=${id} -keyout ${id}.key -out ${id}.csr`);
    openssl(
      `x509 -req -in ${id}.csr -CA ca.pem -CAkey ca.key -CAcreateserial -days 365 -out ${id}.pem`,
    );
  }
});

const tlsOf = (id: string) => ({
  RAFT_TLS_CERT_FILE: join(certificates, `${id}.pem`),
  RAFT_TLS_KEY_FILE: join(certificates, `${id}.key`),
  RAFT_TLS_CA_FILE: join(certificates, 'ca.pem'),
  RAFT_TLS_ALLOWED_PEERS: 'n*',
});

describe('TLS between nodes', () => {
  it('accepts only nodes that have a certificate', async () => {
    await using cluster = await Cluster.prepare(HostedNode, 3);
    const [n1, n2, stranger] = cluster.nodes as [HostedNode, HostedNode, HostedNode];
    await Promise.all([n1.start(tlsOf('n1')), n2.start(tlsOf('n2')), stranger.start()]);
    await cluster.form([n1, n2]);
    await success(n2.fetch('/set?key=a&value=x'));

    const joining = n1.fetch(`/join?nodeId=n3&raftPort=${stranger.raftPort}`);
    const { message } = await failure(joining, 422, 'peer-unreachable');
    expect(message).toContain('TLS');
  });

  it('names the variable of a file that cannot be read', async () => {
    await using cluster = await Cluster.prepare(HostedNode, 1);
    const [node] = cluster.nodes as [HostedNode];
    const start = node.start({ ...tlsOf('n1'), RAFT_TLS_KEY_FILE: '/nowhere' });
    await expect(start).rejects.toThrow('RAFT_TLS_KEY_FILE cannot be read: ENOENT');
    await expect(
      node.start({ ...tlsOf('n1'), RAFT_TLS_KEY_FILE: tlsOf('n2').RAFT_TLS_KEY_FILE }),
    ).rejects.toThrow('RAFT_TLS_KEY_FILE must hold the key of the first certificate');
  });
});

it('HTTPS answers a client that closes its sending side, and ends a connection that closes before its handshake', async () => {
  await using cluster = await Cluster.prepare(HostedNode, 1);
  const [node] = cluster.nodes as [HostedNode];
  await node.start({
    QUORATE_TLS_CERT_FILE: tlsOf('n1').RAFT_TLS_CERT_FILE,
    QUORATE_TLS_KEY_FILE: tlsOf('n1').RAFT_TLS_KEY_FILE,
  });
  const address = { port: node.httpPort, host: '127.0.0.1' };
  const socket = connect({ ...address, rejectUnauthorized: false });
  await once(socket, 'secureConnect');
  socket.end('POST /bootstrap HTTP/1.1\r\nhost: localhost\r\n\r\n');
  expect(await text(socket)).toMatch(/^HTTP\/1\.1 200 /);
  // As the health check of a load balancer does. The time limit of a handshake is two minutes.
  await once(createConnection(address).end().resume(), 'close', {
    signal: AbortSignal.timeout(30_000),
  });
});

describe('a renewed certificate', () => {
  /** The name in the certificate that a new connection to this port gets. */
  async function servedAt(port: number, host = '127.0.0.1'): Promise<string | undefined> {
    // The test compares certificates, and does not trust them.
    const socket = connect({ port, host, rejectUnauthorized: false });
    await once(socket, 'secureConnect');
    const { subject } = socket.getPeerX509Certificate()!;
    socket.destroy();
    return subject;
  }

  it.runIf(hasIpv6)('is used on both addresses of localhost', async () => {
    useDualLocalhost();
    const issue = (name: string) =>
      openssl(`req -x509 ${newKey} -subj /CN=${name} -keyout local.key -out local.pem`);
    issue('old');
    await using cluster = await Cluster.prepare(HostedNode, 1);
    const [node] = cluster.nodes as [HostedNode];
    await node.start({
      HTTP_HOST: 'localhost',
      QUORATE_TLS_CERT_FILE: join(certificates, 'local.pem'),
      QUORATE_TLS_KEY_FILE: join(certificates, 'local.key'),
    });
    issue('new');
    await until('it is renewed', async () => (await servedAt(node.httpPort)) === 'CN=new');
    expect(await servedAt(node.httpPort, '::1')).toBe('CN=new');
  });

  it('is used for HTTPS and between nodes without a restart, unless it is wrong', async () => {
    const old = expiringCertificate(certificates, 'old', 12);
    copyFileSync(old.cert, join(certificates, 'web.pem'));
    copyFileSync(old.key, join(certificates, 'web.key'));
    for (const kind of ['pem', 'key']) {
      copyFileSync(join(certificates, `n1.${kind}`), join(certificates, `peer.${kind}`));
    }
    await using cluster = await Cluster.prepare(HostedNode, 1);
    const [node] = cluster.nodes as [HostedNode];
    const web = join(certificates, 'web.pem');
    await node.start({
      ...tlsOf('peer'),
      QUORATE_TLS_CERT_FILE: web,
      QUORATE_TLS_KEY_FILE: join(certificates, 'web.key'),
    });
    expect(node.output).toMatch(/WARN .* QUORATE_TLS_CERT_FILE: .* expires in 1[12] days/);
    expect(await servedAt(node.httpPort)).toBe('CN=old');
    expect(await servedAt(node.raftPort)).toBe('CN=n1');

    const valid = readFileSync(web);
    writeFileSync(web, 'broken');
    for (const kind of ['pem', 'key']) {
      copyFileSync(join(certificates, `n2.${kind}`), join(certificates, `peer.${kind}`));
    }
    await until('the node reports both wrong files', () =>
      ['QUORATE_TLS_CERT_FILE must hold a certificate', 'not for the node id n1'].every((cause) =>
        node.output.includes(cause),
      ),
    );
    expect(await servedAt(node.raftPort)).toBe('CN=n1');
    expect(await servedAt(node.httpPort)).toBe('CN=old');

    writeFileSync(web, valid);
    openssl(`req -x509 ${newKey} -days 365 -subj /CN=new -keyout web.key -out web.pem`);
    openssl(`req ${newKey} -subj /CN=n1/O=new -keyout peer.key -out peer.csr`);
    openssl('x509 -req -in peer.csr -CA ca.pem -CAkey ca.key -CAcreateserial -out peer.pem');
    await until('both ports use the new certificates', async () => {
      const served = [await servedAt(node.httpPort), await servedAt(node.raftPort)];
      return served.join() === 'CN=new,CN=n1\nO=new';
    });
    expect(node.output.match(/\w+(?= now has a different certificate authority)/g)).toEqual([
      'QUORATE_TLS_CERT_FILE',
    ]);

    const options = { port: node.httpPort, path: '/metrics', rejectUnauthorized: false };
    const [answer] = (await once(get(options), 'response')) as [IncomingMessage];
    const metrics = await text(answer);
    const expiry = /^quorate_certificate_expiry_seconds\{certificate="https"\} (\d+)$/m.exec(
      metrics,
    );
    const days = (Number(expiry?.[1]) - Date.now() / 1000) / (24 * 60 * 60);
    expect(Math.round(days)).toBe(365);
  });
});
