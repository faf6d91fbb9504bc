import type { Operation } from 'quorate/client';

export interface Order {
  id: string;
  to: string;
  isMailed: boolean;
}

/** The shop keeps an order for a day. */
export function writeOf(order: Order): Operation {
  const ttlMs = 24 * 60 * 60 * 1000;
  return { type: 'set', key: `orders/${order.id}`, value: JSON.stringify(order), ttlMs };
}
