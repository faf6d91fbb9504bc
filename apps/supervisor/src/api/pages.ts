import { existsSync } from 'node:fs';
import { join } from 'node:path';
import fastifyStatic from '@fastify/static';
import type { FastifyInstance } from 'fastify';

const notBuilt = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>Quorate</title>
<h1>This page is not built</h1>
<p>The supervisor and its nodes are running, but this page has no files to serve.</p>
<p>Run <code>npm run build</code> and start again. <code>npm start</code> does both.</p>
<p><a href="/api/processes">The list of processes</a> (JSON)</p>
</html>
`;

/** The directories of the built pages. */
export interface PageDirs {
  readonly dashboard: string;
  readonly playground: string;
}

/** Serves the dashboard at `/`, and the playground at `/playground/`. */
export async function servePages(app: FastifyInstance, dirs: PageDirs): Promise<void> {
  await servePage(app, '/', dirs.dashboard);
  await servePage(app, '/playground/', dirs.playground);
  // The option `redirect` would name an absolute path, which loses the folder of a reverse proxy.
  app.get('/playground', ({ url }, reply) => reply.redirect(url.replace(/^[^?]*/, 'playground/')));
}

/** Serves a built page, or one that says how to build it. */
async function servePage(app: FastifyInstance, prefix: string, root: string): Promise<void> {
  if (!existsSync(join(root, 'index.html'))) {
    app.get(prefix, (_request, reply) => reply.code(503).type('text/html').send(notBuilt));
    return;
  }
  await app.register(fastifyStatic, {
    root,
    prefix,
    preCompressed: true,
    decorateReply: false,
    cacheControl: false,
    setHeaders: (reply, path) => {
      // File names under assets/ contain a hash of the content, so these files never change.
      const isImmutable = path.startsWith(join(root, 'assets'));
      void reply.header('cache-control', isImmutable ? 'max-age=31536000, immutable' : 'no-cache');
    },
  });
}
