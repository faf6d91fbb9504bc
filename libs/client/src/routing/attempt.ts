import type { Call, KnowsOutage } from './call.js';
import type { KnownNode } from './known-node.js';
import type { Target } from './nodes.js';

/**
 * Sends open calls to a node, and resolves each or records its failure. A rejection is the failure of all of them.
 */
export type Attempt<C> = (
  node: KnownNode,
  signal: AbortSignal,
  calls: readonly C[],
) => Promise<void>;

export interface MakesAttempts extends KnowsOutage {
  /** Resolves when all calls have ended. Never rejects. */
  deliver<C extends Call>(calls: readonly C[], target: Target, attempt: Attempt<C>): Promise<void>;
}
