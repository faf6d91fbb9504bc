import type { AddressBook } from '@quorate/raft/internals';
import type { Product } from '../product.js';
import { withNode } from './broken-node.js';
import type { Planted } from './planted.js';
import { movingNodes } from './conditions.js';

function withBook(broken: Partial<AddressBook>): Partial<Product> {
  return withNode(({ peers }) => Object.assign(peers.book, broken));
}

/** Faults in how members are found and checked (cluster/address-book.ts). */
export const addressFaults: readonly Planted[] = [
  {
    name: 'listens-to-copies',
    what: 'accepts a process that runs on a copy of a member’s volume',
    product: withBook({ judge: () => ({ type: 'accepted' }) }),
    breaks: ['noCopies'],
  },
  {
    name: 'dials-recorded-addresses',
    what: 'does not search for a member that has moved',
    product: withBook({ addressOf: () => undefined }),
    breaks: ['liveness'],
    weather: movingNodes,
  },
  {
    name: 'records-no-address',
    what: 'the configuration never gets the new address of a member',
    product: withBook({ corrections: () => [] }),
    breaks: ['liveness'],
    weather: movingNodes,
  },
];
