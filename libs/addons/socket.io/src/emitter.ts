import { type Client, QuorateError } from '@quorate/client';
import { checkClient, checkNames, must } from '@quorate/client/internals';
import { type AdapterTopic, adapterTopic, maxListedBytes } from '@quorate/topic/internals';
import { type ClusterMessage, MessageType } from 'socket.io-adapter';
import { encode } from './encoding/envelope.js';
import { allSockets, type Audience, eventType, randomId } from './messages.js';
import { fitsOneKey } from './parts.js';

export interface EmitterOptions {
  /** The topic of the servers. Default `socket.io`. */
  readonly topic?: string | undefined;
  /** How long the cluster keeps a message. It should be at least the `keepMs` of the servers. Default 180,000, which covers their defaults. */
  readonly keepMs?: number | undefined;
}

/** Has the methods of a socket.io server that need no response. Each promise settles like that of a topic's `publish`. */
export interface Emitter {
  of(namespace: string): Emitter;
  to(rooms: string | readonly string[]): Emitter;
  in(rooms: string | readonly string[]): Emitter;
  except(rooms: string | readonly string[]): Emitter;
  emit(event: string, ...args: unknown[]): Promise<void>;
  serverSideEmit(event: string, ...args: unknown[]): Promise<void>;
  socketsJoin(rooms: string | readonly string[]): Promise<void>;
  socketsLeave(rooms: string | readonly string[]): Promise<void>;
  disconnectSockets(close?: boolean): Promise<void>;
}

const reservedEvents = new Set([
  'connect',
  'connect_error',
  'disconnect',
  'disconnecting',
  'newListener',
  'removeListener',
]);

/**
 * Sends events from a process that has no socket.io server. It keeps nothing open.
 * @throws QuorateError `invalid-argument`
 */
export function createEmitter(db: Client, options: EmitterOptions = {}): Emitter {
  checkClient('createEmitter', db);
  checkNames('createEmitter', options, ['topic', 'keepMs']);
  const { topic: name = 'socket.io', keepMs = 180_000 } = options;
  return emitterFor(adapterTopic(db, name, keepMs), '/', allSockets);
}

function emitterFor(messages: AdapterTopic, nsp: string, audience: Audience): Emitter {
  const opts = { ...audience, flags: {} };
  const adding = (list: keyof Audience) => (rooms: string | readonly string[]) =>
    emitterFor(messages, nsp, { ...audience, [list]: audience[list].concat(rooms) });

  /**
   * Each message has its own sender id, so a failed message leaves no gap that would make the servers close their connections.
   * The caller gets the failure instead.
   */
  async function send(type: MessageType, data: object): Promise<void> {
    // socket.io does not count a sender with this `uid` as a server.
    const message = { type, nsp, uid: 'emitter', data } as ClusterMessage;
    const text = encode({ from: randomId(), number: 0, time: Date.now(), message });
    if (fitsOneKey(text)) return messages.publish(text);
    const problem = `A message of an emitter has more than ${maxListedBytes} bytes. Nothing was sent. Send smaller messages.`;
    throw new QuorateError('payload-too-large', problem);
  }

  return {
    of(name) {
      must(typeof name === 'string', 'The name of a namespace must be text.');
      return emitterFor(messages, name.startsWith('/') ? name : `/${name}`, audience);
    },
    to: adding('rooms'),
    in: adding('rooms'),
    except: adding('except'),
    emit: async (...event) =>
      send(MessageType.BROADCAST, { opts, packet: { type: eventType, data: checked(event) } }),
    serverSideEmit: async (...event) =>
      send(MessageType.SERVER_SIDE_EMIT, { packet: checked(event) }),
    socketsJoin: (rooms) => send(MessageType.SOCKETS_JOIN, { opts, rooms: [rooms].flat() }),
    socketsLeave: (rooms) => send(MessageType.SOCKETS_LEAVE, { opts, rooms: [rooms].flat() }),
    disconnectSockets: (close = false) => send(MessageType.DISCONNECT_SOCKETS, { opts, close }),
  };
}

/** A browser closes its connection when it gets an event with a wrong name. */
function checked(event: unknown[]): unknown[] {
  const [name] = event;
  must(
    typeof name === 'number' || (typeof name === 'string' && !reservedEvents.has(name)),
    `socket.io does not allow ${String(name)} as the name of an event. Nothing was sent.`,
  );
  must(
    typeof event.at(-1) !== 'function',
    'An emitter gets no acknowledgements. Nothing was sent. Leave the callback out.',
  );
  return event;
}
