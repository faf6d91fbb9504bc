import { once } from 'node:events';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import {
  ErrorBody,
  NodeLog,
  NodeProcess,
  PastProcesses,
  ProcessList,
  SupervisorInfo,
} from '@quorate/contract';
import type { ClientToken } from '@quorate/system';
import { eventually, temporaryFolder } from '@quorate/test-kit';
import { io } from 'socket.io-client';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { configuration, fakeFleet, startAll, type AtEnd } from '../../test/fixtures.js';
import { supervisorInfo } from '../info.js';
import { Login } from './login.js';
import { asHttpError, serve } from './server.js';

async function supervisor(nodes = 1, atEnd: AtEnd = onTestFinished, token: ClientToken = null) {
  const { fleet, data } = await fakeFleet(nodes, atEnd);
  const pageDirs = { dashboard: temporaryFolder(atEnd), playground: temporaryFolder(atEnd) };
  const info = supervisorInfo('/data', 8080, token);
  const start = async () => {
    const failed = (error: unknown) => expect.unreachable(String(error));
    const login = new Login(token);
    const app = await serve({ fleet, info, port: 0, login, pageDirs, failed });
    atEnd(() => app.close());
    const { port } = app.server.address() as AddressInfo;
    const url = `http://localhost:${port}`;
    return { url, login, link: login.linkTo(url), port, close: () => app.close() };
  };
  return { fleet, data, pageDirs, ...(await start()), again: start };
}

/** The header that a browser sends after it has opened a login link. */
const loginOf = (link: string) => ({ 'quorate-login': link.replace(/.*#secret=/, '') });

/** The same for a WebSocket. */
const protocolsOf = (link: string) =>
  `sec-websocket-protocol: quorate, quorate-login.${loginOf(link)['quorate-login']}`;

/** Shared by all tests that only read. n1 runs, n2 does not. */
let shared: Awaited<ReturnType<typeof supervisor>>;
beforeAll(async () => {
  const ends: Parameters<AtEnd>[0][] = [];
  shared = await supervisor(2, (end) => void ends.unshift(end));
  await shared.fleet.perform('n1', 'start');
  return async () => {
    for (const end of ends) await end();
  };
});

function post(url: string, body?: object, headers: Record<string, string> = {}) {
  return fetch(url, {
    method: 'POST',
    ...(body && { body: JSON.stringify(body) }),
    headers: { ...(body && { 'content-type': 'application/json' }), ...headers },
  });
}

/** The status of a request with these headers. `fetch` does not allow to set all of them. */
function statusWith(
  port: number,
  headers: Record<string, string>,
  { path = '/api/processes', method = 'GET', body = '' } = {},
): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    request({ port, path, method, headers }, (response) => {
      response.resume();
      resolve(response.statusCode);
    })
      .on('error', reject)
      .end(body);
  });
}

/** Connects a WebSocket client and records everything that it receives. */
function readerOf(url: string, extraHeaders: Record<string, string> = {}) {
  const lists: ProcessList[] = [];
  const socket = io(url, { transports: ['websocket'], extraHeaders, reconnection: false });
  const refused = new Promise<void>((resolve) => socket.on('connect_error', () => resolve()));
  const infos: SupervisorInfo[] = [];
  socket.on('supervisor', (info) => infos.push(SupervisorInfo.parse(info)));
  socket.on('processes', (list) => lists.push(ProcessList.parse(list)));
  const past = new Promise((resolve) => socket.on('past-processes', resolve));
  onTestFinished(() => void socket.close());
  return { past, lists, infos, refused };
}

it('lists the processes', async () => {
  const { url } = shared;
  const { processes } = ProcessList.parse(await (await fetch(`${url}/api/processes`)).json());
  expect(processes.map(({ id, state }) => [id, state])).toEqual([
    ['n1', 'running'],
    ['n2', 'exited'],
  ]);
});

