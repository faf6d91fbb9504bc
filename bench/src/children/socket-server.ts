import { createServer } from 'node:http';
import { connect } from '@quorate/client';
import { createAdapter } from '@quorate/socket.io';
import { listenOnFreePort } from '@quorate/test-kit';
import { createAdapter as createRedisAdapter } from '@socket.io/redis-streams-adapter';
import { Redis } from 'ioredis';
import { Server } from 'socket.io';
import { value } from '../load/load.js';
import { answerCalls } from './answer-calls.js';

// One server of socket.io with recovery. Both adapters have their defaults, except that the stream of Redis keeps the whole history too.

const { STORE_URL: url = '' } = process.env;
const adapter = url.startsWith('redis:')
  ? createRedisAdapter(new Redis(url), { maxLen: 1_000_000 })
  : createAdapter(connect(url));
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
