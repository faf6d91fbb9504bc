import type { Server } from '@quorate/embed';
import type { StartingNode } from '@quorate/embed/internals';
import { Tokens } from './access/tokens.js';
import { createApp, originGuardOf } from './app.js';
import { createAdapter } from './http/adapter.js';
import { answerWhileLoading } from './loading/answer-while-loading.js';

/**
 * Creates the REST and WebSocket server of a node, on `HTTP_HOST` and `HTTP_SERVER_PORT`. It is a separate Nest application,
 * so the guards and the HTTP framework of an application that embeds the node do not apply.
 */
export function serve(): Server {
  return { start };
}

async function start(starting: StartingNode) {
  const { config, log, certificates, ended } = starting;
  const tokens = config.tokensFile === null ? null : new Tokens(config.tokensFile, log, ended);
  const creating = starting.open().then((open) => createApp(starting, open, tokens));
  const loading = creating.then((app) => app.init());
  const createServer = () => createAdapter(originGuardOf(config), certificates.https).getInstance();
  try {
    await answerWhileLoading(loading, createServer, config.http);
    const app = await loading;
    await app.listen({ host: config.http.host, port: config.http.port });
    return app;
  } catch (error) {
    await (await creating).close();
    throw error;
  }
}