it('performs an action on a node, and returns its new state', async () => {
  const { url } = await supervisor();
  const states = [];
  for (const action of ['start', 'pause', 'resume', 'restart', 'stop', 'start', 'kill', 'wipe']) {
    const response = await post(`${url}/api/nodes/n1/${action}`);
    states.push([action, NodeProcess.parse(await response.json()).state]);
  }
  expect(states).toEqual([
    ['start', 'running'],
    ['pause', 'paused'],
    ['resume', 'running'],
    ['restart', 'running'],
    ['stop', 'exited'],
    ['start', 'running'],
    ['kill', 'exited'],
    ['wipe', 'exited'],
  ]);
});

it('adds a node with a given or a generated id', async () => {
  const { url } = await supervisor();
  const unnamed = await post(`${url}/api/nodes`);
  expect([unnamed.status, NodeProcess.parse(await unnamed.json()).id]).toEqual([201, 'n2']);
  const named = await post(`${url}/api/nodes`, { id: 'berlin' });
  expect(NodeProcess.parse(await named.json()).id).toBe('berlin');
});

it('removes a stopped node and its volume, but not the last node', async () => {
  const { url, fleet, data } = await supervisor(2);
  await startAll(fleet);
  const forget = (id: string) => fetch(`${url}/api/nodes/${id}`, { method: 'DELETE' });
  const refusal = async (id: string) => ErrorBody.parse(await (await forget(id)).json()).message;
  expect(await refusal('n2')).toContain('stop it first');
  await fleet.perform('n2', 'kill');
  const { lists } = readerOf(url, { origin: url });
  const { processes } = ProcessList.parse(await (await forget('n2')).json());
  expect(processes.map(({ id }) => id)).toEqual(['n1']);
  await eventually(() => expect(lists.at(-1)?.processes).toHaveLength(1));
  expect(data.load().map(({ id }) => id)).toEqual(['n1']);
  expect(existsSync(data.volumeOf('n2'))).toBe(false);
  await fleet.perform('n1', 'kill');
  expect(await refusal('n1')).toContain('the last node');
  expect(await refusal('n2')).toContain('no node');
});

it('returns the requested number of last log lines', async () => {
  const { url, fleet } = shared;
  await eventually(() => expect(fleet.list()[0]!.log).not.toHaveLength(0));
  const log = async (query: string) => fetch(`${url}/api/nodes/n1/log${query}`);
  const { lines, earlier } = NodeLog.parse(await (await log('?lines=1')).json());
  expect([lines.length, earlier]).toEqual([1, 0]);
  expect(lines[0]).toContain('listening');
  expect((await log('?lines=2001')).status).toBe(400);
  expect((await fetch(`${url}/api/nodes/n9/log`)).status).toBe(404);
});

it('describes itself to WebSocket clients and over REST, and sends its time on a socket', async () => {
  const { url } = shared;
  const before = Date.now();
  const { lists, infos } = readerOf(url, { origin: url });
  await eventually(() => expect(lists).not.toHaveLength(0));
  const untimed = infos.map((info) => ({ ...info, time: undefined }));
  expect(untimed).toEqual([await (await fetch(`${url}/api/supervisor`)).json()]);
  expect(infos[0]?.time).toBeGreaterThanOrEqual(before);
  expect(infos[0]).toMatchObject({ pid: process.pid, dataDir: '/data', maxNodes: 32 });
});

it.each([
  ['/api/nodes/n9/kill', 404, 'not-found'],
  ['/api/nodes/n1/explode', 400, 'invalid-argument'],
  ['/api/nodes/n2/pause', 409, 'conflict'],
  ['/nowhere', 404, 'not-found'],
])('answers POST %s with %d in the common error format', async (path, status, code) => {
  const response = await post(shared.url + path);
  expect(response.status).toBe(status);
  expect(ErrorBody.parse(await response.json())).toMatchObject({ code, outcome: 'not-applied' });
});

it.each(['..', 'a/b', ''])('refuses to add a node with the id %j', async (id) => {
  const response = await post(`${shared.url}/api/nodes`, { id });
  expect(response.status).toBe(400);
  expect(ErrorBody.parse(await response.json()).message).toContain('id');
});

