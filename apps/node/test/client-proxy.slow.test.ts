import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { connect } from '@quorate/client';
import {
  freePorts,
  listenOnFreePort,
  Program,
  samplesOf,
  temporaryFolder,
  until,
} from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { io } from 'socket.io-client';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { linked } from './client-kinds.js';
import { installedNginx, startNginx } from './nginx.js';

let url: string;

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  ({ url } = await cluster.settled());
  return () => cluster[Symbol.asyncDispose]();
});

const [settingsOfManual = '', httpsSettings = ''] = samplesOf(
  'docs/operations/reverse-proxy.md',
  'nginx',
);

/** The address of a server whose accept queue is full. Linux then ignores new connections, like a machine without power. */
async function silentServer(): Promise<string> {
  const port = await freePorts(1);
  const script = `require('net').createServer().listen(${port}, '127.0.0.1', 1, () => {
    console.log('listening');
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  })`;
  const server = Program.node(['-e', script]);
  onTestFinished(() => server[Symbol.asyncDispose]());
  await server.printed('listening');
  for (let queued = 0; queued < 2; queued++) {
    const socket = createConnection(port, '127.0.0.1').on('error', () => undefined);
    await once(socket, 'connect');
  }
  return `http://127.0.0.1:${port}`;
}

/** A server that responds to everything with 200, and counts the connections that it has accepted. */
async function standIn(port: number) {
  const server = createServer((_, response) => response.end()).listen(port, '127.0.0.1');
  const stop = () => {
    server.close();
    server.closeAllConnections();
  };
  onTestFinished(stop);
  const counted = { connections: 0, stop };
  server.on('connection', () => counted.connections++);
  await once(server, 'listening');
  return counted;
}

