// These files use only topics. They need Node.js, and the application's own socket.io.

import type { Namespace, Server } from 'socket.io';
import type { Adapter, ClusterAdapterOptions } from 'socket.io-adapter';
import { checkNames } from '../arguments/check-options.js';
import type { Client } from '../client.js';
import { must } from '../error.js';
import { checkPeers } from '../peers.js';
import { topic } from '../topic/topic.js';
import { TopicAdapter } from './adapter.js';
import { History } from './history.js';
import { Relay } from './relay.js';

export interface AdapterOptions extends ClusterAdapterOptions {
  /** Servers with the same topic share their rooms. Default `socket.io`. */
  readonly topic?: string | undefined;
  /** How long the cluster keeps a message for a server that is cut off. Default 60,000. */
  readonly keepMs?: number | undefined;
  /** Called when messages could not be sent or received. By default, the error goes to `console.warn`. */
  readonly onError?: ((error: unknown) => void) | undefined;
}

const optionNames = ['topic', 'keepMs', 'onError', 'heartbeatInterval', 'heartbeatTimeout'];

/**
 * Returns the option `adapter` for a server of socket.io. Close the server before the client.
 * @throws QuorateError `invalid-argument`
 */
export function createAdapter(
  db: Client,
  options: AdapterOptions = {},
): (nsp: Namespace) => Adapter {
  checkPeers('socket.io', 'socket.io-adapter');
  checkNames('createAdapter', options, optionNames);
  const {
    keepMs,
    onError = (error) => console.warn('The adapter for socket.io reports:', error),
    heartbeatInterval = 5000,
    heartbeatTimeout = 2 * heartbeatInterval,
  } = options;
  must(typeof onError === 'function', 'The option onError must be a function.');
  const messages = topic<string>(db, options.topic ?? 'socket.io', { keepMs });
  const relays = new WeakMap<Server, Relay>();

  // socket.io calls this with `new`, so it cannot be an arrow function.
  return function (nsp) {
    const maxAwayMs = nsp.server._opts.connectionStateRecovery?.maxDisconnectionDuration;
    const relay =
      relays.get(nsp.server) ??
      new Relay(messages, maxAwayMs === undefined ? null : new History(maxAwayMs), onError);
    relays.set(nsp.server, relay);
    return new TopicAdapter(nsp, relay, { heartbeatInterval, heartbeatTimeout });
  };
}
