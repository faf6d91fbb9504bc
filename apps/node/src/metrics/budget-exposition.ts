import type { FastifyInstance } from 'fastify';
import { Exposition } from './exposition.js';

export function budgetExposition({ budget, connections }: FastifyInstance): string {
  const out = new Exposition();
  out.gauge('quorate_budget_used_bytes', 'Memory that is reserved for clients.', budget.usedBytes);
  out.gauge('quorate_budget_limit_bytes', 'Memory that clients may use.', budget.limitBytes);
  out.counter('quorate_budget_refusals_total', 'Reservations without room.', budget.refusals);
  out.gauge('quorate_client_connections', 'Open connections of clients.', connections.size);
  out.gauge(
    'quorate_client_connections_limit',
    'Connections that clients may open.',
    connections.limit,
  );
  return out.toString();
}
