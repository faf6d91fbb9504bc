import { maxLogLines, NodeLog, NodeProcess, type ProcessAction } from '@quorate/contract';
import type { MachineCommand } from './backend.js';
import { anyAnswer, request } from './request.js';

// Each request rejects with a `QuorateError`.

/** The address is relative, so that the page works in any folder of a reverse proxy. */
const supervisor = { id: 'The supervisor', url: 'api/' };
/** The supervisor itself gives a node 30 s to start, and a few to stop before that. */
const slowMs = 45_000;

const pathOf = (id: string) => `/nodes/${encodeURIComponent(id)}`;

/** Runs an action on the process or the machine of a node. */
export const actOn = (id: string, action: ProcessAction | MachineCommand) =>
  request(supervisor, { method: 'POST', path: `${pathOf(id)}/${action}` }, anyAnswer, slowMs);

/** Starts one more node, blank. */
export const addNode = () =>
  request(supervisor, { method: 'POST', path: '/nodes', json: {} }, NodeProcess, slowMs);

/** Forgets a node that is stopped, and deletes its volume. */
export const forgetNode = (id: string) =>
  request(supervisor, { method: 'DELETE', path: pathOf(id) }, anyAnswer, slowMs);

/** Recovers the local cluster from a permanent loss of quorum. The list of processes shows the progress. */
export const recoverCluster = () =>
  request(supervisor, { method: 'POST', path: '/recovery' }, anyAnswer, slowMs);

/** All lines of a node that the supervisor keeps, oldest first. */
export const logOf = (id: string) =>
  request(supervisor, { path: `${pathOf(id)}/log`, query: { lines: maxLogLines } }, NodeLog);
