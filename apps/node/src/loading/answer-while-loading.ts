import { setTimeout as sleep } from 'node:timers/promises';
import type { Healthy } from '@quorate/contract';
import { errorBody, HttpError, OpenConnections } from '@quorate/http';
import type { Endpoint } from '@quorate/settings';
import type { FastifyInstance } from 'fastify';
import { sendError } from '../http/error-filter.js';
import { answerEventSource } from '../http/event-stream.js';
import { listen } from '../http/listen.js';

/** After a shorter start, the first answer on the port comes from a node that serves. */
const DELAY_MS = 1000;
const RETRY_MS = 250;
/** Closing frees the port at once. A slow client must not delay the start for longer than this. */
const LAST_ANSWERS_MS = 50;

/**
 * Nest listens only after the volume is loaded. Until then, another server holds its port, so that a liveness probe
 * does not kill the node. Settles like `loading`, when the port is free again.
 */
export async function answerWhileLoading(
  loading: Promise<unknown>,
  createServer: () => FastifyInstance,
  endpoint: Pick<Endpoint, 'host' | 'port'>,
): Promise<void> {
  const isSlow = await Promise.race([
    loading.then(() => false),
    sleep(DELAY_MS, true, { ref: false }),
  ]);
  if (!isSlow) return;
  const server = createServer();
  const connections = new OpenConnections(server.server);
  server.addHook('onRequest', (_request, reply, done) => {
    void reply.header('connection', 'close');
    done();
  });
  server.get('/health/live', (): Healthy => ({ status: 'ok' }));
  const message =
    'This node is loading its data. Nothing was changed. Retry later, or use another node.';
  const notReady = new HttpError(503, errorBody('not-ready', message, { retryable: true }));
  server.get('/watch', (_request, reply) => {
    if (!answerEventSource(reply, notReady)) sendError(reply, notReady);
  });
  server.setNotFoundHandler((_request, reply) => sendError(reply, notReady));
  const loaded = Promise.allSettled([loading]).then(() => true);
  // A previous process frees the port after the volume. If the port stays in use, the application
  // reports that when it listens.
  while (
    await listen(server, endpoint).then(
      () => false,
      () => true,
    )
  ) {
    if (await Promise.race([loaded, sleep(RETRY_MS, false)])) break;
  }
  await loaded;
  connections.endAfter(LAST_ANSWERS_MS);
  await Promise.race([server.close(), sleep(LAST_ANSWERS_MS)]);
  await loading;
}
