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
import { io, type Socket } from 'socket.io-client';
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

function connect(headers: Record<string, string> = {}): Socket<NodeToClient, ClientToNode> {
  const socket = io(node.url, {
    transports: ['websocket'],
    forceNew: true,
    reconnection: false,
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

it('a connection receives nothing before it sends `resume`, and few frames while nothing changes', async () => {
  const socket = connect();
  const messages: string[] = [];
  socket.onAny((name: string) => messages.push(name));
  await until('the socket connects', () => socket.connected);
  const { frames } = watch(fromStart);
  const third = await until('another connection receives three frames', () => frames[2]);
  expect(third.at - frames[0]!.at).toBeGreaterThan(350);
  expect(messages).toEqual([]);
});

it.each<[string, (socket: Socket<NodeToClient, ClientToNode>) => void]>([
  [
    'sends an invalid message',
    (socket) => socket.emit('resume', { seq: 'first' } as unknown as Resume),
  ],
  ['subscribes to keys before `resume`', (socket) => socket.emit('keys', '')],
])('the node closes a connection that %s', async (_what, send) => {
  const socket = connect();
  await until('the socket connects', () => socket.connected);
  send(socket);
  await until('the connection closes', () => socket.disconnected);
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

  it('is closed if there are already 100', async () => {
    const all = Array.from({ length: 100 }, () => connect());
    expect(await Promise.all(all.map(outcome))).toEqual(all.map(() => 'open'));
    const late = connect();
    expect(await outcome(late)).toBe('open');
    await until('the last connection closes', () => late.disconnected);
    await until('the refusal is logged', () =>
      node.output.includes('refused a dashboard connection'),
    );
  });

  it('cannot be replaced by long polling', async () => {
    const answer = await node.fetch('/socket.io/?EIO=4&transport=polling');
    expect(answer.status).toBe(400);
  });
});

it('a node can stop while a dashboard is connected', async () => {
  const { socket, frames } = watch(fromStart);
  await until('a frame', () => frames[0]);
  await node.stop();
  await until('the connection closes', () => socket.disconnected);
});
