import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts } from '@quorate/test-kit';
import { startChild } from './cluster.js';
import { HttpCluster, type MemberState } from './http-cluster.js';

const script = fileURLToPath(new URL('../children/empty-controller.js', import.meta.url));

/** One process with an empty Nest controller and one guard. It bounds what a route can reach. */
export class EmptyNest extends HttpCluster {
  readonly name = 'nest';

  static async start(parent: string): Promise<EmptyNest> {
    const port = String(await freePorts(1));
    const env = { NODE_ENV: 'production' };
    const launch = () => startChild('nest', process.execPath, [script, port], env, true);
    const member = { url: `http://127.0.0.1:${port}`, program: launch(), relaunch: launch };
    const server = new EmptyNest(await mkdtemp(join(parent, 'nest-')), [member]);
    await server.leader();
    return server;
  }

  protected async stateOf(url: string): Promise<MemberState> {
    const { ok } = await fetch(`${url}/kv/once`, { signal: AbortSignal.timeout(1000) });
    return { leads: ok, term: 0, position: '' };
  }
}
