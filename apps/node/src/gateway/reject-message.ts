import { type ClientToNode, maxKeyBytes } from '@quorate/contract';
import { errorBody } from '@quorate/http';
import type { NodeSocket } from './node-socket.js';

const usage: Readonly<Record<keyof ClientToNode, string>> = {
  resume:
    "'resume' needs the last event that you have received, or { run: null, seq: 0 } for all events.",
  trace: "Send 'resume' first, and then 'trace' with true or false.",
  keys: `Send 'resume' first, and then 'keys' with null or a prefix of at most ${maxKeyBytes} characters.`,
};

/** Tells a client how to use a message that it has sent wrongly, and disconnects it. */
export function rejectMessage(socket: NodeSocket, event: keyof ClientToNode): void {
  socket.emit('refused', { event, error: errorBody('bad-request', usage[event]) });
  socket.disconnect(true);
}
