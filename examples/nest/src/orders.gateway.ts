import { SubscribeMessage, WebSocketGateway, WebSocketServer } from '@nestjs/websockets';
import { Client } from 'quorate/nest';
import type { Server } from 'socket.io';
import type { Order } from './order.js';

/** A real application checks here who may see an order, and uses a room for each user. */
@WebSocketGateway()
export class OrdersGateway {
  @WebSocketServer() private readonly server!: Server;

  constructor(private readonly db: Client) {}

  /** Reaches the browsers of all replicas. */
  show(order: Order) {
    this.server.emit('order', order);
  }

  @SubscribeMessage('list')
  async list() {
    const orders = [];
    for await (const entry of this.db.list('orders/', { limit: 100 })) orders.push(entry.json());
    return orders;
  }
}
