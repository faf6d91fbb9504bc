import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '@quorate/test-kit';
import { io, type Socket } from 'socket.io-client';
import type { SocketServerCalls } from '../children/socket-server.js';
import { CallingMember } from '../clusters/in-process.js';
import { comparedStores, orderInRound, type Store } from '../clusters/stores.js';
import { Figures } from '../figures.js';
import type { Row, Run } from '../part.js';
import { median, quantile, ratio } from '../stats.js';

type Server = CallingMember<SocketServerCalls>;
type Note = (name: string, unit: string, figure: number) => void;

const returning = 1000;
const missedEvents = 5;
/** In messages. Each return adds two. */
const shortHistory = 6000;
const longHistory = 10 * shortHistory;
const burst = 1000;
const maxCostRatio = 1.5;

/**
 * Measures two servers of socket.io on three nodes, beside `@socket.io/redis-streams-adapter` on
 * Redis.
 */
export async function sockets(run: Run): Promise<Row[]> {
  const figures = new Figures();
  const noteFor =
    (system: string): Note =>
    (name, unit, figure) =>
      figures.note(`${system}, ${name}`, ` ${unit}`, figure);
  for (let round = 0; round < run.rounds; round++) {
    // One store runs at a time, because Quorate's messages expire while the next is measured.
    for (const [name, start] of orderInRound(round, comparedStores(run))) {
      run.progress(`round ${round + 1}, ${name}`);
      await using stack = new AsyncDisposableStack();
      await measure(await start(stack), run, noteFor(name));
    }
  }

  const costs = (history: number) => figures.roundsOf(`Quorate, ${costName(history)}`);
  const times = ratio(costs(longHistory), costs(shortHistory));
  return [
    ...figures.rows(),
    {
      name: 'Quorate, cost of a return with ten times the history',
      value: `${times.toFixed(2)} times`,
      target: { text: `at most ${maxCostRatio} times`, passed: times <= maxCostRatio },
    },
  ];
}

function costName(history: number): string {
  return `server's processor time for a return, history of ${history}`;
}

async function measure(store: Store, run: Run, note: Note): Promise<void> {
  const start = (id: string) =>
    CallingMember.start<SocketServerCalls>('socket-server.js', id, {
      STORE: JSON.stringify(store),
    });
  const [sender, receiver] = await Promise.all([start('sender'), start('receiver')]);
  const listener = await visit(receiver, 'listener');
  const crowd: Socket[] = [];
  try {
    while (crowd.length < returning) crowd.push(await visit(receiver, 'crowd'));
    const noteReturn = async (history: number) => {
      const { ms, processorMs } = await leaveAndReturn(sender, receiver, crowd);
      note(`${returning} sockets return, history of ${history}`, 'ms', ms);
      note(costName(history), 'ms', processorMs / returning);
    };
    await leaveAndReturn(sender, receiver, crowd);
    await flood(sender, listener, shortHistory - 2 * returning);
    await noteReturn(shortHistory);
    note(
      'broadcasts',
      'a second',
      await flood(sender, listener, longHistory - shortHistory - 2 * returning),
    );
    await noteReturn(longHistory);

    for (const rate of [100, 1000]) {
      const delays = await delaysAt(rate, 2 * run.seconds, sender, listener);
      note(`delay at ${rate} broadcasts a second, median`, 'ms', median(delays));
      note(`delay at ${rate} broadcasts a second, p99`, 'ms', quantile(delays, 0.99));
    }
  } finally {
    for (const socket of [listener, ...crowd]) socket.disconnect();
    await Promise.all([sender, receiver].map(({ program }) => program.end('SIGKILL')));
  }
}

async function visit({ address }: Server, room: string): Promise<Socket> {
  const socket = io(address, {
    forceNew: true,
    reconnection: false,
    transports: ['websocket'],
    auth: { room },
  });
  await connected(socket);
  return socket;
}

function connected(socket: Socket): Promise<void> {
  return new Promise((resolve, reject) =>
    socket.once('connect', resolve).once('connect_error', reject),
  );
}

/** Resolves with the delays of the socket's next events, in milliseconds. */
function nextEvents(socket: Socket, count: number): Promise<number[]> {
  const delays: number[] = [];
  return new Promise((resolve) => {
    socket.on('news', (sentAt: number) => {
      if (delays.push((Number(process.hrtime.bigint()) - sentAt) / 1e6) < count) return;
      socket.off('news');
      resolve(delays);
    });
  });
}

async function deliver(
  sender: Server,
  room: string,
  members: Socket[],
  count: number,
): Promise<void> {
  await Promise.all([
    ...members.map((socket) => nextEvents(socket, count)),
    sender.call('emit', { room, count }),
  ]);
}

/** Returns the broadcasts per second that reach a socket of the other server. */
async function flood(sender: Server, listener: Socket, count: number): Promise<number> {
  const startedAt = performance.now();
  for (let sent = 0; sent < count; sent += burst) {
    await deliver(sender, 'listener', [listener], burst);
  }
  return (1000 * count) / (performance.now() - startedAt);
}

async function delaysAt(
  rate: number,
  seconds: number,
  sender: Server,
  listener: Socket,
): Promise<number[]> {
  const delays = nextEvents(listener, rate * seconds);
  const startedAt = performance.now();
  for (let ms = 0; ms < 1000 * seconds; ms += 10) {
    await sleep(Math.max(startedAt + ms - performance.now(), 0));
    await sender.call('emit', { room: 'listener', count: rate / 100 });
  }
  return delays;
}

/** The sockets get an event just before they leave, so that both adapters have only the missed events to read. */
async function leaveAndReturn(sender: Server, receiver: Server, crowd: Socket[]) {
  await deliver(sender, 'crowd', crowd, 1);
  for (const socket of crowd) socket.io.engine.close();
  await until('the sockets have left', async () => (await receiver.call('sockets')) === 1);
  await sender.call('emit', { room: 'crowd', count: missedEvents });
  await sleep(1000);

  const [before, startedAt] = [await receiver.call('processorMs'), performance.now()];
  const events = crowd.map((socket) => nextEvents(socket, missedEvents));
  // More connections at once would overflow the server's backlog.
  for (let at = 0; at < crowd.length; at += 250) {
    await Promise.all(crowd.slice(at, at + 250).map((socket) => connected(socket.connect())));
  }
  if (!crowd.every(({ recovered }) => recovered)) throw new Error('A socket has not recovered.');
  await Promise.all(events);
  return {
    ms: performance.now() - startedAt,
    processorMs: (await receiver.call('processorMs')) - before,
  };
}
