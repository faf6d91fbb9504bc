import { once } from 'node:events';
import { Agent, type IncomingMessage, request as httpRequest } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { rawRequest } from './raw-request.js';

const dashboard = 'http://localhost:8080';
const evil = { origin: 'https://evil.example' };

let cluster: Cluster<HostedNode>;
let node: HostedNode;

beforeAll(async () => {
  cluster = await Cluster.start(HostedNode, 1, { QUORATE_ALLOWED_ORIGINS: dashboard });
  node = cluster.nodes[0]!;
});

afterAll(() => cluster[Symbol.asyncDispose]());

const send = (path: string, headers: Record<string, string>, method = 'GET') =>
  rawRequest(node.url, path, { method, headers });

it('closes the connection of a request for another host, so that its client resolves the name again', async () => {
  const agent = new Agent({ keepAlive: true });
  onTestFinished(() => agent.destroy());
  const connectionFor = async (host: string, body = '') => {
    const request = httpRequest(`${node.url}/kv/a`, {
      method: 'PUT',
      agent,
      headers: { host },
    }).end(body);
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    return response.resume().headers.connection;
  };
  expect(await connectionFor('localhost')).toBe('keep-alive');
  expect(await connectionFor('n2.example')).toBe('close');
  // Its client could lose the response.
  expect(await connectionFor('n2.example', 'x'.repeat(2 ** 20))).toBe('keep-alive');
});

describe('a foreign page', () => {
  it.each([
    ['GET', '/set?key=evil&value=1'],
    ['GET', '/%73et?key=evil&value=1'],
    ['GET', '/remove?key=evil'],
    ['GET', '/join?nodeId=n9&raftPort=1'],
    ['HEAD', '/set?key=evil&value=1'],
    ['POST', '/set?key=evil&value=1'],
    ['PUT', '/kv/evil'],
    ['DELETE', '/kv/evil'],
    ['POST', '/bootstrap'],
  ])('may not send %s %s', async (method, path) => {
    for (const headers of [evil, { origin: 'null' }, { 'sec-fetch-site': 'cross-site' }]) {
      const answer = await send(path, headers, method);
      expect(answer.status).toBe(403);
    }
    await failure(node.fetch('/kv/evil'), 404, 'key-not-found');
  });

  it('may not use a host name that was rebound to this machine', async () => {
    for (const path of ['/status', '/kv', '/set?key=evil&value=1', '/nowhere']) {
      await failure(send(path, { host: `evil.example:${node.httpPort}` }), 403, 'forbidden');
    }
  });

  it('gets no permission for a preflight', async () => {
    const headers = { ...evil, 'access-control-request-method': 'PUT' };
    const answer = await send('/kv/evil', headers, 'OPTIONS');
    expect(answer.headers.has('access-control-allow-origin')).toBe(false);
    expect(answer.ok).toBe(false);
  });
});

describe('a health check', () => {
  /** The status of an HTTP/1.0 request without any header, as HAProxy sends it. */
  async function statusWithoutHost(path: string): Promise<number> {
    const socket = connect(node.httpPort, '127.0.0.1');
    socket.write(`GET ${path} HTTP/1.0\r\n\r\n`);
    return Number((await text(socket)).split(' ')[1]);
  }

  it.each(['/health/live', '/health/ready'])('of %s needs no Host header', async (path) => {
    expect(await statusWithoutHost(path)).toBe(200);
  });

  it.each(['/status', '/kv/health/ready', '/health/other', '/openapi.json', '/set?key=a&value=b'])(
    'is the only request that needs no Host header: %s is rejected',
    async (path) => {
      expect(await statusWithoutHost(path)).toBe(403);
    },
  );

  it('for an unknown host is rejected, with one warning for all hosts, which names the setting', async () => {
    const warnings = () => node.output.match(/WARN.*health checks are rejected.*/g) ?? [];
    for (let count = 0; count < 20; count++) {
      await failure(send('/health/ready', { host: `checker${count}.example` }), 403, 'forbidden');
    }
    await until('the node warns', () => warnings().length > 0);
    expect(warnings()).toEqual([
      expect.stringMatching(/add checker\d+\.example to QUORATE_ALLOWED_HOSTS/),
    ]);
  });

  it('cannot put a long text or a control character into the log through its Host header', async () => {
    await using own = await Cluster.start(HostedNode, 1);
    const checked = own.nodes[0]!;
    const headers = { host: `a\x85b\t${'c'.repeat(8000)}` };
    await failure(rawRequest(checked.url, '/health/live', { headers }), 403, 'forbidden');
    const [line] = await until('the node warns', () => /.*checks are.*/.exec(checked.output));
    expect(line).toContain('a\\u0085b\\tc');
    expect(line.length).toBeLessThan(1000);
  });
});