describe.for(installedNginx)('$version', ({ program, version }) => {
  const nginxBefore = startNginx.bind(null, program);

  it("with the manual's settings, nginx passes on channels, large bodies, watches and the stream", async () => {
    const proxy = `http://${await nginxBefore(url, settingsOfManual)}`;
    const root = connect(proxy, { discover: false });
    onTestFinished(() => root.close());
    const db = linked(root, undefined, { waitsForChannel: true });
    const longestKeys = Array.from({ length: 7 }, (_, i) => `${i}`.repeat(990));
    const changes = db.watch({ key: ['watched', ...longestKeys] })[Symbol.asyncIterator]();
    await changes.next();

    const value = 'x'.repeat(900_000);
    await db.txn({ then: ['large/a', 'large/b'].map((key) => ({ type: 'set', key, value })) });
    await db.set('watched', 'yes');
    expect((await changes.next()).value).toMatchObject({ changes: [{ key: 'watched' }] });

    // Python's client sends the proxy's origin, which must match the forwarded host and port.
    const stream = io(proxy, { transports: ['websocket'], extraHeaders: { origin: proxy } });
    onTestFinished(() => void stream.close());
    await until('the stream is connected', () => stream.connected);
  });

  it.each([
    ['PUT', '/kv/once'],
    ['DELETE', '/kv/once'],
    ['GET', '/set?key=once&value=first'],
  ])(
    "with the manual's settings, nginx does not repeat %s %s when its response is lost",
    async (method, path) => {
      await success(fetch(`${url}/kv/once`, { method: 'PUT', body: 'later' }));
      const failing = createServer((request) => request.socket.destroy());
      onTestFinished(() => void failing.close());
      const others = [`http://127.0.0.1:${await listenOnFreePort(failing)}`, url];
      // The request is first passed on from a stopped node.
      const stopped = `http://127.0.0.1:${await freePorts(1)}`;
      for (const [first = '', ...rest] of [others, [stopped, ...others]]) {
        const address = await nginxBefore(first, settingsOfManual, rest);
        expect((await fetch(`http://${address}${path}`, { method })).status).toBe(502);
        expect(await (await fetch(`${url}/kv/once`)).text()).toBe('later');
      }
    },
  );

  it("with the manual's settings, nginx passes a write on past two stopped nodes", async () => {
    const port = await freePorts(2);
    const others = [`http://127.0.0.1:${port + 1}`, url];
    const address = await nginxBefore(`http://127.0.0.1:${port}`, settingsOfManual, others);
    const body = 'x'.repeat(100_000);
    await success(fetch(`http://${address}/kv/passed`, { method: 'POST', body }));
    expect(await (await fetch(`${url}/kv/passed`)).text()).toBe(body);
  });

  it("with the manual's settings for HTTPS, nginx accepts only a node whose certificate it trusts", async () => {
    const [trusted = '', other = ''] = [1, 2].map(() => {
      const cwd = temporaryFolder(onTestFinished);
      const command =
        'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost -keyout key -out ca.pem';
      execFileSync('openssl', command.split(' '), { cwd, stdio: 'pipe' });
      return cwd;
    });
    await using cluster = await Cluster.prepare(HostedNode, 1);
    const [node] = cluster.nodes as [HostedNode];
    await node.start({
      QUORATE_TLS_CERT_FILE: join(trusted, 'ca.pem'),
      QUORATE_TLS_KEY_FILE: join(trusted, 'key'),
    });
    const statusTrusting = async (folder: string) => {
      const settings =
        settingsOfManual.replaceAll('http://', 'https://') +
        httpsSettings.replace('/etc/quorate', folder);
      return (await fetch(`http://${await nginxBefore(node.url, settings)}/health/live`)).status;
    };
    expect([await statusTrusting(trusted), await statusTrusting(other)]).toEqual([200, 502]);
  });

  it.runIf(process.platform === 'linux')(
    "with the manual's settings, nginx passes a request on to the next node if one is silent",
    async () => {
      const address = await nginxBefore(url, settingsOfManual, [await silentServer()]);
      for (const value of ['1', '2']) {
        // nginx would wait 60 seconds by default.
        const signal = AbortSignal.timeout(30_000);
        const response = await fetch(`http://${address}/kv/silent`, {
          method: 'PUT',
          body: value,
          signal,
        });
        expect(response.status).toBe(200);
      }
    },
  );

  it("with the manual's settings, long polling stays at one node, and writes succeed although that node is cut off", async () => {
    await using cluster = await Cluster.start(HostedNode, 3, { QUORATE_CHAOS: 'on' });
    const [first, ...others] = cluster.nodes.map((node) => node.url);
    const proxy = `http://${await nginxBefore(first!, settingsOfManual, others)}`;
    const stream = io(proxy, { transports: ['polling'], reconnection: false });
    onTestFinished(() => void stream.close());
    let stickyId: string | undefined;
    stream.on('role', ({ node }: { node: string }) => (stickyId = node));
    await until('the stream names its node', () => stickyId);

    const sticky = cluster.nodes.find(({ id }) => id === stickyId)!;
    for (const { id: peer } of cluster.nodes.filter((node) => node !== sticky)) {
      const fault = {
        peer,
        direction: 'both',
        effect: { type: 'cut' },
        owner: 'test',
        ttlMs: 600_000,
      };
      const headers = { 'content-type': 'application/json' };
      await success(
        sticky.fetch('/faults', { method: 'POST', headers, body: JSON.stringify(fault) }),
      );
    }
    await until(
      'the node is unready',
      async () => (await sticky.fetch('/health/ready')).status === 503,
    );

    // A third of the attempts reach that node, and each of those waits five seconds for a leader.
    const db = connect(proxy, { discover: false, timeoutMs: 90_000 });
    onTestFinished(() => db.close());
    for (let count = 1; count <= 3; count++) expect(await db.increment('count')).toBe(count);
    expect(stream.connected).toBe(true);
  });

  it.each([
    ['over HTTP', false],
    ['with a channel', true],
  ])(
    "behind nginx's limit of 1 MB, a refusal fails only the call that caused it, %s",
    async (name, waitsForChannel) => {
      const withDefaultLimit = settingsOfManual.replace(/^client_max_body_size .*/, '');
      const address = await nginxBefore(url, waitsForChannel ? withDefaultLimit : undefined);
      const root = connect(`http://${address}`, { discover: false });
      onTestFinished(() => root.close());
      const db = linked(root, undefined, { waitsForChannel }).withPrefix(`${version} ${name}`);
      const setAll = (value: string, ...keys: string[]) =>
        db.txn({ then: keys.map((key) => ({ type: 'set', key, value })) });
      const tooLarge = { code: 'not-a-node', status: 413, outcome: 'not-applied' };
      // In JSON, each of these characters takes six bytes. So such calls begin in a batch with others.
      const escaped = '\u0001'.repeat(200_000);
      const others: [() => Promise<unknown>, object][] = [
        [() => setAll('x'.repeat(600_000), 'refused/a', 'refused/b'), { reason: tooLarge }],
        [() => setAll(escaped, 'refused/c'), { reason: tooLarge }],
        [() => db.set('escaped', escaped), { status: 'fulfilled' }],
        [() => db.set('bytes', new Uint8Array(900_000).fill(255)), { status: 'fulfilled' }],
        [() => db.set('refused/d', '', { ifIndex: 1 }), { reason: { code: 'condition-failed' } }],
        [() => db.set('refused/e', '', { lease: 1 }), { reason: { code: 'lease-not-found' } }],
      ];
      const small = () => Array.from({ length: 20 }, () => db.increment('counter'));
      const counts = [];
      for (const [other, ending] of others) {
        const [before, settled, after] = [small(), Promise.allSettled([other()]), small()];
        counts.push(...(await Promise.all([...before, ...after])));
        expect(await settled).toMatchObject([ending]);
      }
      expect(counts.toSorted((a, b) => a - b)).toEqual(counts.map((_, i) => i + 1));
      expect(await db.count('refused/')).toBe(0);
    },
  );

  // On a reused connection, a request to a machine without power gets no connect timeout.
  it.each(['/kv/a', '/channel', '/socket.io/'])(
    "with the manual's settings, nginx reuses no connection for %s",
    async (path) => {
      const port = await freePorts(2);
      const node = await standIn(port + 1);
      // This node is stopped, so the first request to `/kv/a` passes through `@unsent`.
      const first = `http://127.0.0.1:${port}`;
      const address = await nginxBefore(first, settingsOfManual, [`http://127.0.0.1:${port + 1}`]);
      for (let count = 1; count <= 4; count++) {
        expect((await fetch(`http://${address}${path}`)).status).toBe(200);
        expect(node.connections).toBe(count);
      }
    },
  );

  // Each location has its own pool of connections.
  it("with the manual's settings, nginx reuses no connection for a request that it passes on", async () => {
    const port = await freePorts(2);
    const node = await standIn(port + 1);
    const toStopped = settingsOfManual.replace('http://quorate;', `http://127.0.0.1:${port};`);
    const address = await nginxBefore(`http://127.0.0.1:${port + 1}`, toStopped);
    for (const count of [1, 2]) {
      expect((await fetch(`http://${address}/kv/a`)).status).toBe(200);
      expect(node.connections).toBe(count);
    }
  });

  it("with the manual's settings, nginx uses a restarted node again after two seconds", async () => {
    const port = await freePorts(2);
    const [first = '', second = ''] = [port, port + 1].map((one) => `http://127.0.0.1:${one}`);
    const nextToRestart = await standIn(port + 1);
    const address = await nginxBefore(first, settingsOfManual, [second]);
    expect((await fetch(`http://${address}/kv/a`)).status).toBe(200);
    const failedAt = Date.now();
    await standIn(port);
    nextToRestart.stop();
    // A busy machine only makes this wait longer, which cannot fail the test.
    await until('two seconds have passed', () => Date.now() > failedAt + 2100);
    expect((await fetch(`http://${address}/kv/a`)).status).toBe(200);
  });
});

// Vitest fails a file without tests.
if (installedNginx.length === 0) it.skip('needs nginx');
