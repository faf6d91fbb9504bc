import type { ClientToNode, NodeToClient } from '@quorate/contract';
import type { Socket } from 'socket.io';

export type NodeSocket = Socket<ClientToNode, NodeToClient>;

/**
 * Whether the socket's token has a scope. `installSocketAccess` records that before any message.
 */
export function isScoped({ data }: Pick<Socket, 'data'>): boolean {
  return (data as { readonly isScoped?: boolean }).isScoped === true;
}

/** Limits the stream's clients, because each one costs CPU time. */
export const MAX_SOCKETS = 100;

/**
 * Whether all messages so far have been written to the socket. A slow client that is not idle misses updates, so
 * that no data accumulates for it.
 */
export function isIdle({ conn }: Pick<NodeSocket, 'conn'>): boolean {
  const { transport, writeBuffer } = conn as unknown as EngineSocket;
  return transport.writable && writeBuffer.length === 0;
}

/** Exceeds what a well-behaved client has queued: one update, and the responses to one `resume`. */
const MAX_UNSENT_MESSAGES = 16;

/** Whether the client keeps asking for messages that it does not read. */
export function isFlooded({ conn }: Pick<NodeSocket, 'conn'>): boolean {
  return (conn as unknown as EngineSocket).writeBuffer.length > MAX_UNSENT_MESSAGES;
}

/** Documented properties of an engine.io socket that its types do not declare. */
interface EngineSocket {
  readonly transport: { readonly writable: boolean };
  readonly writeBuffer: readonly unknown[];
}