it.each(['/api/nodes', '/api/nodes/n2/stop'])(
  'rejects an unknown field in the body of POST %s',
  async (path) => {
    const response = await post(shared.url + path, { typo: 1 });
    expect([response.status, await response.text()]).toEqual([
      400,
      expect.stringContaining('typo'),
    ]);
  },
);

it('refuses requests from other origins and with an unknown Host header', async () => {
  const { url, port, fleet } = await supervisor();
  const kill = `${url}/api/nodes/n1/kill`;
  expect((await post(kill, undefined, { origin: 'https://evil.example' })).status).toBe(403);
  expect((await post(kill, undefined, { 'sec-fetch-site': 'cross-site' })).status).toBe(403);
  expect((await post(kill, undefined, { origin: url })).status).toBe(200);
  expect(await statusWith(port, { host: 'evil.example' })).toBe(403);
  await startAll(fleet);
  const foreign = readerOf(url, { origin: 'https://evil.example' });
  await foreign.refused;
  expect(foreign.lists).toEqual([]);
});

it('answers a client that offers an upgrade to HTTP/2, as Java and curl --http2 do', async () => {
  const { port } = shared;
  const offer = { connection: 'Upgrade, HTTP2-Settings', upgrade: 'h2c', 'http2-settings': 'AAAA' };
  expect(await statusWith(port, offer)).toBe(200);
  const json = { ...offer, 'content-type': 'application/json', 'content-length': '14' };
  const add = { path: '/api/nodes', method: 'POST', body: '{"id": "a/b" }' };
  expect(await statusWith(port, json, add)).toBe(400);
});

it('closes without waiting for a client that never completes its request', async () => {
  const { port, close } = await supervisor();
  const socket = connect(port, '127.0.0.1');
  const headers = 'host: localhost\r\ncontent-type: application/json\r\ncontent-length: 99';
  socket.write(`POST /api/nodes HTTP/1.1\r\n${headers}\r\nexpect: 100-continue\r\n\r\n`);
  await once(socket, 'data');
  const ended = once(socket, 'close');
  await close();
  await ended;
});

it('sends the complete list of processes on connect and after each change', async () => {
  const { url, fleet } = await supervisor();
  const { lists } = readerOf(url, { origin: url });
  const state = () => lists.at(-1)?.processes[0]?.state;
  await eventually(() => expect(state()).toBe('exited'));
  await startAll(fleet);
  await eventually(() => expect(state()).toBe('running'));
  await eventually(() => expect(lists.at(-1)?.processes[0]?.log.join()).toContain('listening'));
  await fleet.perform('n1', 'kill');
  await eventually(() => expect(lists.at(-1)?.processes[0]?.exitSignal).toBe('SIGKILL'));
});

it('reports the last exits before it closes', async () => {
  const { url, fleet, close } = await supervisor(2);
  await startAll(fleet);
  const { lists } = readerOf(url);
  const states = () => lists.at(-1)?.processes.map(({ state }) => state);
  await eventually(() => expect(states()).toEqual(['running', 'running']));
  await fleet.close();
  await close();
  await eventually(() => expect(states()).toEqual(['exited', 'exited']));
});

it('sends earlier process states to a client that connects later', async () => {
  const { url, fleet } = await supervisor();
  await startAll(fleet);
  await fleet.perform('n1', 'kill');
  const past = PastProcesses.parse(await readerOf(url).past);
  expect(past.flatMap(({ list }) => list.processes).slice(-3)).toMatchObject([
    { state: 'running', log: [] },
    { state: 'stopping' },
    { state: 'exited', exitSignal: 'SIGKILL' },
  ]);
});

it('shows how to build the dashboard if it is not built', async () => {
  const { url } = await supervisor();
  const page = await fetch(url);
  expect(page.status).toBe(503);
  expect(await page.text()).toContain('npm run build');
});

