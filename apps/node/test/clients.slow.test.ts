import { once } from 'node:events';
import { connect } from 'node:net';
import { KeyList, MemberList, NodeVersion, type Removed, type Written } from '@quorate/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { rawRequest } from './raw-request.js';

let cluster: Cluster<HostedNode>;
let node: HostedNode;

beforeAll(async () => {
  cluster = await Cluster.start(HostedNode, 1);
  node = cluster.nodes[0]!;
});

afterAll(() => cluster[Symbol.asyncDispose]());

describe('a client that offers an upgrade to HTTP/2, as Java and curl --http2 do', () => {
  const offer = { connection: 'Upgrade, HTTP2-Settings', upgrade: 'h2c', 'http2-settings': 'AAAA' };

  it('can write and read', async () => {
    const headers = { ...offer, 'content-length': '5' };
    const write = rawRequest(node.url, '/kv/h2c', { method: 'PUT', headers, body: 'hello' });
    expect((await success<Written>(write)).index).toBeGreaterThan(0);
    const read = await rawRequest(node.url, '/kv/h2c', { headers: offer });
    expect(await read.text()).toBe('hello');
  });

  it('gets a normal answer if it offers a WebSocket outside of /socket.io', async () => {
    const headers = { connection: 'Upgrade', upgrade: 'websocket' };
    expect((await rawRequest(node.url, '/status', { headers })).status).toBe(200);
  });
});

/** The current keys with a prefix. */
async function keysOf(prefix: string): Promise<string[]> {
  const { items } = KeyList.parse(await success(node.fetch(`/kv?prefix=${prefix}`)));
  return items.map(({ key }) => key);
}

describe('an unknown parameter', () => {
  it.each([
    ['PUT', '/kv/habit?value=hello', /'value'.*as the body/],
    ['PUT', '/kv/habit?cas=0', /'cas'.*If-Match/],
    ['PUT', '/kv/habit?ttl=60', /'ttl'.*Use 'ttlMs'/],
    ['GET', '/set?key=habit&value=1&ttl=60', /'ttl'.*Use 'ttlMs'/],
    ['DELETE', '/kv?prefix=habit&limit=1', /'limit'.*first thousand/],
    ['POST', '/leadership/transfer?target=n3', /'target'.*'to'/],
    ['GET', '/kv?separator=/', /'separator'.*'delimiter'/],
    ['GET', '/kv/habit?consistancy=local', /'consistancy'.*consistency/],
    ['GET', '/kv/?recurse', /'recurse'.*GET \/kv\?prefix=/],
    ['GET', '/status?verbose', /'verbose'/],
  ])('of %s %s is refused with advice', async (method, path, message) => {
    await success(node.fetch('/kv/habit-kept', { method: 'PUT', body: 'x' }));
    const answer = await failure(node.fetch(path, { method }), 400, 'bad-request');
    expect(answer.message).toMatch(message);
    expect(await keysOf('habit')).toEqual(['habit-kept']);
  });

  it.each(['/set?key=cache&value=1', '/kv/cache?', '/status?', '/log?', '/members?'])(
    'does not include `forward` and `_`, which every route accepts: %s',
    async (path) => {
      expect((await node.fetch(`${path}&forward=true&_=1766275200`)).status).toBe(200);
    },
  );
});

describe('removing all keys', () => {
  const remove = (query: string) => node.fetch(`/kv?${query}`, { method: 'DELETE' });

  it.each(['all=true', 'prefix=&all=true'])('works with %s', async (query) => {
    await success(node.fetch('/kv/any', { method: 'PUT', body: 'x' }));
    await success(remove(query));
    expect(await keysOf('')).toEqual([]);
  });

  it.each(['', 'prefix=', 'prefix=&all=false', 'all=false', 'all=true&prefix=other'])(
    "is rejected with the query '%s'",
    async (query) => {
      await success(node.fetch('/kv/any', { method: 'PUT', body: 'x' }));
      expect((await failure(remove(query), 400, 'bad-request')).message).toContain('all=true');
      expect(await keysOf('')).toContain('any');
    },
  );
});

it('GET /members returns the members', async () => {
  const { members } = MemberList.parse(await success(node.fetch('/members')));
  expect(members).toMatchObject([{ id: 'n1', role: 'voter', url: node.url }]);
});

