import type { NodeStatus } from '@quorate/contract';
import type { InitialMember, RaftNode } from '@quorate/raft';
import { LastingWarnings } from '../log/lasting-warnings.js';
import { logEvents } from '../log/log-events.js';
import { clearInterval, now, setInterval } from '../real-timers.js';
import type { ServerContext } from '../server/served-node.js';
import { version } from '../version.js';
import { DelayWatch } from './delay-watch.js';
import { HealthWatch } from './health-watch.js';
import { offerRescue } from './lost-volume.js';
import { holdWarning, memberAdvice, skipAdvice } from './setting-advice.js';
import { volumeDirOf } from './volume-files.js';

/** The interval at which the watches and `LastingWarnings.tick` expect to be called. */
const lookIntervalMs = 1000;

export interface WatchContext extends Pick<ServerContext, 'log' | 'certificates'> {
  /** The members in `RAFT_INITIAL_MEMBERS`, if a user has set it. */
  readonly listed: readonly InitialMember[];
  /** The URL of the node's server; null without one. */
  readonly url: string | null;
  /** Ends the watch of a node that keeps running. Otherwise the watch ends with its node. */
  readonly detached?: AbortSignal;
}

/**
 * Watches what can fail on any member, whatever its state machine: peers, disk, certificates and
 * settings. It also writes the node's events to the log.
 */
export class ClusterWatch {
  readonly warnings: LastingWarnings;
  readonly #health: HealthWatch;
  readonly #delays: DelayWatch;
  #settings: string[] = [];

  constructor(
    private readonly node: RaftNode<unknown>,
    private readonly context: WatchContext,
  ) {
    this.warnings = new LastingWarnings(context.log);
    this.#health = new HealthWatch(node, volumeDirOf(node), this.warnings);
    this.#delays = new DelayWatch(node, volumeDirOf(node), this.warnings);
  }

  /** The fields of the status that the Raft library does not have. */
  get status(): Partial<NodeStatus> {
    const { node } = this;
    const { certificates, listed } = this.context;
    const { id, skipCommands, holdFeatures } = node.internals.options;
    return {
      certificateWarnings: certificates.warnings,
      isCertificateFileInvalid: certificates.isFileInvalid,
      version,
      memberAdvice: [...memberAdvice(listed, node.status), ...skipAdvice(id, skipCommands)],
      ...this.#health.status,
      ...(holdFeatures === true && { heldFeatures: heldFeatures(node) }),
    };
  }

  /**
   * @param lookFurther reports the warnings of the state machine. It learns whether the node's
   * state is current, because a node that is catching up passes through the states of the past.
   */
  start(readStatus: () => NodeStatus, lookFurther?: (isCurrent: boolean) => void): void {
    const { node, warnings } = this;
    const { log, url, detached } = this.context;
    void logEvents(node, log, detached);
    void offerRescue(node, log, url, detached);
    const timer = setInterval(() => {
      const status = readStatus();
      this.#health.look(now(), status);
      this.#delays.look(now(), status);
      const isCurrent = node.unreadiness === null || status.members.length === 0;
      const { memberAdvice: advice = [], heldFeatures: held = [] } = status;
      if (isCurrent) this.#settings = [...advice, ...held.map(holdWarning)];
      for (const text of this.#settings) warnings.report(text, { kind: 'setting' });
      lookFurther?.(isCurrent);
      warnings.tick();
    }, lookIntervalMs).unref();
    const stop = () => clearInterval(timer);
    if (node.internals.closing.aborted) stop();
    node.internals.closing.addEventListener('abort', stop);
    detached?.addEventListener('abort', stop);
  }
}

/** A node without a committed configuration does not know yet which features are enabled. */
function heldFeatures({ status, features }: RaftNode<unknown>): string[] {
  return status.commitIndex === 0 ? [] : features.status.waiting.map(({ feature }) => feature);
}