describe('the dashboard', () => {
  it('may write, and may read all answers, including errors', async () => {
    const headers = { origin: dashboard, 'sec-fetch-site': 'same-site' };
    const written = await send('/kv/mine', headers, 'PUT');
    expect(written.headers.get('access-control-allow-origin')).toBe(dashboard);
    await success(written);
    const missing = await send('/kv/absent', headers);
    expect(missing.headers.get('access-control-allow-origin')).toBe(dashboard);
    await failure(missing, 404, 'key-not-found');
    const exposed = (await send('/kv/mine', headers)).headers.get('access-control-expose-headers');
    for (const name of ['etag', 'quorate-index', 'quorate-created-index', 'quorate-version']) {
      expect(exposed).toContain(name);
    }
  });

  it.each(['/status', '/kv', '/kv/absent', '/nowhere'])(
    'may read the id of its request in the answer to %s, which no cache may keep',
    async (path) => {
      const { headers } = await send(path, { origin: dashboard, accept: '*/*; request=7_a' });
      expect(headers.get('quorate-request')).toBe('7_a');
      expect(headers.get('access-control-expose-headers')).toContain('quorate-request');
      expect(headers.get('cache-control')).toBe('no-store');
    },
  );

  it('gets permission for a preflight', async () => {
    const headers = { origin: dashboard, 'access-control-request-method': 'PUT' };
    const answer = await send('/kv/mine', headers, 'OPTIONS');
    expect(answer.status).toBe(204);
    expect(answer.headers.get('access-control-allow-methods')).toContain('PUT');
    for (const name of ['idempotency-key', 'if-match', 'if-none-match', 'quorate-cluster']) {
      expect(answer.headers.get('access-control-allow-headers')).toContain(name);
    }
  });
});

it('a request is checked for access, then for its cluster, and then for its parameters', async () => {
  const path = '/get?key=a&unknown=1';
  const otherCluster = { 'quorate-cluster': 'other' };
  await failure(send(path, { ...evil, ...otherCluster }, 'POST'), 403, 'forbidden');
  await failure(send(path, otherCluster, 'POST'), 421, 'wrong-cluster');
  await failure(send(path, {}, 'POST'), 400, 'bad-request');
});

describe('a navigation', () => {
  const typed = { 'sec-fetch-site': 'none', 'sec-fetch-mode': 'navigate' };

  it.each(['/set?key=typed&value=2', '/remove?key=typed'])(
    'from the address bar to %s changes nothing, and gets a page that cannot be framed',
    async (path) => {
      await success(send('/set?key=typed&value=1', {}));
      const answer = await send(path, typed);
      expect(await answer.text()).toContain('<form method="post">');
      expect(answer.headers.get('content-security-policy')).toContain("frame-ancestors 'none'");
      expect(await (await node.fetch('/kv/typed')).text()).toBe('1');
    },
  );

  it('by the button gets its result as a page, and a script of that origin gets JSON', async () => {
    const post = (mode: string) =>
      send(
        '/set?key=a&value=1',
        { 'sec-fetch-site': 'same-origin', 'sec-fetch-mode': mode },
        'POST',
      );
    expect(await (await post('navigate')).text()).toContain('<h1>The key was set</h1>');
    expect(await success(post('cors'))).toHaveProperty('index');
  });

  it('from the address bar gets the error of a wrong parameter, and no page', async () => {
    await failure(send('/set?key=typed&value=1&ttl=5', typed), 400, 'bad-request');
  });

  it.each([
    ['/join?nodeId=n9&raftPort=1', {}],
    ['/set?key=evil&value=1', { 'sec-purpose': 'prefetch;prerender' }],
    ['/set?key=evil&value=1', { 'sec-fetch-site': 'cross-site' }],
    ['/set?key=evil&value=1', { 'sec-fetch-site': 'same-origin' }],
  ])('to %s with %j gets 403', async (path, headers) => {
    await failure(send(path, { ...typed, ...headers }), 403, 'forbidden');
  });
});