it.each([
  ['dashboard', '/'],
  ['playground', '/playground/'],
] as const)(
  'serves the %s compressed, with headers for caching and against framing',
  async (name, path) => {
    const { pageDirs, again } = await supervisor();
    for (const [title, dir] of Object.entries(pageDirs)) {
      mkdirSync(join(dir, 'assets'));
      writeFileSync(join(dir, 'index.html'), `<title>${title}</title>`);
      writeFileSync(join(dir, 'assets', 'page-1a2b.js'), title);
      writeFileSync(join(dir, 'assets', 'page-1a2b.js.gz'), gzipSync(title));
    }
    const url = (await again()).url + path;
    const page = await fetch(url);
    expect(await page.text()).toBe(`<title>${name}</title>`);
    expect(page.headers.get('cache-control')).toBe('no-cache');
    expect(page.headers.get('content-security-policy')).toContain("frame-ancestors 'none'");
    for (const [accepted, encoding] of [
      ['gzip, deflate, br, zstd', 'gzip'],
      ['identity', null],
    ] as const) {
      const script = await fetch(`${url}assets/page-1a2b.js`, {
        headers: { 'accept-encoding': accepted },
      });
      expect([script.headers.get('content-encoding'), await script.text()]).toEqual([
        encoding,
        name,
      ]);
      expect(script.headers.get('content-type')).toContain('javascript');
      expect(script.headers.get('cache-control')).toContain('immutable');
    }
  },
);

it("adds the slash to the playground's address without leaving the folder of a proxy", async () => {
  const { headers } = await fetch(`${shared.url}/playground?lesson`, { redirect: 'manual' });
  expect(headers.get('location')).toBe('playground/?lesson');
});

it('passes requests on to a node, with method, query and body', async () => {
  const { url } = shared;
  const status = await fetch(`${url}/nodes/n1/status`);
  expect(await status.json()).toMatchObject({ id: 'n1' });
  const echo = await fetch(`${url}/nodes/n1/echo/a%2Fb?c=d`, {
    method: 'PUT',
    body: 'é'.repeat(20_000),
  });
  expect(await echo.json()).toEqual({
    method: 'PUT',
    url: '/echo/a%2Fb?c=d',
    bytes: 40_000,
  });
  const dead = await fetch(`${url}/nodes/n2/status`);
  expect([dead.status, ErrorBody.parse(await dead.json()).code]).toEqual([502, 'unreachable']);
  expect((await fetch(`${url}/nodes/n9/status`)).status).toBe(404);
});

it.each([
  ['PUT', 'a new'],
  ['GET', 'a reused'],
])(
  'reports an unknown outcome when a node dies after it has received a %s on %s connection',
  async (method, connection) => {
    const { url, fleet } = await supervisor();
    await startAll(fleet);
    if (connection === 'a reused') await (await fetch(`${url}/nodes/n1/status`)).text();
    const answer = await fetch(`${url}/nodes/n1/crash`, { method });
    expect(await answer.json()).toMatchObject({ code: 'unreachable', outcome: 'unknown' });
  },
);

it('reports that a write was not applied when its node accepts no connection', async () => {
  const answer = await fetch(`${shared.url}/nodes/n2/kv/a`, { method: 'PUT', body: '1' });
  expect(await answer.json()).toMatchObject({ code: 'unreachable', outcome: 'not-applied' });
});

it('reports an unknown outcome for an action that another action interrupts halfway', async () => {
  const { fleet } = await supervisor();
  const unknown = { body: { outcome: 'unknown' } };
  const start = fleet.perform('n1', 'start').catch(asHttpError);
  await fleet.perform('n1', 'kill');
  expect(await start).toMatchObject(unknown);
  await startAll(fleet);
  const restart = fleet.perform('n1', 'restart').catch(asHttpError);
  await fleet.close();
  expect(await restart).toMatchObject(unknown);
});

it('passes on the cluster that a request names', async () => {
  const { url, link, fleet } = await supervisor(1, onTestFinished, 'ours');
  await startAll(fleet);
  const headers = { ...loginOf(link), 'quorate-cluster': 'c1' };
  const answer = await fetch(`${url}/nodes/n1/echo`, { headers });
  expect(await answer.json()).toMatchObject({ cluster: 'c1', authorization: 'Bearer ours' });
});

