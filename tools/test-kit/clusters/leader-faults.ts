import { connectNode } from '@quorate/client';
import { Fault } from '@quorate/contract';
import type { NodeProcess } from './node-process.js';

/** Begins a fault, and returns the function that ends it. */
type Begin = (node: NodeProcess, others: readonly NodeProcess[]) => Promise<() => unknown>;

const cut =
  (direction: 'both' | 'in'): Begin =>
  async (node, others) => {
    for (const { id: peer } of others) {
      const json = { peer, direction, effect: { type: 'cut' }, owner: 'test', ttlMs: 600_000 };
      await connectNode(node.url).request({ method: 'POST', path: '/faults', json }, Fault);
    }
    return () => node.fetch('/faults', { method: 'DELETE' });
  };

/** The nodes need `QUORATE_CHAOS=on`. */
export const faults: Readonly<Record<string, Begin>> = {
  'kill the leader': async (node) => {
    await node.stop();
    return () => node.start();
  },
  // When it resumes, it still has requests that the client has long since sent to another node.
  'pause the leader': (node) => {
    node.signal('SIGSTOP');
    return Promise.resolve(() => node.signal('SIGCONT'));
  },
  'cut the leader off': cut('both'),
  // The followers store its entries and later commit them, but it cannot answer the client.
  'drop all messages to the leader': cut('in'),
  'kill all nodes': async (node, others) => {
    await Promise.all([node, ...others].map((each) => each.stop()));
    await Promise.all(others.map((each) => each.start()));
    return () => node.start();
  },
};
