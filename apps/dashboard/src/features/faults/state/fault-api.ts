import { Fault, type FaultRequest } from '@quorate/contract';
import { onCode } from '../../../api/failure.js';
import type { Address } from '../../../api/node-stream.js';
import { anyAnswer, request } from '../../../api/request.js';

// Each request rejects with a `QuorateError`.

/** Begins a fault between a node and one of its peers. */
export const injectFault = (node: Address, wanted: FaultRequest) =>
  request(node, { method: 'POST', path: '/faults', json: wanted }, Fault);

/** Heals a fault. Succeeds if it is over already. */
export function healFault(node: Address, id: string): Promise<void> {
  const path = `/faults/${encodeURIComponent(id)}`;
  return request(node, { method: 'DELETE', path }, anyAnswer).catch(
    onCode('fault-not-found', () => undefined),
  );
}

/** Heals all faults of a node, including the faults that other pages injected. */
export const healAllFaults = (node: Address) =>
  request(node, { method: 'DELETE', path: '/faults' }, anyAnswer);
