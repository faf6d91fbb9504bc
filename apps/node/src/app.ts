import { NestFactory } from '@nestjs/core';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { hasStore, type ServedNode, type ServerContext } from '@quorate/embed/internals';
import { OriginGuard } from '@quorate/http';
import type { ServerConfig } from '@quorate/settings';
import { Audit } from './access/audit.js';
import type { Tokens } from './access/tokens.js';
import { AppModule } from './app.module.js';
import { GuardedIoAdapter } from './gateway/guarded-io-adapter.js';
import { AccessGuard } from './http/access.guard.js';
import { createAdapter } from './http/adapter.js';
import { NestLogger } from './log/nest-logger.js';
import { ApiDocument } from './openapi/api-document.js';
import type { OwnProcess } from './process/process.service.js';

/** Creates the Nest application of an open node, with its HTTP and WebSocket adapters. */
export async function createApp(
  context: ServerContext,
  open: ServedNode,
  tokens: Tokens | null,
  own: OwnProcess | null,
): Promise<NestFastifyApplication> {
  const { config, log, certificates } = context;
  const origins = originGuardOf(config);
  const app = await NestFactory.create<NestFastifyApplication>(
    AppModule.forRoot({ ...context, tokens, origins, own }, open),
    createAdapter(origins, certificates.https, { budget: open.budget }),
    {
      logger: new NestLogger(log),
      abortOnError: false,
      bodyParser: false,
      // Idle connections and connected dashboards must not delay a stop.
      forceCloseConnections: true,
    },
  );
  const access = app.get(AccessGuard);
  const http = app.getHttpAdapter().getInstance();
  http.audit = app.get(Audit);
  http.tokens = tokens;
  http.connections.warnings = open.warnings;
  app.useWebSocketAdapter(
    new GuardedIoAdapter(app, origins, access, tokens, http, hasStore(open) && open.allowsChannels),
  );
  app.get(ApiDocument).describe(app, open);
  return app;
}

export function originGuardOf(config: ServerConfig): OriginGuard {
  return new OriginGuard({
    hosts: [config.http.host, config.http.advertise, ...config.allowedHosts],
    hostsSetting: 'QUORATE_ALLOWED_HOSTS',
    https: config.https !== null,
    origins: config.allowedOrigins,
  });
}
