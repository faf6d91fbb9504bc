import type { SupervisorInfo } from '@quorate/contract';
import type { ClientToken } from '@quorate/system';
import manifest from '../../../package.json' with { type: 'json' };
import { maxNodes } from './data/place.js';
import { dashboardOrigins } from './fleet/ports.js';

/**
 * The process and its version, as the dashboard shows them.
 * @param token of the supervisor. If there is one, pages reach the nodes only through the supervisor, which adds it
 */
export function supervisorInfo(dataDir: string, port: number, token: ClientToken): SupervisorInfo {
  const startedAt = Math.round(performance.timeOrigin);
  const version = manifest.version;
  const origins = token === null ? dashboardOrigins(port) : [];
  return { pid: process.pid, version, startedAt, dataDir, maxNodes, origins };
}
