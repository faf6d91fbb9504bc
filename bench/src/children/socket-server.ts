import { createServer } from 'node:http';
import { connect } from '@quorate/client';
import { createAdapter } from '@quorate/socket.io';
import { listenOnFreePort } from '@quorate/test-kit';
import { createAdapter as createRedisAdapter } from '@socket.io/redis-streams-adapter';
import { Server } from 'socket.io';
import type { Store } from '../clusters/stores.js';
import { value } from '../load/load.js';
import { openRedis } from '../load/redis-client.js';
import { entriesOf } from '../other-version.js';
import { answerCalls } from './answer-calls.js';

// One server of socket.io with recovery. Both adapters have their defaults, except that the stream of Redis keeps the whole history too.

const store = JSON.parse(process.env.STORE ?? '') as Store;
const own = { connect, createAdapter };
const quorate = await entriesOf(store.checkout, ['client', 'socket.io'], own);
const adapter = store.url.startsWith('redis:')
  ? createRedisAdapter(openRedis(store), { maxLen: 1_000_000 })
  : quorate.createAdapter(quorate.connect(store.url));
const http = createServer();
const io = new Server(http, { adapter, connectionStateRecovery: {} });
io.on('connection', (socket) => {
  if (!socket.recovered) void socket.join(String(socket.handshake.auth.room));
});

const calls = {
  /** Each event carries the machine's steady clock, in nanoseconds. */
  emit({ room, count }: { room: string; count: number }) {
    for (let i = 0; i < count; i++) {
      io.to(room).emit('news', Number(process.hrtime.bigint()), value);
    }
    return Promise.resolve(null);
  },
  sockets: () => Promise.resolve(io.sockets.sockets.size),
  processorMs() {
    const { user, system } = process.cpuUsage();
    return Promise.resolve((user + system) / 1000);
  },
};
export type SocketServerCalls = typeof calls;

answerCalls(`http://127.0.0.1:${await listenOnFreePort(http)}`, calls);