async function tokenAtNode(url: string, headers: Record<string, string>) {
  const answer = await fetch(`${url}/nodes/n1/echo`, { headers });
  return ((await answer.json()) as { authorization?: string }).authorization;
}

async function handshakeAtNode(port: number, link: string): Promise<string> {
  const socket = connect(port, '127.0.0.1').setEncoding('utf8');
  const headers = `host: localhost\r\nconnection: upgrade\r\nupgrade: websocket\r\n${protocolsOf(link)}`;
  socket.write(`GET /nodes/n1/socket.io/ HTTP/1.1\r\n${headers}\r\n\r\n`);
  return String((await once(socket, 'data'))[0]);
}

it('confirms only the secret of its own login link, and sets no cookie', async () => {
  const { url, link } = await supervisor(1, onTestFinished, 'ours');
  const responses = await Promise.all([
    fetch(link),
    ...[loginOf(link), loginOf(`${link}0`), {}].map((headers) =>
      fetch(`${url}/api/login`, { headers }),
    ),
  ]);
  expect(responses.map(({ status }) => status)).toEqual([200, 204, 403, 403]);
  expect(responses.flatMap(({ headers }) => headers.getSetCookie())).toEqual([]);
});

it('lends its token neither to a visitor without a login, nor for the login of an earlier start', async () => {
  const { link, fleet, again } = await supervisor(1, onTestFinished, 'ours');
  await startAll(fleet);
  const { url, port } = await again();
  for (const earlier of ['', link]) {
    expect(await tokenAtNode(url, loginOf(earlier))).toBeUndefined();
    expect(await handshakeAtNode(port, earlier)).toMatch(/^HTTP\/1.1 101(?!.*ours)/s);
  }
  expect(await tokenAtNode(url, { 'quorate-token': 'theirs' })).toBe('Bearer theirs');
});

it('ends a login when its token changes, and lends the new token only for the new link', async () => {
  let token = 'old';
  const { url, link, login, fleet } = await supervisor(1, onTestFinished, () => token);
  await startAll(fleet);
  expect(await tokenAtNode(url, loginOf(link))).toBe('Bearer old');
  token = 'new';
  expect(await tokenAtNode(url, loginOf(link))).toBeUndefined();
  expect((await post(`${url}/api/nodes/n1/kill`, undefined, loginOf(link))).status).toBe(403);
  expect(await tokenAtNode(url, loginOf(login.linkTo(url)))).toBe('Bearer new');
});

it('with a token, lets only a login or that token control the processes and read their output', async () => {
  const { url, link, fleet } = await supervisor(1, onTestFinished, 'ours');
  await startAll(fleet);
  await eventually(() => expect(fleet.list()[0]!.log).not.toHaveLength(0));
  const outputsFor = async (headers: Record<string, string>) => {
    const { lists } = readerOf(url, headers);
    await eventually(() => expect(lists).not.toHaveLength(0));
    const listed = await (await fetch(`${url}/api/processes`, { headers })).json();
    const log = await fetch(`${url}/api/nodes/n1/log`, { headers });
    return [JSON.stringify(lists), JSON.stringify(listed), await log.text()];
  };
  for (const headers of [{}, { authorization: 'Bearer theirs' }]) {
    expect((await outputsFor(headers)).join()).not.toContain('listening');
    for (const line of ['POST ', 'POST /n1/kill', 'POST /n1/wipe', 'DELETE /n1']) {
      const [method = '', path] = line.split(' ');
      expect((await fetch(`${url}/api/nodes${path}`, { method, headers })).status).toBe(403);
    }
  }
  for (const headers of [loginOf(link), { authorization: 'Bearer ours' }]) {
    for (const output of await outputsFor(headers)) expect(output).toContain('listening');
    expect((await post(`${url}/api/nodes/n1/restart`, undefined, headers)).status).toBe(200);
  }
});

