import { EventEmitter } from 'node:events';
import type { NodeProcess, NodeStatus } from '@quorate/contract';
import { expect, onTestFinished, test, vi } from 'vitest';
import { frame, killed, leading, member, process, status, three } from '../../test/fixtures.js';
import { verdictSaid } from '../../test/said.js';
import { useBackend } from '../api/backend.js';
import { realBackend } from '../api/real-backend.js';
import { ClusterListener } from './cluster-listener.js';

/** n1 leads, and has lost its connection to n3. */
const withoutN3 = leading('n1', {
  connections: leading().connections.map((one) => ({ ...one, connected: one.id !== 'n3' })),
});

/** A page that has just been loaded. n1 and n2 report, and the socket of n3 is still connecting. */
function openPage() {
  const clock = { now: 1_800_000_000_000 };
  const sockets: EventEmitter[] = [];
  useBackend({
    ...realBackend,
    now: () => clock.now,
    jumpedMs: () => 0,
    fetch: () => new Promise(() => undefined),
    socket() {
      const socket = Object.assign(new EventEmitter(), { connect: vi.fn(), close: vi.fn() });
      sockets.push(socket);
      return socket;
    },
  });
  const callbacks = { changed: vi.fn(), notice: vi.fn(), skew: vi.fn(), startedOver: vi.fn() };
  const listener = new ClusterListener(location, callbacks);
  onTestFinished(() => {
    listener.stop();
    useBackend(realBackend);
  });
  const list = (n3: Partial<NodeProcess>) =>
    sockets[0]!.emit('processes', { processes: [process('n1'), process('n2'), process('n3', n3)] });
  const report = (socket: EventEmitter, words: NodeStatus) =>
    socket.emit('status', { ...frame(words), at: clock.now, time: clock.now });
  /** The whole status text after this time, when n1 and n2 have reported again. */
  function textAfter(ms: number, leader = leading()): string {
    clock.now += ms;
    report(sockets[1]!, leader);
    report(sockets[2]!, status('n2'));
    return textNow();
  }
  function textNow(): string {
    const { headline, reasons } = verdictSaid(listener.history.viewAt(clock.now));
    return [headline, ...reasons].join(' ');
  }
  listener.start();
  sockets[0]!.emit('connect');
  list({});
  for (const socket of sockets.slice(1, 3)) socket.emit('connect');
  const n3 = {
    connects: () => sockets.at(-1)!.emit('connect'),
    reports: () => report(sockets.at(-1)!, status('n3')),
    sendsGarbage: () => sockets.at(-1)!.emit('status', {}),
    disconnects: () => sockets.at(-1)!.emit('disconnect', 'transport close'),
  };
  return { list, n3, textAfter, textNow, report, clock, sockets };
}

const healthy = 'Healthy. n1 leads term 3. 3 of 3 voters are in contact; a write needs 2.';
const unheard = `${healthy} n3 works, but does not report to this page.`;

test('at a load, the status blames no node whose first report is on its way', () => {
  const { n3, textAfter } = openPage();
  expect(textAfter(500)).toBe(healthy);
  n3.connects();
  expect(textAfter(2_000)).toBe(healthy);
});

test('a node whose open socket delivers no status is named after two seconds', () => {
  const { n3, textAfter } = openPage();
  n3.connects();
  expect(textAfter(2_001)).toBe(unheard);
  expect(textAfter(0, withoutN3)).toContain('n3 is connected but does not report.');
});

test.each(['sendsGarbage', 'disconnects'] as const)(
  'a node whose new socket fails (%s) is named immediately',
  (failure) => {
    const { n3, textAfter } = openPage();
    n3.connects();
    n3[failure]();
    expect(textAfter(0)).toBe(unheard);
  },
);

test('the status does not change with each attempt at a node that rejects its sockets', () => {
  const { n3, textAfter } = openPage();
  n3.connects();
  n3.disconnects();
  n3.connects();
  expect(textAfter(0)).toBe(unheard);
  n3.reports();
  expect(textAfter(0)).toBe(healthy);
});

test.each([
  ['Start', killed],
  ['Restart', { state: 'stopping' }],
] as const)('after %s, the status goes from "starting" to "Healthy"', (_button, ended) => {
  const { list, n3, textAfter, sockets } = openPage();
  n3.connects();
  n3.reports();
  list(ended);
  n3.disconnects();
  list({ state: 'starting', restarts: 1 });
  const texts = [textAfter(5_000, withoutN3)];
  const socketsWhileStarting = sockets.length;
  list({ restarts: 1 });
  expect(sockets.length, 'no failed attempt delays the socket').toBe(socketsWhileStarting + 1);
  texts.push(textAfter(300, withoutN3));
  n3.connects();
  texts.push(textAfter(300, withoutN3));
  for (const text of texts) expect(text).toMatch(/^At risk: n3 is starting\./);
  expect(textAfter(300)).toBe(healthy);
  n3.reports();
  expect(textAfter(0)).toBe(healthy);
});

test('each time that a member joins, it is dialled directly only if it stays unlisted for three seconds', () => {
  const { textAfter, sockets } = openPage();
  const info = { pid: 1, version: '', startedAt: 0, dataDir: '', maxNodes: 9, origins: [] };
  sockets[0]!.emit('supervisor', info);
  textAfter(0);
  for (const configurationIndex of [20, 30]) {
    const withN4 = leading('n1', { members: [...three, member('n4')], configurationIndex });
    const before = sockets.length;
    textAfter(0, withN4);
    textAfter(2_999, withN4);
    expect(sockets.length).toBe(before);
    textAfter(1, withN4);
    expect(sockets.length).toBe(before + 1);
    textAfter(0, leading('n1', { configurationIndex: configurationIndex + 1 }));
  }
});

test('while a stopped cluster starts again, the status reports no lost quorum and no missing node', () => {
  const { sockets, textNow, clock, report } = openPage();
  const supervisor = sockets[0]!;
  const listAll = (changes: Partial<NodeProcess>) =>
    supervisor.emit('processes', { processes: three.map(({ id }) => process(id, changes)) });
  report(sockets[1]!, leading());
  listAll({ state: 'exited', exitCode: 0 });
  supervisor.emit('disconnect', 'transport close');
  expect(sockets, 'a stopped node is not dialled').toHaveLength(4);

  clock.now += 5_000;
  supervisor.emit('connect');
  expect(textNow()).toMatch(/^Disconnected/);
  listAll({ state: 'starting', startedAt: clock.now });
  expect(textNow()).toMatch(/^The nodes are starting/);
  listAll({ startedAt: clock.now });
  sockets[5]!.emit('connect');
  report(sockets[5]!, status('n2', { leader: null }));
  expect(textNow()).toBe('Connecting… Waiting for n1 and n3 to respond.');
});
