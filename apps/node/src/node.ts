import type { INestApplication } from '@nestjs/common';
import { sizeText } from '@quorate/contract';
import {
  Certificates,
  type Config,
  describeMemory,
  type Log,
  ownUrl,
} from '@quorate/embed/internals';
import { KvStateMachine } from '@quorate/kv';
import { RaftError } from '@quorate/raft';
import { networkWarning, peerPortWarning } from './access/network-warning.js';
import { createApp, originGuardOf } from './app.js';
import { createAdapter } from './http/adapter.js';
import { answerWhileLoading } from './loading/answer-while-loading.js';
import { logProgress } from './loading/log-progress.js';
import { RaftService } from '@quorate/nest';

/**
 * Members that know an earlier volume of this node connect every second. Then it must not create a second cluster.
 */
const listenMs = 2000;

/** A node that accepts requests. */
export interface RunningNode {
  /** Transfers leadership if possible, answers the open requests, and closes all servers and files. */
  stop(): Promise<void>;
}

/** Starts the Raft node and then the HTTP server. If one of them fails, everything is closed again. */
export async function startNode(config: Config, log: Log): Promise<RunningNode> {
  for (const warning of [...config.warnings, networkWarning(config), peerPortWarning(config)]) {
    if (warning !== null) log.warn(warning);
  }
  const ended = new AbortController();
  const app = await createApp(config, log, ended.signal);
  const stop = (): Promise<void> => {
    ended.abort();
    return app.close();
  };
  try {
    await load(app, config, log, ended.signal);
    await app.listen({ host: config.http.host, port: config.http.port });
    log.info(
      `listening: HTTP ${ownUrl(config)}, ` +
        `raft ${config.raft.address}, volume ${config.volumeDir}`,
    );
    const { memory } = config;
    log.info(
      `this node allows a quota of ${sizeText(memory.quotaBytes)}, with ${describeMemory(memory)}`,
    );
    if (config.bootstrap) await bootstrap(app.get(RaftService), log);
  } catch (error) {
    await stop();
    throw error;
  }
  return { stop };
}

/** Opens the Raft node, which takes long with a large volume. */
function load(app: INestApplication, config: Config, log: Log, ended: AbortSignal): Promise<void> {
  const opening = app.init().then(() => app.get<RaftService>(RaftService).node);
  logProgress(opening, app.get(KvStateMachine), log, ended);
  const createServer = () =>
    createAdapter(originGuardOf(config), app.get(Certificates).https).getInstance();
  return answerWhileLoading(opening, createServer, config.http);
}

/** A node that has lost its volume does not create a cluster, but still starts: a member can add it again. */
async function bootstrap(raft: RaftService, log: Log): Promise<void> {
  try {
    await raft.bootstrapIfBlank({ listenMs, timeoutMs: 10_000 });
  } catch (error) {
    if (!(error instanceof RaftError && error.code === 'already-bootstrapped')) throw error;
    log.warn(error.message);
  }
}
