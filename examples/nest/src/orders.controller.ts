import { randomUUID } from 'node:crypto';
import { BadRequestException, Body, Controller, Get, Logger, Post } from '@nestjs/common';
import { Client, QueueWorker } from 'quorate/nest';
import { type Job, queue } from 'quorate/queue';
import { type Order, writeOf } from './order.js';
import { OrdersGateway } from './orders.gateway.js';
import { ordersPage } from './orders.page.js';

@Controller('orders')
export class OrdersController {
  readonly #logger = new Logger('Mail');

  constructor(
    private readonly db: Client,
    private readonly gateway: OrdersGateway,
  ) {}

  @Get()
  page() {
    return ordersPage;
  }

  /** One transaction writes the order and its job, so neither exists without the other. */
  @Post()
  async place(@Body('to') to: unknown) {
    if (typeof to !== 'string') throw new BadRequestException('Send an address as "to".');
    const order: Order = { id: randomUUID(), to, isMailed: false };
    const mail = queue<Order>(this.db, 'mail');
    await this.db.txn({ then: [writeOf(order), ...mail.operationsToAdd(order)] });
    this.gateway.show(order);
    return order;
  }

  /** After a crash, the mail can be sent twice. The returned write is applied once. */
  @QueueWorker('mail', { concurrency: 4 })
  async send({ data }: Job<Order>) {
    this.#logger.log(`Sent the mail for the order ${data.id}`);
    const order = { ...data, isMailed: true };
    this.gateway.show(order);
    return { writes: [writeOf(order)] };
  }
}
