import { EventEmitter } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { blank, frame, killed, process } from '../../test/fixtures.js';
import { sample } from '../../test/heard.js';
import { useBackend } from '../api/backend.js';
import { realBackend } from '../api/real-backend.js';
import { ClusterListener } from './cluster-listener.js';

const start = 1_800_000_000_000;
const [running, dead] = [{}, killed].map((state) => ({ processes: [process('n1', state)] }));

/** A page with one node, whose machine is a minute behind. The node's monotonic clock begins at `start`. */
function openPage(isSimulated = false) {
  const clock = { now: start, jumpedMs: 0 };
  const sockets: EventEmitter[] = [];
  useBackend({
    ...realBackend,
    isSimulated,
    now: () => clock.now,
    jumpedMs: () => clock.jumpedMs,
    fetch: () => Promise.resolve(new Response()),
    socket(_url, { token }) {
      const socket = Object.assign(new EventEmitter(), { connect: vi.fn(), close: vi.fn() });
      sockets.push(socket.on('connect', token));
      return socket;
    },
  });
  const callbacks = { changed: vi.fn(), notice: vi.fn(), skew: vi.fn(), startedOver: vi.fn() };
  const listener = new ClusterListener(location, callbacks);
  onTestFinished(() => {
    listener.stop();
    useBackend(realBackend);
  });
  const timesAt = (at: number) => ({ at, time: start + at - 60_000 });
  function greet(socket: EventEmitter, at: number): void {
    const info = { pid: 1, version: '', startedAt: 0, dataDir: '', maxNodes: 9 };
    socket.emit('connect');
    socket.emit('supervisor', { ...info, ...timesAt(at) });
  }
  listener.start();
  greet(sockets[0]!, 0);
  sockets[0]!.emit('processes', running);
  sockets[1]!.emit('connect');
  sockets[1]!.emit('status', { ...frame(blank('n1'), 'a'), ...timesAt(0) });
  return { history: listener.history, clock, sockets, timesAt, greet };
}

test("a metrics sample that arrives late is dated by its node's aligned clock", () => {
  const { history, clock, sockets, timesAt } = openPage();
  clock.now += 9_000;
  sockets[1]!.emit('metrics', sample({ run: 'a', ...timesAt(1_000) }));
  expect(history.of('n1').metrics.last?.t).toBe(start + 1_000);
});

test('the virtual time of a simulation is not aligned', () => {
  expect(openPage(true).history.clocks.timeOf('a', 0)).toBe(start - 60_000);
});

test.each([
  ['a sleep', 40_000, 30_000],
  ["a change of the browser's clock", 100, 50],
])(
  'after %s, a missed exit has its true time, and no known list is repeated',
  async (_name, passedMs, killedAt) => {
    const { history, clock, sockets, timesAt, greet } = openPage();
    Object.assign(clock, { now: start + 40_000, jumpedMs: 40_000 });
    sockets[0]!.emit('processes', dead);
    await vi.waitUntil(() => sockets[2]);
    greet(sockets[2]!, passedMs);
    sockets[2]!.emit('past-processes', [
      { ...timesAt(-10), list: running },
      { ...timesAt(killedAt), list: dead },
    ]);
    expect(history.processes.all()).toEqual([
      { t: start, list: running },
      { t: clock.now - passedMs + killedAt, list: dead },
    ]);
    expect(history.supervisor.all().findLast(({ link }) => link !== 'open')?.t).toBe(start);
  },
);