it('GET /version, GET /status and the metrics have the version of the package', async () => {
  const { version } = manifest;
  expect(NodeVersion.parse(await success(node.fetch('/version')))).toMatchObject({ version });
  expect(await success(node.fetch('/status'))).toMatchObject({ version });
  const metrics = await (await node.fetch('/metrics')).text();
  expect(/^quorate_build_info\{.*/m.exec(metrics)?.[0]).toContain(`version="${version}"`);
});

describe('the HTTP methods', () => {
  it('HEAD is refused on routes that change something', async () => {
    for (const path of [
      '/set?key=head&value=1',
      '/remove?key=head',
      '/join?nodeId=n9&raftPort=1',
    ]) {
      const answer = await node.fetch(path, { method: 'HEAD' });
      expect([answer.status, answer.headers.get('allow')]).toEqual([
        405,
        path.startsWith('/remove') ? 'GET, POST, DELETE' : 'GET, POST',
      ]);
    }
    await failure(node.fetch('/kv/head'), 404, 'key-not-found');
  });

  it('HEAD has the same headers as GET, and no body', async () => {
    await success(node.fetch('/kv/head', { method: 'PUT', body: 'four' }));
    const answer = await node.fetch('/kv/head', { method: 'HEAD' });
    expect([answer.status, answer.headers.get('content-length')]).toEqual([200, '4']);
  });

  it.each([
    ['PATCH', '/kv/a', 'GET, HEAD, POST, PUT, DELETE'],
    ['GET', '/bootstrap', 'POST'],
    ['DELETE', '/status', 'GET, HEAD'],
    ['GET', '/members/n1/promote', 'POST'],
  ])('%s %s is refused with 405 and the list of allowed methods', async (method, path, allow) => {
    const answer = await node.fetch(path, { method });
    expect(answer.headers.get('allow')).toBe(allow);
    await failure(answer, 405, 'method-not-allowed');
  });

  it('POST writes a key like PUT, because curl -d sends POST', async () => {
    await success<Written>(node.fetch('/kv/posted', { method: 'POST', body: 'value=1' }));
    expect(await (await node.fetch('/kv/posted')).text()).toBe('value=1');
  });
});

it.each(['.', '..', 'a'])('the parameter `key` can name the key %s', async (key) => {
  const path = `/kv?key=${key}`;
  await success<Written>(node.fetch(path, { method: 'PUT', body: 'here' }));
  expect(await (await node.fetch(path)).text()).toBe('here');
  await failure(node.fetch(`${path}&prefix=a`, { method: 'DELETE' }), 400, 'bad-request');
  expect(await success<Removed>(node.fetch(path, { method: 'DELETE' }))).toMatchObject({
    existed: true,
  });
});

describe('a request body', () => {
  const json = { 'content-type': 'application/json' };

  it('that is a multipart form is refused', async () => {
    const body = new FormData();
    body.set('file', new Blob(['x']));
    await failure(node.fetch('/kv/file', { method: 'PUT', body }), 415, 'unsupported-media-type');
    await failure(node.fetch('/kv/file'), 404, 'key-not-found');
  });

  it('of /set may contain a value of 1 MiB in which every byte is escaped', async () => {
    const body = JSON.stringify({ key: 'escaped', value: '\u0001'.repeat(1024 * 1024) });
    expect(body.length).toBeGreaterThan(6 * 1024 * 1024);
    await success<Written>(node.fetch('/set', { method: 'POST', headers: json, body }));
    const { headers } = await node.fetch('/kv/escaped', { method: 'HEAD' });
    expect(headers.get('content-length')).toBe(String(1024 * 1024));
  });

  it('of other routes is limited to 64 KiB', async () => {
    const body = `{"address":"${'x'.repeat(100_000)}"}`;
    for (const path of ['/probe', '/members/changes', '/faults', '/leadership/transfer']) {
      const answer = node.fetch(path, { method: 'POST', headers: json, body });
      await failure(answer, 413, 'payload-too-large');
    }
  });

  it('may have numbers instead of strings', async () => {
    const body = '{"nodeId":"n9","raftPort":70000}';
    const answer = node.fetch('/join', { method: 'POST', headers: json, body });
    expect((await failure(answer, 400)).message).toContain("raftPort='70000'");
  });
});

it('a node stops in time, even if a client never sends the rest of its request', async () => {
  await using other = await Cluster.start(HostedNode, 1);
  const [stopping] = other.nodes;
  const socket = connect(stopping!.httpPort, '127.0.0.1');
  socket.write('PUT /kv/a HTTP/1.1\r\nhost: localhost\r\ncontent-length: 99\r\n');
  socket.write('connection: upgrade\r\nupgrade: h2c\r\nexpect: 100-continue\r\n\r\n');
  await once(socket, 'data');
  const ended = once(socket, 'close');
  await stopping!.stop();
  await ended;
});
