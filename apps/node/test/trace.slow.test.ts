import {
  type ClientToNode,
  MetricsSample,
  PastMetrics,
  type NodeToClient,
  TraceBatch,
  type TraceRecord,
  type Written,
} from '@quorate/contract';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { io, type Socket } from 'socket.io-client';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';

type Of<K extends TraceRecord['kind']> = Extract<TraceRecord, { kind: K }>;

let cluster: Cluster<HostedNode>;
let leader: HostedNode;
let follower: HostedNode;
const open: Socket[] = [];

beforeAll(async () => {
  cluster = await Cluster.start(HostedNode, 2, { QUORATE_CHAOS: 'on' });
  leader = await cluster.settled();
  follower = cluster.nodes.find((node) => node !== leader)!;
});

afterAll(() => cluster[Symbol.asyncDispose]());

afterEach(() => {
  for (const socket of open.splice(0)) socket.disconnect();
});

function connect(node: HostedNode): Socket<NodeToClient, ClientToNode> {
  const socket: Socket<NodeToClient, ClientToNode> = io(node.url, {
    transports: ['websocket'],
    forceNew: true,
    reconnection: false,
  });
  open.push(socket);
  return socket;
}

/** Connects like a dashboard that requests the trace, and checks every message against the contract. */
async function follow(node: HostedNode) {
  const records: TraceRecord[] = [];
  const socket = connect(node);
  socket.on('connect', () => {
    socket.emit('resume', { run: null, seq: 0 });
    socket.emit('trace', true);
  });
  socket.on('trace', (batch) => records.push(...TraceBatch.parse(batch).records));
  await until('the trace starts', () => records.length > 0);
  const of = <K extends TraceRecord['kind']>(kind: K) => {
    return records.filter((record): record is Of<K> => record.kind === kind);
  };
  return { socket, records, of };
}

function write(node: HostedNode, trace: string): Promise<Written> {
  const headers = { 'quorate-trace': trace };
  return success(node.fetch('/kv/followed', { method: 'PUT', body: 'x', headers }));
}

describe('the trace of a node', () => {
  it('starts with the current log and indexes', async () => {
    const { lastIndex, commitIndex, appliedIndex } = await leader.status();
    const { records } = await follow(leader);
    const [log, mark] = records as [Of<'log'>, Of<'mark'>];
    expect(log).toMatchObject({ kind: 'log', whole: true });
    expect(log.runs[0]?.[0]).toBe(1);
    expect(log.runs.at(-1)?.[1]).toBe(lastIndex);
    expect(mark).toMatchObject({ last: lastIndex, commit: commitIndex, applied: appliedIndex });
  });

  it('has all messages of a traced write, with the same ids at both nodes', async () => {
    const [followerTrace, leaderTrace] = [await follow(follower), await follow(leader)];
    const { index, term } = await write(follower, 'w1');
    const placed = await until('its position is recorded', () => followerTrace.of('placed')[0]);
    expect(placed).toMatchObject({ trace: 'w1', index, term });
    await until('the write is applied', () =>
      followerTrace.of('mark').some(({ applied }) => applied >= index),
    );

    const idsOf = (records: readonly (Of<'sent'> | Of<'received'>)[], type: string) => {
      return records.filter(({ message }) => message.type === type).map(({ id }) => id);
    };
    for (const type of ['propose-request', 'append-response']) {
      const sent = idsOf(followerTrace.of('sent'), type);
      expect(sent.length).toBeGreaterThan(0);
      await until(`the leader has recorded each ${type}`, () => {
        const received = new Set(idsOf(leaderTrace.of('received'), type));
        return sent.every((id) => received.has(id));
      });
    }
    const appends = leaderTrace.of('sent').filter(({ message: { entries } }) => {
      return entries !== undefined && entries.from <= index && index <= entries.to;
    });
    expect(appends.map(({ to }) => to)).toEqual([follower.id]);
    expect(followerTrace.of('log').flatMap(({ runs }) => runs)).toContainEqual([
      index,
      index,
      term,
    ]);
  });

  it('is ordered by time', async () => {
    const { records } = await follow(leader);
    for (let i = 0; i < 5; i++) await write(leader, `w${i}`);
    const times = records.map(({ at }) => at);
    expect(times).toEqual([...times].sort((a, b) => a - b));
  });

  it('has messages that were dropped by a fault, with the owner of the fault', async () => {
    const { of } = await follow(leader);
    const fault = { peer: follower.id, direction: 'out', effect: { type: 'cut' } };
    await success(
      leader.fetch('/faults', {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ ...fault, owner: 'ann', ttlMs: 60_000 }),
      }),
    );
    const lost = await until('a message is lost', () => of('lost')[0]);
    await leader.fetch('/faults', { method: 'DELETE' });
    expect(lost).toMatchObject({ peer: follower.id, direction: 'out', reason: 'cut by ann' });
    expect(of('sent').map(({ id }) => id)).toContain(lost.id);
  });

  it('ends when the dashboard switches it off', async () => {
    const { socket, records } = await follow(leader);
    socket.emit('trace', false);
    const { index } = await write(leader, 'quiet');
    const other = await follow(leader);
    await until('another trace has the write', () =>
      other.of('mark').some(({ applied }) => applied >= index),
    );
    expect(records.some((record) => record.kind === 'placed')).toBe(false);
  });
});

it('a value of Quorate-Trace that is too long is refused', async () => {
  const headers = { 'quorate-trace': 'x'.repeat(65) };
  const refused = leader.fetch('/kv/a', { method: 'PUT', body: '', headers });
  expect((await failure(refused, 400)).message).toContain('Quorate-Trace');
});

it('the node closes a connection that requests a trace before `resume`, or with an invalid message', async () => {
  for (const send of [
    (socket: Socket) => socket.emit('trace', true),
    (socket: Socket) => socket.emit('resume', { run: null, seq: 0 }).emit('trace', 'please'),
  ]) {
    const socket = connect(leader);
    await until('the socket connects', () => socket.connected);
    send(socket);
    await until('the connection closes', () => socket.disconnected);
  }
});

it('a dashboard receives metrics once per second', async () => {
  const samples: MetricsSample[] = [];
  const socket = connect(leader);
  socket.on('connect', () => socket.emit('resume', { run: null, seq: 0 }));
  socket.on('metrics', (sample) => samples.push(MetricsSample.parse(sample)));
  const busy = await until('a sample that includes a write', async () => {
    await write(leader, 'busy');
    return samples.find(({ writes }) => writes.rate > 0);
  });
  expect(busy.overMs).toBeGreaterThanOrEqual(1000);
  expect(busy.writes.latency.p50).toBeGreaterThan(0);
  expect(busy.log.syncs).toBeGreaterThan(0);
  expect(busy.process.rssBytes).toBeGreaterThan(0);
});

it('a client that asks for past metrics receives the samples from before it connected', async () => {
  const [earlier, later] = [connect(leader), connect(leader)];
  earlier.emit('resume', { run: null, seq: 0 });
  const sample = await new Promise((resolve) => earlier.once('metrics', resolve));
  earlier.disconnect();
  later.emit('resume', { run: null, seq: 0, pastMetrics: true });
  const past = await new Promise((resolve) => later.once('past-metrics', resolve));
  expect(PastMetrics.parse(past).samples).toContainEqual(sample);
});
