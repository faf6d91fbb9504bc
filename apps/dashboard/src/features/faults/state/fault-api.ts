import { Fault, type FaultRequest } from '@quorate/contract';
import { RequestFailure } from '../../../api/failure.js';
import type { Address } from '../../../api/node-stream.js';
import { callAt, request, requestJson } from '../../../api/request.js';

// Each request rejects with a `RequestFailure`.

/** Begins a fault between a node and one of its peers. */
export const injectFault = (node: Address, wanted: FaultRequest) =>
  requestJson(callAt(node, 'POST', '/faults', wanted), Fault);

/** Heals a fault. Succeeds if it is over already. */
export async function healFault(node: Address, id: string): Promise<void> {
  try {
    await request(callAt(node, 'DELETE', `/faults/${encodeURIComponent(id)}`));
  } catch (error) {
    const over = error instanceof RequestFailure && error.body.code === 'fault-not-found';
    if (!over) throw error;
  }
}

/** Heals all faults of a node, including those that other pages injected. */
export async function healAllFaults(node: Address): Promise<void> {
  await request(callAt(node, 'DELETE', '/faults'));
}
