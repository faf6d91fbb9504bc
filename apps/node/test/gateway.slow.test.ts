import {
  type ClientToNode,
  EventBatch,
  KeysChanged,
  type NodeToClient,
  type Resume,
  StatusFrame,
} from '@quorate/contract';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { io, type ManagerOptions, type Socket } from 'socket.io-client';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';

const dashboard = 'http://localhost:8080';

let cluster: Cluster<HostedNode>;
let node: HostedNode;
const open: Socket[] = [];

beforeAll(async () => {
  cluster = await Cluster.start(HostedNode, 1, { QUORATE_ALLOWED_ORIGINS: dashboard });
  node = cluster.nodes[0]!;
});

afterAll(() => cluster[Symbol.asyncDispose]());

afterEach(() => {
  for (const socket of open.splice(0)) socket.disconnect();
});

function connect(
  headers: Record<string, string> = {},
  options: Partial<ManagerOptions> = { transports: ['websocket'] },
): Socket<NodeToClient, ClientToNode> {
  const socket = io(node.url, {
    reconnection: false,
    ...options,
    forceNew: true,
    extraHeaders: headers,
  }) as Socket<NodeToClient, ClientToNode>;
  open.push(socket);
  return socket;
}

/** Connects like a dashboard, and checks every message against the contract. */
function watch(resume: Resume) {
  const frames: StatusFrame[] = [];
  const batches: EventBatch[] = [];
  const socket = connect();
  socket.on('connect', () => socket.emit('resume', resume));
  socket.on('status', (frame) => frames.push(StatusFrame.parse(frame)));
  socket.on('events', (batch) => batches.push(EventBatch.parse(batch)));
  return { socket, frames, batches, events: () => batches.flatMap((batch) => batch.events) };
}

const fromStart: Resume = { run: null, seq: 0 };

describe('a connected dashboard', () => {
  it('receives all events since the start, without gaps', async () => {
    const { events, batches } = watch(fromStart);
    const all = await until('the election is reported', () =>
      events().some((event) => event.type === 'election-won') ? events() : null,
    );
    expect(all.map((event) => event.seq)).toEqual(all.map((_, i) => i + 1));
    expect(all.find((event) => event.type === 'election-won')?.text).toContain('election won');
    expect(batches[0]?.dropped).toBe(0);
  });

  it('receives a status frame after a write', async () => {
    const { frames } = watch(fromStart);
    await until('the first frame', () => frames[0]);
    const { index } = await success<{ index: number }>(node.fetch('/set?key=seen&value=1'));
    const frame = await until('a frame includes the write', () =>
      frames.find(({ status }) => status.appliedIndex >= index),
    );
    expect(frame.status).toMatchObject({ id: 'n1', role: 'leader' });
    expect(frame.status.keys).toBeGreaterThan(0);
  });

  it('receives at most 20 frames per second under load', async () => {
    const { frames } = watch(fromStart);
    await until('the first frame', () => frames[0]);
    for (let i = 0; frames.length < 6; i++) await node.fetch(`/set?key=load&value=${i}`);
    const gaps = frames.slice(1).map((frame, i) => frame.at - frames[i]!.at);
    const average = gaps.reduce((sum, gap) => sum + gap, 0) / gaps.length;
    expect(average).toBeGreaterThan(45);
  });

  it('receives only the missing events after it has reconnected', async () => {
    const first = watch(fromStart);
    const last = await until('some events', () => first.events().at(-1));
    const { run } = first.batches[0]!;
    first.socket.disconnect();

    const seq = last.seq - 2;
    const second = watch({ run, seq });
    const rest = await until('the missing events', () =>
      second.batches.length > 0 ? second.events() : null,
    );
    expect(rest.map((event) => event.seq)).toEqual([seq + 1, seq + 2]);
    expect(second.batches[0]!.dropped).toBe(0);
  });

  it('receives all events again after a restart of the node', async () => {
    const before = watch(fromStart);
    await until('some events', () => before.events().at(-1));
    const { run } = before.batches[0]!;
    await node.stop();
    await until('the connection closes', () => before.socket.disconnected);
    await node.start();

    const after = watch({ run, seq: 1000 });
    const [first] = await until('the events after the restart', () =>
      after.batches.length > 0 ? after.events() : null,
    );
    expect(first?.seq).toBe(1);
    expect(after.batches[0]!.run).not.toBe(run);
  });
});

