import type { StartingNode } from '@quorate/embed/internals';
import { Tokens } from './access/tokens.js';
import { createApp, originGuardOf } from './app.js';
import { ChannelReports } from './gateway/channel-reports.js';
import { createAdapter } from './http/adapter.js';
import { listen } from './http/listen.js';
import { answerWhileLoading } from './loading/answer-while-loading.js';
import type { OwnProcess } from './process/process.service.js';

/** Opens the node, and resolves when its Nest application listens. */
export async function startServer(starting: StartingNode, own: OwnProcess | null = null) {
  const { config, log, certificates, ended } = starting;
  const tokens = config.tokensFile === null ? null : new Tokens(config.tokensFile, log, ended);
  const creating = starting.open().then((open) => createApp(starting, open, tokens, own));
  const loading = creating.then((app) => app.init());
  const createServer = () => createAdapter(originGuardOf(config), certificates.https).getInstance();
  try {
    await answerWhileLoading(loading, createServer, config.http);
    const app = await loading;
    await listen(app.getHttpAdapter().getInstance(), config.http);
    starting.beforeStop?.(() => app.get(ChannelReports).leave());
    return app;
  } catch (error) {
    await (await creating).close();
    throw error;
  }
}
