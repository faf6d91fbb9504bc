import { SubscribeMessage, WebSocketGateway } from '@nestjs/websockets';
import { maxKeyBytes } from '@quorate/contract';
import { NodeMachine } from '@quorate/embed/internals';
import { KeySubscription } from '@quorate/services';
import { z } from 'zod';
import type { NodeSocket } from './node-socket.js';
import { NodeGateway } from './node.gateway.js';
import { rejectMessage } from './reject-message.js';

const Prefix = z.string().max(maxKeyBytes).nullable();

/** Adds the changes of keys to the stream of a viewer. */
@WebSocketGateway()
export class KeysGateway {
  constructor(
    private readonly stream: NodeGateway,
    private readonly machine: NodeMachine,
  ) {}

  @SubscribeMessage('keys')
  watchKeys(socket: NodeSocket, message: unknown): void {
    const viewer = this.stream.viewerOf(socket);
    const prefix = Prefix.safeParse(message);
    if (!prefix.success || viewer === undefined) rejectMessage(socket, 'keys');
    else if (prefix.data === null) viewer.subscribe(null);
    else viewer.subscribe(new KeySubscription(this.machine.store, prefix.data));
  }
}