describe('a dashboard with a subscription for keys', () => {
  function watchKeys(prefix: string) {
    const { socket, frames } = watch(fromStart);
    const messages: KeysChanged[] = [];
    socket.on('connect', () => socket.emit('keys', prefix));
    socket.on('keys', (changed) => messages.push(KeysChanged.parse(changed)));
    return { socket, frames, messages };
  }

  it('receives the changes of keys with the prefix', async () => {
    const { messages } = watchKeys('told/');
    const start = await until('the first message', () => messages[0]);
    expect(start.changes).toEqual([]);
    await success(node.fetch('/set?key=other&value=1'));
    const { index } = await success<{ index: number }>(node.fetch('/set?key=told/1&value=1'));
    expect(index).toBeGreaterThan(start.index);
    const changed = await until('the change', () => messages[1]);
    expect(changed.index).toBeGreaterThanOrEqual(index);
    expect(changed.changes).toEqual([{ key: 'told/1', index, bytes: 1 }]);
  });

  it('receives nothing after it has ended the subscription', async () => {
    const { socket, messages, frames } = watchKeys('');
    await until('the first message', () => messages[0]);
    socket.emit('keys', null);
    const other = watchKeys('enough');
    await until('another subscription starts', () => other.messages[0]);
    const { index } = await success<{ index: number }>(node.fetch('/set?key=enough&value=1'));
    await until('the other subscription receives the change', () => other.messages[1]);
    await until('a frame includes the write', () =>
      frames.find(({ status }) => status.appliedIndex >= index),
    );
    expect(messages).toHaveLength(1);
  });
});

it('a dashboard receives few frames while nothing changes', async () => {
  const { frames } = watch(fromStart);
  const third = await until('three frames', () => frames[2]);
  expect(third.at - frames[0]!.at).toBeGreaterThan(350);
});

describe.each<[string, Partial<ManagerOptions>]>([
  ["socket.io's defaults", {}],
  ['only long polling', { transports: ['polling'] }],
  ['only a WebSocket', { transports: ['websocket'] }],
])('a client with %s', (_name, options) => {
  async function listen(target = node) {
    const socket = io(target.url, { ...options, forceNew: true, reconnection: false });
    open.push(socket);
    const heard: [string, Record<string, unknown>][] = [];
    socket.onAny((name: string, message: Record<string, unknown>) => heard.push([name, message]));
    await new Promise<void>((resolve, reject) => {
      socket.on('connect', resolve).on('connect_error', reject);
    });
    const all = (event: string) => heard.filter(([name]) => name === event).map(([, one]) => one);
    await until('the initial state', () => heard.length >= 3);
    return { socket, heard, all };
  }

  it('receives term, role and commit index on connection, and then the latest commit index', async () => {
    await success(node.fetch('/set?key=state&value=0'));
    const { term, commitIndex } = await node.status();
    const { heard, all } = await listen();
    expect(heard.splice(0, 3)).toEqual([
      ['term', { node: 'n1', term }],
      ['role', { node: 'n1', role: 'leader' }],
      [
        'commit-index',
        { node: 'n1', commitIndex: expect.toSatisfy((i) => i >= commitIndex) as unknown },
      ],
    ]);
    for (let i = 0; i < 10; i++) await success(node.fetch(`/set?key=state&value=${i}`));
    await until(
      'the latest commit index',
      async () => (await node.status()).commitIndex === all('commit-index').at(-1)?.commitIndex,
    );
    expect(all('commit-index')).toHaveLength(heard.length);
  });

  it('sees the brief candidacy of a leadership transfer, after its term', async () => {
    await using pair = await Cluster.start(HostedNode, 2);
    const leader = await pair.settled();
    const follower = pair.nodes.find((one) => one !== leader)!;
    const { heard, all } = await listen(follower);
    await pair.makeLeader(follower);
    await until('the new role', () => all('role').some(({ role }) => role === 'leader'));
    const changes = heard.flatMap(([, { role, term }]) => role ?? term ?? []);
    expect(changes.map(String).join(' ')).toMatch(/\d candidate leader/);
  });

  it('receives status, events and metrics in place of the three events after `resume`', async () => {
    const { socket, heard, all } = await listen();
    socket.emit('resume', fromStart);
    await until('the events', () => all('events')[0]);
    heard.length = 0;
    await success(node.fetch('/set?key=state&value=resumed'));
    await until('later updates', () => all('status')[1] && all('metrics')[0]);
    expect(['role', 'term', 'commit-index'].flatMap(all)).toEqual([]);
  });

  it.each([
    ['resume', [], '{ run: null, seq: 0 }'],
    ['resume', [{ seq: 'first' }], '{ run: null, seq: 0 }'],
    ['trace', ['please'], 'true or false'],
    ['trace', [true], "Send 'resume'"],
    ['keys', [1], 'prefix'],
    ['keys', [''], "Send 'resume'"],
  ])('gets a reason before it is disconnected for %s with %j', async (event, args, advice) => {
    const { socket, all } = await listen();
    socket.emit(event, ...args);
    await until('the connection closes', () => socket.disconnected);
    const message: unknown = expect.stringContaining(advice);
    expect(all('refused')).toMatchObject([{ event, error: { code: 'bad-request', message } }]);
  });

  it('lets the node stop, and receives the state again when it has reconnected', async () => {
    const { socket, all } = await listen();
    socket.io.reconnection(true).reconnectionDelay(20);
    await node.stop();
    await node.start();
    await until('the term after the restart', () => all('term')[1]);
  });
});