it('adds its token to the requests of a browser that has logged in, unless the page has sent its own token', async () => {
  const { url, link, port, fleet } = await supervisor(1, onTestFinished, 'ours');
  await startAll(fleet);
  const tokenOf = (headers: object) => tokenAtNode(url, { ...loginOf(link), ...headers });
  expect(await tokenOf({})).toBe('Bearer ours');
  expect(await tokenOf({ authorization: 'Bearer theirs' })).toBe('Bearer theirs');
  const ofProxy = { authorization: `Basic ${btoa('user:password')}` };
  expect(await tokenOf(ofProxy)).toBe('Bearer ours');
  expect(await tokenOf({ ...ofProxy, 'quorate-token': 'theirs' })).toBe('Bearer theirs');
  expect(await handshakeAtNode(port, link)).toContain('Bearer ours');
  const { origins } = (await (await fetch(`${url}/api/supervisor`)).json()) as SupervisorInfo;
  expect(origins).toEqual([]);
});

/** A supervisor with a token, and the joined member `guest`, which responds with the credentials that it gets. */
async function withGuest(headers: Record<string, string> = {}) {
  const guest = createServer((incoming, response) => {
    const secret = incoming.rawHeaders.find((text) => text.includes('login'));
    const { authorization, cookie } = incoming.headers;
    response.writeHead(200, headers).end(secret ?? cookie ?? authorization ?? 'no token');
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void guest.close());
  await once(guest, 'listening');
  const served = await supervisor(1, onTestFinished, 'ours');
  const url = `http://127.0.0.1:${(guest.address() as AddressInfo).port}`;
  served.fleet.setConfiguration(configuration(1, ['n1', 'guest'], url));
  return served;
}

it("sends a joined member the page's token, but never its own or the login secret", async () => {
  const { url, link, port } = await withGuest();
  const tokenOf = async (headers = {}) =>
    (
      await fetch(`${url}/nodes/guest/status`, {
        headers: { cookie: 'a=b', ...loginOf(link), ...headers },
      })
    ).text();
  expect(await tokenOf()).toBe('no token');
  expect(await tokenOf({ 'quorate-token': 'theirs' })).toBe('Bearer theirs');
  const socket = connect(port, '127.0.0.1').setEncoding('utf8');
  const headers = 'host: localhost\r\nconnection: upgrade\r\nupgrade: websocket';
  socket.write(
    `GET /nodes/guest/socket.io/ HTTP/1.1\r\n${protocolsOf(link)}\r\n${headers}\r\n\r\n`,
  );
  let received = '';
  socket.on('data', (text: string) => (received += text));
  await eventually(() => expect(received).toContain('no token'));
});

it("sandboxes a joined member's responses, and drops the headers that steer a browser", async () => {
  const steering = {
    location: '/api/nodes/n1/wipe',
    refresh: '0',
    'set-cookie': 'a=b',
    link: '</>',
  };
  const { url } = await withGuest({
    ...steering,
    'content-security-policy': 'default-src *',
    'x-content-type-options': 'sniff',
    'quorate-index': '7',
  });
  const { headers } = await fetch(`${url}/nodes/guest/docs`);
  expect(Object.keys(steering).filter((name) => headers.has(name))).toEqual([]);
  expect(headers.get('content-security-policy')).toMatch(/^sandbox;/);
  expect(headers.get('x-content-type-options')).toBe('nosniff');
  expect(headers.get('quorate-index')).toBe('7');
});

it('sends a request for a node only to that node, whatever its path looks like', async () => {
  const { url, port } = shared;
  const answer = await fetch(`${url}/nodes/n1//127.0.0.1:${port}/api/processes`);
  expect(await answer.json()).toMatchObject({ id: 'n1' });
});

it('refuses any request of a foreign page to a node, because some GET requests change something', async () => {
  const { port } = shared;
  const path = '/nodes/n1/set?key=a&value=1';
  const foreign = { host: 'localhost', origin: 'https://evil.example' };
  expect(await statusWith(port, foreign, { path })).toBe(403);
  expect(await statusWith(port, { host: 'localhost' }, { path })).toBe(200);
});

it('accepts a browser GET without an origin only from its own page, or for the metrics and the API docs', async () => {
  const status = (path: string, headers = {}, method = 'GET') =>
    statusWith(shared.port, { 'user-agent': 'Mozilla/5.0', ...headers }, { path, method });
  expect(await status('/nodes/n1/set?key=a', { 'quorate-page': 'on' })).toBe(200);
  for (const path of [
    'metrics',
    'docs',
    'docs/swagger-ui.js',
    'docs/swagger-ui.css',
    'openapi.json',
  ]) {
    expect(await status(`/nodes/n1/${path}`), path).toBe(200);
  }
  expect(await status('/nodes/n1/docs/../set')).toBe(403);
  expect(await status('/nodes/n1/docs/other')).toBe(403);
  expect(await status('/nodes/n1/set?key=/metrics')).toBe(403);
  expect(await status('/nodes/n1/metrics/../set')).toBe(403);
  expect(await status('/nodes/n1/health/live', { 'quorate-probe': 'on' }, 'HEAD')).toBe(403);
});

it.each([
  ['/nodes/n1/set?key=a', 403],
  ['/nodes/n1/%72emove?key=a', 403],
  ['/%6eodes/n1//join', 403],
  ['/nodes/n1/kv/..%2Fset?key=a', 403],
  ['/nodes/n1/kv/set', 200],
  ['/nodes/n1/get?key=/../set', 200],
])('responds to the address bar and to a prefetch of %s with %i', async (path, status) => {
  const typed = { 'sec-fetch-site': 'none', 'sec-fetch-mode': 'navigate' };
  const prefetched = { 'sec-fetch-site': 'same-origin', 'sec-purpose': 'prefetch;prerender' };
  for (const headers of [typed, prefetched]) {
    expect(await statusWith(shared.port, headers, { path })).toBe(status);
  }
});

it('passes WebSockets on to a node, until the supervisor closes', async () => {
  const { port, fleet, close } = await supervisor();
  await startAll(fleet);
  const open = (id: string, origin: string) => {
    const socket = connect(port, '127.0.0.1');
    const headers = `host: localhost\r\norigin: ${origin}\r\nconnection: upgrade\r\nupgrade: websocket`;
    socket.write(`GET /nodes/${id}/socket.io/?EIO=4 HTTP/1.1\r\n${headers}\r\n\r\nhello`);
    socket.setEncoding('utf8');
    return socket;
  };
  const answer = async (id: string, origin: string) => {
    const [text] = (await once(open(id, origin), 'data')) as [string];
    return text.split('\r\n', 1)[0];
  };
  expect(await answer('n1', 'https://evil.example')).toBe('HTTP/1.1 403 Forbidden');

  const socket = open('n1', 'http://localhost');
  let received = '';
  socket.on('data', (text: string) => (received += text));
  await eventually(() =>
    expect(received).toMatch(/^HTTP\/1.1 101 .*\r\n\r\n\/socket.io\/\?EIO=4 hello$/s),
  );
  const ended = once(socket, 'close');
  await close();
  await ended;
});

it.each([
  ['/nodes/n9/socket.io/', 'http://localhost', 404],
  ['/nodes/n1/socket.io/', 'https://other.example', 403],
  ['/channel', 'http://localhost', 404],
])(
  'rejects a WebSocket for %s from %s with %d, and survives its reset',
  async (path, origin, status) => {
    const socket = connect({ port: shared.port, host: '127.0.0.1', allowHalfOpen: true });
    const headers = `host: localhost\r\norigin: ${origin}\r\nconnection: upgrade\r\nupgrade: websocket`;
    socket.write(`GET ${path} HTTP/1.1\r\n${headers}\r\n\r\n`);
    expect(String(await once(socket, 'data'))).toContain(`HTTP/1.1 ${status}`);
    await once(socket.resetAndDestroy(), 'close');
    expect(await statusWith(shared.port, {})).toBe(200);
  },
);
