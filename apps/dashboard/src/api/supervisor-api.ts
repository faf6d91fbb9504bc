import { maxLogLines, NodeLog, NodeProcess, type ProcessAction } from '@quorate/contract';
import type { MachineCommand } from './backend.js';
import { callAt, request, requestJson } from './request.js';

// Each request rejects with a `RequestFailure`.

/** The address is relative, so that the page works in any folder of a reverse proxy. */
const supervisor = { id: 'The supervisor', url: 'api' };
/** The supervisor itself gives a node 30 s to start, and a few to stop before that. */
const slow = { timeoutMs: 45_000 };

const pathOf = (id: string) => `/nodes/${encodeURIComponent(id)}`;

/** Runs an action on the process or the machine of a node. */
export async function actOn(id: string, action: ProcessAction | MachineCommand): Promise<void> {
  await request({ ...callAt(supervisor, 'POST', `${pathOf(id)}/${action}`), ...slow });
}

/** Starts one more node, blank. */
export const addNode = () =>
  requestJson({ ...callAt(supervisor, 'POST', '/nodes', {}), ...slow }, NodeProcess);

/** Forgets a node that is stopped, and deletes its volume. */
export async function forgetNode(id: string): Promise<void> {
  await request({ ...callAt(supervisor, 'DELETE', pathOf(id)), ...slow });
}

/** All lines of a node that the supervisor keeps, oldest first. */
export const logOf = (id: string) =>
  requestJson(callAt(supervisor, 'GET', `${pathOf(id)}/log?lines=${maxLogLines}`), NodeLog);
