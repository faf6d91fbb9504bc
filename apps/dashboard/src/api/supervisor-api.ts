import { maxLogLines, NodeLog, NodeProcess, type ProcessAction } from '@quorate/contract';
import type { MachineCommand } from './backend.js';
import { request, requestJson } from './request.js';

const serverName = 'The supervisor';
// The addresses are relative, so that the page works in any folder of a reverse proxy.
/** The supervisor itself gives a node 30 s to start, and a few to stop before that. */
const slowMs = 45_000;

/**
 * Runs an action on the process or the machine of a node.
 * @throws {RequestFailure}
 */
export async function actOn(id: string, action: ProcessAction | MachineCommand): Promise<void> {
  const url = `api/nodes/${encodeURIComponent(id)}/${action}`;
  await request({ serverName, method: 'POST', url, timeoutMs: slowMs });
}

/**
 * Starts one more node, blank.
 * @throws {RequestFailure}
 */
export async function addNode(): Promise<NodeProcess> {
  const json = { type: 'application/json', body: '{}' };
  return requestJson(
    { serverName, method: 'POST', url: 'api/nodes', timeoutMs: slowMs, ...json },
    NodeProcess,
  );
}

/**
 * Forgets a node that is stopped, and deletes its volume.
 * @throws {RequestFailure}
 */
export async function forgetNode(id: string): Promise<void> {
  const url = `api/nodes/${encodeURIComponent(id)}`;
  await request({ serverName, method: 'DELETE', url, timeoutMs: slowMs });
}

/**
 * All lines of a node that the supervisor keeps, oldest first.
 * @throws {RequestFailure}
 */
export async function logOf(id: string): Promise<NodeLog> {
  const url = `api/nodes/${encodeURIComponent(id)}/log?lines=${maxLogLines}`;
  return requestJson({ serverName, method: 'GET', url }, NodeLog);
}
