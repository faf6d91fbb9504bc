import { StandardSchemaValidationPipe } from '@nestjs/common';
import { NestFactory, Reflector } from '@nestjs/core';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import type { Config, OpenNode, NodeEnvironment } from '@quorate/embed/internals';
import { invalidRequest, OriginGuard } from '@quorate/http';
import { AccessGuard } from './access/access.guard.js';
import { Audit } from './access/audit.js';
import type { Tokens } from './access/tokens.js';
import { AppModule } from './app.module.js';
import { ClusterGuard } from './cluster/cluster.guard.js';
import { GuardedIoAdapter } from './gateway/guarded-io-adapter.js';
import { createAdapter } from './http/adapter.js';
import { AllowedMethods } from './http/allowed-methods.js';
import { ErrorFilter } from './http/error-filter.js';
import { NestLogger } from './log/nest-logger.js';
import { ApiDocument } from './openapi/api-document.js';

/** Creates the application of a node, with the guards, pipe and filter that every request passes. */
export async function createApp(
  surroundings: NodeEnvironment,
  open: OpenNode,
  tokens: Tokens | null,
): Promise<NestFastifyApplication> {
  const { config, log, certificates } = surroundings;
  const origins = originGuardOf(config);
  const app = await NestFactory.create<NestFastifyApplication>(
    AppModule.forRoot(surroundings, open, tokens),
    createAdapter(origins, certificates.https, { budget: open.budget }),
    {
      logger: new NestLogger(log),
      abortOnError: false,
      bodyParser: false,
      // Idle connections and connected dashboards must not delay a stop.
      forceCloseConnections: true,
    },
  );
  const [reflector, methods] = [app.get(Reflector), app.get(AllowedMethods)];
  const access = new AccessGuard(reflector, origins, tokens, methods, app.get(Audit));
  app.useGlobalGuards(access, app.get(ClusterGuard));
  app.useGlobalPipes(new StandardSchemaValidationPipe({ exceptionFactory: invalidRequest }));
  app.useGlobalFilters(new ErrorFilter(log));
  const http = app.getHttpAdapter().getInstance();
  app.useWebSocketAdapter(
    new GuardedIoAdapter(app, origins, access, tokens, http, config.channels),
  );
  app.get(ApiDocument).describe(app);
  return app;
}

export function originGuardOf(config: Config): OriginGuard {
  return new OriginGuard({
    hosts: [config.http.host, config.http.advertise, ...config.allowedHosts],
    hostsSetting: 'QUORATE_ALLOWED_HOSTS',
    https: config.https !== null,
    origins: config.allowedOrigins,
  });
}
