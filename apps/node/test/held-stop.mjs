// Loaded before a node. Its first stop cannot close the peer port until the process gets SIGUSR2.
import { once } from 'node:events';
import { Server } from 'node:net';

const released = once(process, 'SIGUSR2');
const close = Reflect.get(Server.prototype, 'close');
Server.prototype.close = function (...args) {
  const isPeerPort = this.address()?.port === Number(process.env.RAFT_SERVER_PORT);
  if (!isPeerPort) return close.apply(this, args);
  void released.then(() => close.apply(this, args));
  return this;
};
