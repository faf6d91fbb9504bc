import type { RaftNodeOptions } from '@quorate/raft';
import type { Span } from '@quorate/raft-sim/parts';

/** How a simulated cluster begins. */
export interface Setup {
  /** Decides everything that is left to chance. */
  readonly seed: number;
  /** Name of a planted fault that all nodes have. Default none. */
  readonly fault?: string | null;
  /** The number of nodes. n1 founds the cluster and is its first candidate. Default 3. */
  readonly founders?: number;
  /** How long a message travels. Default 10 to 15 ms. */
  readonly delayMs?: Span;
  readonly nodeOptions?: Pick<RaftNodeOptions<unknown>, 'elections' | 'limits' | 'timing'>;
  /**
   * Whether followers notice a crashed leader only by its silence, as in the paper. By default its closed connection
   * starts an election early.
   */
  readonly silentCrashes?: boolean;
}