it('nothing is queued for a client that does not poll, and it still gets the latest commit index', async () => {
  const handshake = '/socket.io/?EIO=4&transport=polling';
  const read = async (path: string) => (await node.fetch(path)).text();
  const path = `${handshake}&sid=${/"sid":"(.+?)"/.exec(await read(handshake))?.[1]}`;
  await node.fetch(path, { method: 'POST', body: '40' });
  expect(await read(path)).toContain('commit-index');
  let latest = 0;
  connect().on('commit-index', ({ commitIndex }) => (latest = commitIndex));
  for (let i = 0; i < 3; i++) {
    const { index } = await success<{ index: number }>(node.fetch('/set?key=state&value=slow'));
    await until('another client has the write', () => latest >= index);
  }
  const least = latest;
  const indexes = (await read(path)).match(/(?<="commitIndex":)\d+/g) ?? [];
  expect(indexes.map((index) => Number(index) >= least)).toEqual([true]);
  await node.fetch(path, { method: 'POST', body: '1' });
});

describe('a WebSocket connection', () => {
  const outcome = (socket: Socket) =>
    new Promise<string>((resolve) => {
      socket.on('connect', () => resolve('open'));
      socket.on('connect_error', () => resolve('refused'));
    });

  it('is accepted from the dashboard and from programs', async () => {
    expect(await outcome(connect({ origin: dashboard }))).toBe('open');
    expect(await outcome(connect())).toBe('open');
  });

  it('is refused from a foreign page, and with a foreign host name', async () => {
    expect(await outcome(connect({ origin: 'https://evil.example' }))).toBe('refused');
    expect(await outcome(connect({ host: 'evil.example:8000' }))).toBe('refused');
  });

  it('is rejected while 100 are open, with one warning, and reconnects when there is space', async () => {
    const all = Array.from({ length: 100 }, () => connect());
    expect(await Promise.all(all.map(outcome))).toEqual(all.map(() => 'open'));
    const consumers = [['websocket'], ['polling'], ['polling', 'websocket']].map((transports) => {
      const socket = connect({}, { transports, reconnection: true, reconnectionDelay: 10 });
      const seen = { refusals: [] as unknown[], roles: [] as string[] };
      socket.on('refused', (refusal) => seen.refusals.push(refusal));
      socket.on('role', ({ role }) => seen.roles.push(role));
      return seen;
    });
    const warnings = () => node.output.match(/stream connections are rejected: 100 are open/g);
    await until('the warning', warnings);
    const before = consumers.map(({ refusals }) => refusals.length);
    await until('further attempts', () =>
      consumers.every(({ refusals }, at) => refusals.length > before[at]! + 2),
    );
    for (const { refusals, roles } of consumers) {
      const error = { code: 'overloaded', retryable: true };
      expect(refusals[0]).toMatchObject({ event: 'connect', error });
      expect(roles).toEqual([]);
    }

    for (const socket of all.slice(0, consumers.length)) socket.disconnect();
    await until('each has the role', () => consumers.every(({ roles }) => roles[0] === 'leader'));
    expect(warnings()).toHaveLength(1);
  });
});

it('a node can stop while a dashboard is connected', async () => {
  const { socket, frames } = watch(fromStart);
  await until('a frame', () => frames[0]);
  await node.stop();
  await until('the connection closes', () => socket.disconnected);
});
