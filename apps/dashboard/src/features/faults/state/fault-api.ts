import { Fault, type FaultRequest } from '@quorate/contract';
import { RequestFailure } from '../../../api/failure.js';
import type { Address } from '../../../api/node-streams.js';
import { request, requestJson } from '../../../api/request.js';

/**
 * Begins a fault between a node and one of its peers.
 * @throws {RequestFailure}
 */
export async function injectFault(node: Address, wanted: FaultRequest): Promise<Fault> {
  const json = { type: 'application/json', body: JSON.stringify(wanted) };
  return requestJson(
    { serverName: node.id, method: 'POST', url: `${node.url}/faults`, ...json },
    Fault,
  );
}

/**
 * Heals a fault. Succeeds if it is over already.
 * @throws {RequestFailure}
 */
export async function healFault(node: Address, id: string): Promise<void> {
  const url = `${node.url}/faults/${encodeURIComponent(id)}`;
  try {
    await request({ serverName: node.id, method: 'DELETE', url });
  } catch (error) {
    const over = error instanceof RequestFailure && error.body.code === 'fault-not-found';
    if (!over) throw error;
  }
}

/**
 * Heals all faults of a node, including those that other pages injected.
 * @throws {RequestFailure}
 */
export async function healAllFaults(node: Address): Promise<void> {
  await request({ serverName: node.id, method: 'DELETE', url: `${node.url}/faults` });
}
