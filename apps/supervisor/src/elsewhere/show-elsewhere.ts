import type { ClientToken } from '@quorate/http';
import type { PageDirs } from '../api/pages.js';
import { stopRequest } from '../cli/stop-request.js';
import { checkPorts } from '../fleet/ports.js';
import { supervisorInfo } from '../info.js';
import { RemoteCluster } from './remote-cluster.js';

export interface ShowInit {
  /** HTTP addresses of nodes, of which one must answer. */
  nodes: readonly URL[];
  /** The address to listen on. Default: only this machine. */
  host: string | undefined;
  /** The port of the dashboard on this machine. */
  port: number;
  /** The token for the nodes; null if they need none. */
  token: ClientToken;
  pageDirs: PageDirs;
  say: (text: string) => void;
  failed: (error: unknown) => void;
}

/** Serves a dashboard for a cluster that runs elsewhere, until a request to stop. */
export async function showElsewhere(init: ShowInit): Promise<void> {
  const { nodes, host, port, token, pageDirs, say, failed } = init;
  const stop = stopRequest(() => process.exit(1));
  await checkPorts([{ port, purpose: 'the dashboard' }]);
  const cluster = await RemoteCluster.atAnyOf(nodes, token);
  const { serve } = await import('../api/server.js');
  // The nodes do not know this page, so it reaches all of them through this process.
  const info = { ...supervisorInfo('', port, token), origins: [] };
  const api = await serve({ fleet: cluster, info, host, port, token, pageDirs, failed });
  const ids = cluster.report().elsewhere?.map(({ id }) => id);
  say(`The dashboard of ${ids?.join(', ') ?? 'the cluster'}: http://localhost:${port}`);
  if (host !== undefined) {
    say(
      `It listens on ${host} without a password. Everyone who reaches it has its access to the cluster.`,
    );
  }
  await stop.asked;
  cluster.stop();
  await api.close();
}
