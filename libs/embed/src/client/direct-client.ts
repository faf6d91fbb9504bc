import type { Client, NodeOptions } from '@quorate/client';
import { connectDirect, type OwnNode } from '@quorate/client/internals';
import type { BatchFailure } from '@quorate/contract';
import { knownHttpError, RequestMemory } from '@quorate/services';
import { soon } from '../services/real-timers.js';
import type { Services } from '../services/services.js';
import { answer, get } from './answers.js';
import { stream } from './streams.js';

/** A client that calls the services of the node in this process. Close it first, so that it can release its locks. */
export function directClient(
  services: Services,
  { timeoutMs }: Pick<NodeOptions, 'timeoutMs'> = {},
): Client {
  return connectDirect(ownNode(services), timeoutMs);
}

export function ownNode(services: Services): OwnNode {
  return {
    name: `embedded:${services.node.status.id}`,
    stopped: services.stopped,
    answer: (request, signal) => {
      const memory = new RequestMemory(services.budget);
      return answer(services, request, signal, memory).finally(() => memory.release());
    },
    get: (key, consistency) => get(services, key, consistency),
    stream: (request, signal) => stream(services, request, signal),
    failureOf,
    soon,
  };
}

function failureOf(error: unknown): BatchFailure | null {
  const known = knownHttpError(error);
  return known && { status: known.status, error: known.body };
}
