import type { LogPage, LogQuery } from '@quorate/contract';
import type { ClusterServices, NodeBudget } from '@quorate/services';
import type { ServerConfig } from '@quorate/settings';
import type { LastingWarnings } from '../log/lasting-warnings.js';
import type { Log } from '../log/log.js';
import type { Certificates } from '../tls/certificate.js';

/** What a server has before its node is open. */
export interface ServerContext {
  readonly config: ServerConfig;
  readonly log: Log;
  readonly certificates: Certificates;
  /** Aborts when the node stops. */
  readonly ended: AbortSignal;
}

/** An open node with any state machine. This is all that the cluster half of the server needs. */
export interface ServedNode extends ClusterServices {
  /**
   * Id of this run of the node. Sequence numbers of events and of the trace restart with each run.
   */
  readonly run: string;
  readonly budget: NodeBudget;
  readonly warnings: LastingWarnings;
  /** Why the node cannot serve requests; null if it can. */
  readonly unreadiness: () => string | null;
  /** Reads entries of the log, and describes their commands in the terms of the state machine. */
  readonly readLog: (query: LogQuery) => LogPage;
}

/**
 * What a server gets. It checks its own files before it opens the node, and answers probes
 * meanwhile.
 */
export interface StartingNode extends ServerContext {
  /** Every call returns the same node. */
  readonly open: () => Promise<ServedNode>;
  /**
   * Only with the store. Sets the first step of a stop, during which the node still serves. That
   * step must not reject.
   */
  readonly beforeStop?: (step: () => Promise<void>) => void;
}
