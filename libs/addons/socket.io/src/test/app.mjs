// A server of socket.io that sends numbered events to each namespace, and to one room in each.
import { createServer } from 'node:http';
import { connect } from '@quorate/client';
import { createAdapter } from '@quorate/socket.io';
import { Server } from 'socket.io';

const [urls, port, namespaces] = process.argv.slice(2);
const db = connect(urls);
const http = createServer();
const io = new Server(http, { adapter: createAdapter(db), connectionStateRecovery: {} });
const all = Array.from({ length: Number(namespaces) }, (_, i) =>
  io.of(`/${i}`).on('connection', (socket) => {
    if (socket.recovered) return;
    if (socket.handshake.auth.isMember) void socket.join('members');
    socket.emit('hello');
  }),
);

const counts = all.map(() => 0);
let turn = 0;
let timer;

/** Members get each number, and the other sockets each fifth. */
function emitNext() {
  const at = turn++ % all.length;
  const number = ++counts[at];
  (number % 5 === 0 ? all[at] : all[at].to('members')).emit('news', Number(port), number);
}

const calls = {
  start() {
    timer = setInterval(emitNext, 20);
    return null;
  },
  stop() {
    clearInterval(timer);
    return counts;
  },
  async count() {
    return (await Promise.all(all.map((nsp) => nsp.timeout(60_000).fetchSockets()))).flat().length;
  },
};
process.on('message', async (name) => process.send(await calls[name]()));
process.on('disconnect', async () => {
  await io.close();
  await db.close();
});
http.listen({ port: Number(port), host: '127.0.0.1', backlog: 4096 }, () =>
  console.log('listening'),
);
