// These files use only the public methods of a client. They need Node.js, and the application's own socket.io.

import type { Client } from '@quorate/client';
import {
  checkClient,
  checkNames,
  checkPeers,
  closestTtl,
  minLeaseTtlMs,
  must,
  warnOnce,
} from '@quorate/client/internals';
import { topic } from '@quorate/topic';
import type { Namespace, Server } from 'socket.io';
import type { Adapter, ClusterAdapterOptions } from 'socket.io-adapter';
import { TopicAdapter } from './adapter.js';
import { deadConnectionMs } from './history.js';
import { Relay } from './relay.js';
import { reporter } from './reporter.js';

export { createEmitter, type Emitter, type EmitterOptions } from './emitter.js';

/**
 * The options of `createAdapter`. `heartbeatTimeout` is the TTL of the lease that tells the other
 * servers that this server is alive. Its default is 10,000, or twice `heartbeatInterval`.
 */
export interface AdapterOptions extends ClusterAdapterOptions {
  /** Servers with the same topic share their rooms. Default `socket.io`. */
  readonly topic?: string | undefined;
  /** How long the cluster keeps a message for a server that is cut off or new. Default 60,000, plus `maxDisconnectionDuration` with recovery. */
  readonly keepMs?: number | undefined;
  /**
   * Called for outages and lost events, at most once per error code in 30 seconds. It may throw. By
   * default, the error goes to `console.warn`.
   */
  readonly onError?: ((error: unknown) => void) | undefined;
}

const optionNames = ['topic', 'keepMs', 'onError', 'heartbeatInterval', 'heartbeatTimeout'];

/**
 * Returns the `adapter` option for a socket.io server. Close the server before the client.
 *
 * With `connectionStateRecovery`, a browser's `socket.recovered` is false in these cases:
 * - The browser has received no event in this session.
 * - Its previous server was killed, or has not yet noticed that the connection is dead.
 * - One of its events was lost, or is no longer in the server's history. That history covers
 *   `maxDisconnectionDuration` plus one minute, within 128 MiB of memory.
 * - Its last event was volatile and ended with a string, which the socket.io client mistakes for an
 *   offset.
 * - It missed a `socketsJoin`, `socketsLeave` or `disconnectSockets` that applied to it.
 * - The cluster is out of space, or has not responded within ten seconds.
 * - Its `socket.data` holds a value that cannot be sent. `onError` names that value.
 *
 * A server that starts lets its first sockets wait until the other servers know it, so that
 * requests miss none of them. If the cluster is full or does not respond, that wait ends five
 * seconds after the start.
 *
 * A browser gets an event as it would from its own server, with your `parser`. Acknowledgements,
 * `socket.data` and the arguments of `serverSideEmit` keep JSON, `undefined`, every number, binary
 * data, and each Date, Map, Set, RegExp, URL and Error. An instance of another class arrives as the
 * result of its `toJSON`, or as a plain object with its fields.
 *
 * A BigInt, a circular reference, a function, a symbol, and an object without public fields, such
 * as a Promise, cannot be sent. `emit` and `serverSideEmit` then throw, and `fetchSockets` and
 * `serverSideEmitWithAck` reject. Such an acknowledgement goes to the `onError` of the browser's
 * server, and the broadcast times out. An event omits functions and symbols, as every parser does.
 *
 * `fetchSockets` and `serverSideEmitWithAck` time out after five seconds. For a longer timeout, use
 * `io.timeout(ms).fetchSockets()`. An event, or one server's response to `fetchSockets`, may have
 * 32 MiB of JSON, in which binary data takes a third more. An event that a proxy rejects is treated
 * as too large.
 * @throws QuorateError `invalid-argument`
 */
export function createAdapter(
  db: Client,
  options: AdapterOptions = {},
): (nsp: Namespace) => Adapter {
  checkPeers('socket.io', 'socket.io-adapter');
  checkClient('createAdapter', db);
  checkNames('createAdapter', options, optionNames);
  const {
    onError = (error) => console.warn('The adapter for socket.io reports:', error),
    heartbeatInterval = 5000,
    heartbeatTimeout = 2 * heartbeatInterval,
  } = options;
  must(typeof onError === 'function', 'The option onError must be a function.');
  const name = options.topic ?? 'socket.io';
  // This call only checks the arguments, so that `createAdapter` throws, and not a later call of socket.io.
  topic(db, name, { keepMs: options.keepMs });
  const leaseMs = closestTtl(Math.max(heartbeatTimeout, minLeaseTtlMs));
  const relays = new WeakMap<Server, Relay>();

  function newRelay(server: Server): Relay {
    const maxAwayMs = server._opts.connectionStateRecovery?.maxDisconnectionDuration;
    const { keepMs = closestTtl(deadConnectionMs + (maxAwayMs ?? 0)) } = options;
    if (keepMs < closestTtl(maxAwayMs ?? 0)) {
      warnOnce(
        'keepMs is below maxDisconnectionDuration, so a new server cannot recover all sockets. Leave keepMs out.',
      );
    }
    const hasDefaultParser = server._opts.parser === undefined;
    const settings = { name, keepMs, maxAwayMs, leaseMs, hasDefaultParser };
    return new Relay(db, settings, reporter(onError));
  }

  // socket.io calls this with `new`, so it cannot be an arrow function.
  return function (nsp) {
    const relay = relays.getOrInsertComputed(nsp.server, () => newRelay(nsp.server));
    return new TopicAdapter(nsp, relay);
  };
}
