import type { ProtocolRange } from '@quorate/raft';
import { PROTOCOLS } from '@quorate/raft/internals';

/**
 * The protocol versions of simulated nodes: those of the product, and an imagined next one. So a cluster always
 * has an older version to work with, even while the product speaks only one.
 */
export const allProtocols: ProtocolRange = {
  oldest: PROTOCOLS.oldest,
  newest: PROTOCOLS.newest + 1,
};

/** An imagined feature that a node has after the fault `upgrade`. */
export const nextFeature = 'next-version';
