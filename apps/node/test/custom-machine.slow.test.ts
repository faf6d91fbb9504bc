import 'reflect-metadata';
import { copyFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { Module, type Provider } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { OpenAPIObject } from '@nestjs/swagger';
import { connect } from '@quorate/client';
import type { EventBatch, LogPage, NodeStatus } from '@quorate/contract';
import { embed, type ServeOptions } from '@quorate/embed';
import {
  type ServerOptions,
  RaftModule,
  RaftService,
  Replicated,
  type WithState,
} from '@quorate/nest';
import { RaftNode, type RaftNodeOptions, type tcpTransport } from '@quorate/raft';
import { fromEnvironment } from '@quorate/settings';
import { eventually, freePorts, listenOnFreePort, temporaryFolder, until } from '@quorate/test-kit';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { expiringCertificate } from '@quorate/test-kit/expiring-certificate';
import { releasedEntries } from '@quorate/test-kit/released-entries';
import { warnings } from '@quorate/test-kit/warnings';
import { io } from 'socket.io-client';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { serve, serveNode } from '../src/server.js';

const released = await releasedEntries<{
  RaftNode: typeof RaftNode;
  fromEnvironment: typeof fromEnvironment;
}>(['quorate/raft']);

const logger = { info: vi.fn(), warn: vi.fn(), error: vi.fn() };
const post = { method: 'POST' };

class Seats {
  taken: string[] = [];
  readonly raftExtensions = { describeCommand: (data: Uint8Array) => `seat ${String(data)}` };

  apply({ data }: { data: Uint8Array }): number {
    return this.taken.push(String(data));
  }

  snapshot() {
    return [Buffer.from(this.taken.join())];
  }

  restore() {
    return {
      write: (chunk: Uint8Array) => (this.taken = String(chunk).split(',')),
      finish: () => undefined,
    };
  }
}

class Stock extends Replicated({ count: 0 }, { add: (state) => ++state.count }) {}

/**
 * The variables and the URL of each of `count` nodes, of which the first `listed` are the initial
 * members.
 */
async function places(count: number, listed = count) {
  const [dir, port] = [temporaryFolder(onTestFinished), await freePorts(2 * count)];
  const list = Array.from({ length: listed }, (_, n) => `n${n}=127.0.0.1:${port + n}`);
  return Array.from({ length: count }, (_, n) => ({
    id: `n${n}`,
    address: `127.0.0.1:${port + n}`,
    url: `http://127.0.0.1:${port + count + n}`,
    ofServer: { HTTP_SERVER_PORT: port + count + n },
    ofNode: {
      RAFT_NODE_ID: `n${n}`,
      RAFT_SERVER_PORT: String(port + n),
      RAFT_VOLUME_DIR: join(dir, `n${n}`),
      RAFT_INITIAL_MEMBERS: list.join(),
    },
  }));
}

type Place = Awaited<ReturnType<typeof places>>[number];

async function openBare(
  { ofNode }: Pick<Place, 'ofNode'>,
  options: Partial<RaftNodeOptions<number>> = {},
) {
  const stateMachine = new Seats();
  const node = await RaftNode.open({
    ...fromEnvironment(ofNode),
    foundingWaitMs: 0,
    stateMachine,
    ...options,
  });
  onTestFinished(() => node.close());
  return node;
}

async function startBare(place: Place, variables: ServeOptions['variables'] = {}) {
  const node = await openBare(place);
  const server = await serveNode(node, { variables: { ...place.ofServer, ...variables }, logger });
  onTestFinished(() => server.close());
  return node;
}

async function startNest(
  place: Place,
  options: ServerOptions & (WithState | { stateMachine: Seats }),
  providers: Provider[] = [],
) {
  const variables = { ...place.ofServer, ...options.variables };
  const raft = RaftModule.forRoot({
    ...fromEnvironment(place.ofNode),
    foundingWaitMs: 0,
    server: serve(),
    ...options,
    variables,
  });
  @Module({ imports: [raft], providers })
  class App {}
  const app = await NestFactory.createApplicationContext(App, {
    logger: false,
    abortOnError: false,
  });
  let closed: Promise<void> | undefined;
  const close = () => (closed ??= app.close());
  onTestFinished(close);
  return { app, close, node: app.get(RaftService).node };
}

async function startStore({ ofNode }: Place, options: Parameters<typeof embed>[0] = {}) {
  const store = await embed({ variables: ofNode, logger, ...options });
  onTestFinished(() => store.close());
  return store;
}

const statusAt = ({ url }: Place) => success<NodeStatus>(fetch(`${url}/status`));
const untilReady = ({ url }: Place) => eventually(() => success(fetch(`${url}/health/ready`)));
const attributesOf = ({ status }: RaftNode<unknown>) =>
  status.configuration.members.find(({ id }) => id === status.id)?.attributes;

describe('the server of a custom state machine', () => {
  it('serves status, the log with labels, metrics and backups, and says that it has no store', async () => {
    const [place] = (await places(1)) as [Place];
    const node = await startBare(place);
    const { url } = place;
    await untilReady(place);
    const { index } = await node.propose(Buffer.from('12'));

    await eventually(async () =>
      expect(await statusAt(place)).toMatchObject({
        role: 'leader',
        hasStore: false,
        members: [{ url }],
        disk: { freeBytes: expect.any(Number) as number },
        processControl: 'embedded',
      }),
    );
    const page = await success<LogPage>(fetch(`${url}/log?from=${index}&limit=1`));
    expect(page.entries).toMatchObject([{ text: 'seat 12' }]);
    await success(fetch(`${url}/quorum`));
    const metrics = await (await fetch(`${url}/metrics`)).text();
    expect(metrics).toMatch(/^quorate_ready 1$/m);
    expect(metrics).not.toMatch(/quorate_(keys|quota|watch)/);
    const backup = await fetch(`${url}/backup`);
    expect(backup.headers.get('last-modified')).not.toBeNull();
    expect(await backup.text()).toContain('12');
    const document = await success<OpenAPIObject>(fetch(`${url}/openapi.json`));
    const routes = ['/status', '/backup', '/kv', '/faults', '/process/kill'];
    expect(routes.filter((path) => path in document.paths)).toEqual(['/status', '/backup']);
    expect(document.tags).toEqual([]);
    expect(document.info.description).not.toMatch(/store|key/);
    expect(document.components?.schemas).not.toHaveProperty('KeyList');

    for (const path of ['/kv/a', '/set?key=a&value=b', '/locks/a', '/watch', '/states']) {
      expect((await failure(fetch(url + path), 404)).message).toContain('no key-value store');
    }
    expect((await failure(fetch(`${url}/other`), 404)).message).toContain('no route');
    await using db = connect(url);
    await expect(db.set('a', 'b')).rejects.toThrow('no key-value store');
    await failure(fetch(`${url}/process/kill`, post), 409);
  });

  it('needs tokens on a network address, and checks their roles', async () => {
    const [place] = (await places(1)) as [Place];
    const node = await openBare(place);
    const serving = (variables: ServeOptions['variables']) =>
      serveNode(node, { variables: { ...place.ofServer, ...variables }, logger });
    await expect(serving({ HTTP_HOST: '0.0.0.0' })).rejects.toThrow('needs access tokens');
    vi.stubEnv('QUORATE_TOKEN_FILE', 'tokens');
    await expect(serving({}).finally(() => vi.unstubAllEnvs())).rejects.toThrow(
      'Rename it to QUORATE_TOKENS_FILE',
    );
    await expect(serving({ RAFT_NODE_ID: 'n9' })).rejects.toThrow('does not read RAFT_NODE_ID');

    const QUORATE_TOKENS_FILE = join(temporaryFolder(onTestFinished), 'tokens');
    const token = '3f9c'.repeat(8);
    writeFileSync(QUORATE_TOKENS_FILE, `reader ${token} watcher\n`);
    await serving({ QUORATE_TOKENS_FILE });
    const headers = { authorization: `Bearer ${token}` };
    await failure(fetch(`${place.url}/log`), 401);
    await success(fetch(`${place.url}/log`, { headers }));
    await failure(fetch(`${place.url}/election`, { ...post, headers }), 403);
  });

  it("keeps the application's attributes, and publishes its URL only while it listens", async () => {
    const [place] = (await places(1)) as [Place];
    const own = { http: 'http://127.0.0.1:3000' };
    const node = await openBare(place, { attributes: own });
    await node.barrier();
    await using other = createServer();
    const taken = { HTTP_SERVER_PORT: await listenOnFreePort(other) };
    await expect(serveNode(node, { variables: taken })).rejects.toThrow(
      /HTTP_SERVER_PORT=\d+: .* in use/,
    );

    const server = await serveNode(node, { variables: place.ofServer });
    await expect(serveNode(node)).rejects.toThrow('already has a server');
    await until('the URL', async () => (await statusAt(place)).members[0]?.url === place.url);
    expect(attributesOf(node)).toMatchObject(own);
    await server.close();
    await until('the withdrawal', () => attributesOf(node)?.quorateUrl === undefined);
    expect((await node.propose(Buffer.from('1'))).result).toBe(1);
  });

  it('closes with its node', async () => {
    const [place] = (await places(1)) as [Place];
    const node = await startBare(place);
    await untilReady(place);
    await node.close();
    await eventually(() => expect(fetch(`${place.url}/status`)).rejects.toThrow('fetch failed'));
  });

  it('follows the certificate files of fromEnvironment, and warns before they expire', async () => {
    const [place] = (await places(1)) as [Place];
    const dir = temporaryFolder(onTestFinished);
    const { cert, key } = expiringCertificate(dir, 'n0', 5);
    const tls = { RAFT_TLS_CERT_FILE: cert, RAFT_TLS_KEY_FILE: key, RAFT_TLS_CA_FILE: cert };
    const options = fromEnvironment({ ...place.ofNode, ...tls, RAFT_TLS_ALLOWED_PEERS: 'n0' });
    const setTls = vi.spyOn(options.transport as ReturnType<typeof tcpTransport>, 'setTls');
    await serveNode(await openBare(place, options), { variables: place.ofServer, logger });
    expect((await statusAt(place)).certificateWarnings).toHaveLength(1);

    const renewed = expiringCertificate(dir, 'n0', 300);
    copyFileSync(renewed.key, key);
    copyFileSync(renewed.cert, cert);
    await until('the renewal', () => setTls.mock.calls.length > 0);
    expect((await statusAt(place)).certificateWarnings).toEqual([]);
  });

  it('can be added to replicas of the previous release one at a time, and removed again', async () => {
    const all = await places(3);
    const startOld = async ({ ofNode }: Place) => {
      const options = { ...released.fromEnvironment(ofNode), foundingWaitMs: 0 };
      const node = await released.RaftNode.open({
        ...options,
        stateMachine: Object.assign(new Seats(), { raftExtensions: {} }),
      });
      onTestFinished(() => node.close());
      return node;
    };
    const nodes = await Promise.all(all.map(startOld));
    let booked = 0;
    const replaceAll = async (start: typeof startOld) => {
      for (const [n, place] of all.entries()) {
        await until('all replicas', () => nodes.every(({ unreadiness }) => unreadiness === null));
        await nodes[n]!.close();
        const node = (nodes[n] = await start(place));
        const key = String(++booked);
        const { result } = await eventually(() => node.propose(Buffer.from(key), { key }));
        expect(result).toBe(booked);
      }
    };
    await replaceAll(startBare);
    const urls = async () => (await statusAt(all[0]!)).members.map(({ url }) => url);
    await eventually(async () => expect(await urls()).toEqual(all.map(({ url }) => url)));
    await replaceAll(startOld);
  });

  it('rejects QUORATE_CHAOS=on on a bare node, which cannot inject faults', async () => {
    const [place] = (await places(1)) as [Place];
    await expect(startBare(place, { QUORATE_CHAOS: 'on' })).rejects.toThrow('needs RaftModule');
  });
});

describe('in a Nest application, the server', () => {
  it('is not ready from the start of the shutdown, and closes with the application', async () => {
    const [place] = (await places(1)) as [Place];
    let during: Response | undefined;
    const onModuleDestroy = async () => (during = await fetch(`${place.url}/health/ready`));
    const hook = { provide: 'hook', useValue: { onModuleDestroy } };
    const { close } = await startNest(place, { stateMachine: new Seats() }, [hook]);
    await untilReady(place);
    await close();
    expect(during?.status).toBe(503);
    await expect(fetch(`${place.url}/health/live`)).rejects.toThrow('fetch failed');
  });

  it('is live, but not ready, while the snapshot loads', async () => {
    const [place] = (await places(1)) as [Place];
    const first = await openBare(place);
    await eventually(() => first.propose(Buffer.from('12'), { key: '12' }));
    await first.snapshot();
    await first.close();
    const loaded = Promise.withResolvers<undefined>();
    const restore = () => ({ write: () => loaded.promise, finish: () => undefined });
    const starting = startNest(place, { stateMachine: Object.assign(new Seats(), { restore }) });
    await eventually(() => success(fetch(`${place.url}/health/live`)));
    await failure(fetch(`${place.url}/health/ready`), 503, 'not-ready');
    loaded.resolve(undefined);
    await starting;
    await untilReady(place);
  });

  it('closes when its replica leaves the cluster', async () => {
    const all = (await places(2)) as [Place, Place];
    const [stays, leaves] = await Promise.all(
      all.map((place) => startNest(place, { stateMachine: new Seats() })),
    );
    await Promise.all(all.map(untilReady));
    await leaves!.app.get(RaftService).leave(leaves!.close);
    expect(stays!.node.status.configuration.members.map(({ id }) => id)).toEqual(['n0']);
    await expect(fetch(`${all[1].url}/health/live`)).rejects.toThrow('fetch failed');
    await expect(stays!.app.get(RaftService).leave(stays!.close)).rejects.toMatchObject({
      code: 'last-voter',
    });
  });

  it('takes no options in serve, which would be ignored', () => {
    const options = { variables: { QUORATE_TOKENS_FILE: 'tokens' } };
    expect(() => serve(options as never)).toThrow('{ server: serve(), variables }');
  });

  it('frees the volume if it cannot listen', async () => {
    const [place] = (await places(1)) as [Place];
    await using other = createServer();
    const variables = { HTTP_SERVER_PORT: await listenOnFreePort(other) };
    await expect(startNest(place, { stateMachine: new Seats(), variables })).rejects.toThrow(
      'in use',
    );
    await expect(openBare(place)).resolves.toBeInstanceOf(RaftNode);
  });

  it('joins a replica, transfers the leadership, and injects faults with QUORATE_CHAOS=on', async () => {
    const [first, second] = (await places(2, 1)) as [Place, Place];
    const variables = { QUORATE_CHAOS: 'on' };
    const { node } = await startNest(first, { stateMachine: new Seats(), variables });
    await startBare(second);
    await untilReady(first);
    await success(fetch(`${first.url}/join?nodeId=n1&raftPort=${second.ofNode.RAFT_SERVER_PORT}`));
    await untilReady(second);
    await eventually(() => success(fetch(`${second.url}/leadership/transfer?to=n1`, post)));

    const body = JSON.stringify({
      peer: 'n1',
      direction: 'both',
      effect: { type: 'cut' },
      owner: 'test',
      ttlMs: 600_000,
    });
    const headers = { 'content-type': 'application/json' };
    await success(fetch(`${first.url}/faults`, { ...post, headers, body }));
    await until('the partition', () => node.status.leader === null);
    await failure(fetch(`${second.url}/faults`), 404, 'chaos-off');
    await success(fetch(`${first.url}/faults`, { method: 'DELETE' }));
    await untilReady(first);
  });

  it('labels the actions of a typed state, which can still move to embedded nodes one at a time', async () => {
    const all = (await places(2)) as [Place, Place];
    const [old, last] = await Promise.all([
      startNest(all[0], { state: Stock }),
      startNest(all[1], { state: Stock }),
    ]);
    await untilReady(all[0]);
    await old.app.get(Stock).add();
    const { entries } = await success<LogPage>(fetch(`${all[0].url}/log`));
    expect(entries.map(({ text }) => text)).toContainEqual(expect.stringMatching(/^add/));

    const stock = new Stock();
    await old.close();
    const moved = await startStore(all[0], { states: { stock }, formerState: 'stock' });
    expect(await eventually(() => stock.withKey('second').add())).toBe(2);
    expect(attributesOf(moved.node)?.quorateKind).toBeUndefined();
    await last.close();
    await startStore(all[1], { states: { stock: new Stock() }, formerState: 'stock' });
    await eventually(() => moved.db.set('a', 'b'));
    expect(await stock.read(({ count }) => count)).toBe(2);
  });
});

describe("the text of an application's error, which can quote stored data,", () => {
  const secret = 'ann@example.com';
  const [scoped, unscoped] = ['3f9c'.repeat(8), '71ad'.repeat(8)];

  function withTokens({ ofServer }: Place) {
    const QUORATE_TOKENS_FILE = join(temporaryFolder(onTestFinished), 'tokens');
    writeFileSync(QUORATE_TOKENS_FILE, `reader:team/ ${scoped} team\nreader ${unscoped} admin\n`);
    return { ...ofServer, QUORATE_TOKENS_FILE };
  }

  it('is in the events of an unscoped token only', async () => {
    const [place] = (await places(1)) as [Place];
    const snapshot = () => expect.fail(secret);
    const node = await openBare(place, { stateMachine: Object.assign(new Seats(), { snapshot }) });
    await serveNode(node, { variables: withTokens(place), logger });
    await untilReady(place);
    warnings();
    await expect(node.snapshot()).rejects.toThrow(secret);
    const streamOf = async (token: string) => {
      const socket = io(place.url, { auth: { token }, forceNew: true });
      onTestFinished(() => void socket.close());
      let text = '';
      socket.on('events', (batch: EventBatch) => (text += JSON.stringify(batch)));
      socket.emit('resume', { run: null, seq: 0 });
      await until('the event', () => text.includes('snapshot-failed'));
      return text;
    };
    expect(await streamOf(scoped)).not.toContain(secret);
    expect(await streamOf(unscoped)).toContain(secret);
  });

  it.each(['with', 'without'])(
    'is not in the readiness after a failed migration, %s the store',
    async (kind) => {
      const [place] = (await places(1)) as [Place];
      const variables = withTokens(place);
      const start = async (State: typeof Stock) => {
        if (kind === 'without') {
          const { app, close } = await startNest(place, { state: State, variables });
          return { stock: app.get(State), close };
        }
        const stock = new State();
        const options = { variables: { ...place.ofNode, ...variables }, server: serve() };
        const store = await startStore(place, { ...options, states: { stock } });
        return { stock, close: () => store.close() };
      };
      const first = await start(Stock);
      await untilReady(place);
      await first.stock.add();
      await first.close();

      warnings();
      const migrations = { 1: { stopsOlderPrograms: false, migrate: () => expect.fail(secret) } };
      await start(Replicated({ count: 0 }, { add: (state) => ++state.count }, { migrations }));
      const reason = /^migration 1 .*failed/;
      const { message } = await eventually(async () => {
        const error = await failure(fetch(`${place.url}/health/ready`), 503, 'not-ready');
        expect(error.message).toMatch(reason);
        return error;
      });
      const headers = { authorization: `Bearer ${scoped}` };
      const status = await success<NodeStatus>(fetch(`${place.url}/status`, { headers }));
      expect(status.unreadiness).toMatch(reason);
      expect(message + JSON.stringify(status)).not.toContain(secret);
    },
  );
});

describe('nodes with and without the store', () => {
  it('are not added to the same cluster, in either direction', async () => {
    const [custom, store] = (await places(2, 1)) as [Place, Place];
    const node = await startBare(custom);
    await startStore(store);
    await untilReady(custom);
    const joining = fetch(`${custom.url}/join?nodeId=n1&raftPort=${store.ofNode.RAFT_SERVER_PORT}`);
    const reason = 'n1 runs the key-value store, but another member runs a custom state machine';
    expect((await failure(joining, 409, 'peer-mismatch')).message).toContain(reason);
    await expect(node.membership.add({ id: 'n1', address: store.address })).rejects.toThrow(reason);

    const [first, other] = (await places(2, 1)) as [Place, Place];
    const embedded = await startStore(first);
    await startBare(other);
    await embedded.ready();
    await expect(
      embedded.node.membership.add({ id: 'n1', address: other.address }),
    ).rejects.toThrow(
      'n1 runs a custom state machine, but another member runs the key-value store',
    );
  });
});
