import type { NodeStatus } from '@quorate/contract';
import type { RaftNode } from '@quorate/raft';
import { LastingWarnings } from '../log/lasting-warnings.js';
import { now } from '../real-timers.js';
import type { ServerContext } from '../server/served-node.js';
import { version } from '../version.js';
import { DelayWatch } from './delay-watch.js';
import { HealthWatch } from './health-watch.js';
import { volumeDirOf } from './volume-files.js';

/** The interval at which `ClusterWatch.look` and `LastingWarnings.tick` expect to be called. */
export const lookIntervalMs = 1000;

/**
 * Watches what can fail on any member, whatever its state machine: peers, disk and certificates.
 */
export class ClusterWatch {
  readonly warnings: LastingWarnings;
  readonly #health: HealthWatch;
  readonly #delays: DelayWatch;

  constructor(
    private readonly node: RaftNode<unknown>,
    private readonly context: Pick<ServerContext, 'log' | 'certificates'>,
  ) {
    this.warnings = new LastingWarnings(context.log);
    this.#health = new HealthWatch(node, volumeDirOf(node), this.warnings);
    this.#delays = new DelayWatch(node, volumeDirOf(node), this.warnings);
  }

  /** The fields of the status that the Raft library does not have. */
  get status(): Partial<NodeStatus> {
    const { node } = this;
    const { certificates } = this.context;
    return {
      certificateWarnings: certificates.warnings,
      isCertificateFileInvalid: certificates.isFileInvalid,
      version,
      ...this.#health.status,
      ...(node.internals.options.holdFeatures === true && { heldFeatures: heldFeatures(node) }),
    };
  }

  look(status: NodeStatus): void {
    this.#health.look(now(), status);
    this.#delays.look(now(), status);
  }
}

/** A node without a committed configuration does not know yet which features are enabled. */
function heldFeatures({ status, features }: RaftNode<unknown>): string[] {
  return status.commitIndex === 0 ? [] : features.status.waiting.map(({ feature }) => feature);
}
