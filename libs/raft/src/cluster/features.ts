import { checkOptions } from '../check-options.js';
import { everyMember, type PlacedConfiguration } from '../core/configuration.js';
import type { NodeId } from '../core/entry.js';
import { RaftError } from '../errors.js';
import type { CallTerms } from '../driver/calls/call.js';
import type { Caller } from '../driver/calls/caller.js';
import { sleep } from '../driver/clock.js';
import type { Driver } from '../driver/driver.js';
import type { CallOptions } from '../driver/options.js';
import { checkedNeeds, must } from '../driver/settings.js';
import { callOptions } from '../driver/validate-options.js';
import type { Peers, AnnouncedFeatures } from './peers.js';
import { lacking, notPostponed } from '../replica/features.js';

const retryMs = 50;
/** Members dial each other every second. A member that is not connected after this time counts as down. */
const connectMs = 1500;

/** Which features of this program can be used. */
export interface FeaturesStatus {
  readonly enabled: readonly string[];
  /**
   * The features that are disabled, each with the members that lack the feature, have `holdFeatures`, or are not connected to
   * this node.
   */
  readonly waiting: readonly { readonly feature: string; readonly members: readonly NodeId[] }[];
}

/** The features that the cluster has enabled: see `RaftExtensions.features`. */
export interface Features {
  readonly status: FeaturesStatus;
  /** Whether this node knows that the feature is enabled. It then stays enabled. */
  has(name: string): boolean;
  /**
   * Resolves when the feature is enabled. Call it before you propose a command that needs the feature.
   * @throws RaftError `older-member`, which names the members to upgrade or start, or those with `holdFeatures`; the errors of a read
   */
  require(name: string, options?: CallOptions): Promise<void>;
}

/** On the leader, enables a feature as soon as all members have it, none holds it back, and the state machine does not postpone it. */
export class FeatureSwitch implements Features {
  private cancelTimer: (() => void) | null = null;
  private readonly stopped = new AbortController();
  /** A configuration that has all features of this program, so that `look` has nothing to compare. */
  private complete: PlacedConfiguration | null = null;
  /** The committed configuration whose features were reported, or enabled before the start. */
  private reported: PlacedConfiguration;

  constructor(
    private readonly program: AnnouncedFeatures,
    private readonly driver: Driver,
    private readonly caller: Caller<unknown>,
    private readonly peers: Peers,
  ) {
    this.reported = driver.core.committedConfiguration;
  }

  get status(): FeaturesStatus {
    const committed = this.driver.core.committedConfiguration;
    return {
      enabled: committed.features ?? [],
      waiting: lacking(this.program, committed).map((feature) => ({
        feature,
        members: this.membersWithout(feature),
      })),
    };
  }

  has(name: string): boolean {
    return this.driver.core.committedConfiguration.features?.includes(name) === true;
  }

  async require(name: string, options: CallOptions = {}): Promise<void> {
    checkOptions('features.require', options, callOptions);
    if (this.has(name)) return;
    const { program, caller } = this;
    const { clock } = this.driver;
    const isOwn = program.features?.includes(name) === true;
    must(isOwn, `the feature ${name}`, 'listed in raftExtensions.features');
    const terms = caller.begin(options);
    const downAt = clock.now() + Math.min(connectMs, terms.timeoutMs / 2);
    for (;;) {
      await this.catchUp(terms);
      if (this.has(name)) return;
      const members = this.membersWithout(name);
      const holding = members.filter((id) => this.announcedFeatures(id)?.holdFeatures);
      if (holding.length > 0) throw heldBack(name, holding);
      const older = members.filter((id) => this.announcedFeatures(id) !== undefined);
      if (older.length > 0 || (members.length > 0 && clock.now() >= downAt)) {
        throw stillOff(name, members, older);
      }
      await caller.prepare(sleep(clock, retryMs), terms);
    }
  }

  /** Call this when the leader, the members or the connections may have changed. */
  look(delayMs = 0): void {
    this.reportEnabled();
    if (this.cancelTimer !== null || this.ready().length === 0) return;
    this.cancelTimer = this.driver.clock.setTimer(delayMs, () => void this.switchOn());
  }

  stop(): void {
    this.stopped.abort();
    this.cancelTimer?.();
  }

  private reportEnabled(): void {
    const { committedConfiguration: committed } = this.driver.core;
    if (committed === this.reported) return;
    const features = lacking(committed, this.reported);
    this.reported = committed;
    if (features.length > 0) this.driver.tell({ type: 'features-enabled', features });
  }

  private catchUp(terms: CallTerms): Promise<void> {
    return new Promise((resolve, reject) => {
      this.caller.read(() => undefined, checkedNeeds({}), terms, { resolve, reject });
    });
  }

  /** The features that this node can enable now. */
  private ready(): readonly string[] {
    if (this.program.holdFeatures) return [];
    const { id, core, replica } = this.driver;
    const { configuration, leader } = core;
    if (leader !== id || configuration === this.complete || this.stopped.signal.aborted) return [];
    const off = lacking(this.program, configuration);
    if (off.length === 0) this.complete = configuration;
    const common = off.filter((name) => this.membersWithout(name).length === 0);
    return notPostponed(replica.extensions, common);
  }

  /** Includes members that hold features back, and those that are not connected, which may return with any program. */
  private membersWithout(name: string): readonly NodeId[] {
    return everyMember(this.driver.core.configuration)
      .map(({ id }) => id)
      .filter((id) => {
        const { features = [], holdFeatures = false } = this.announcedFeatures(id) ?? {};
        return holdFeatures || !features.includes(name);
      });
  }

  private announcedFeatures(id: NodeId): AnnouncedFeatures | undefined {
    return id === this.driver.id ? this.program : this.peers.announcedFeatures(id);
  }

  private async switchOn(): Promise<void> {
    const { caller } = this;
    const { core, replica } = this.driver;
    try {
      const terms = caller.begin({ forward: false, signal: this.stopped.signal });
      // A new leader may not have applied the entries that make its state machine postpone a feature.
      if (replica.extensions.postpones !== undefined) await this.catchUp(terms);
      // The index makes sure that the members have not changed since they were checked.
      const change = {
        changes: [],
        expectedIndex: core.configuration.index,
        features: this.ready(),
      };
      await caller.order({ type: 'change-membership', change, forward: false }, terms);
    } catch {
      // The leader or the members have changed. Tries again below if that is still this node's task.
    }
    this.cancelTimer = null;
    this.look(retryMs);
  }
}

function heldBack(name: string, members: readonly NodeId[]): RaftError {
  const message =
    `the feature ${name} is held back, so that the upgrade can be rolled back. Nothing was changed. To enable it permanently, ` +
    `remove RAFT_HOLD_FEATURES (holdFeatures in the library) from ${members.join(', ')}, and restart one member at a time.`;
  return new RaftError('older-member', message, { outcome: 'not-applied', retryable: true });
}

function stillOff(name: string, members: readonly NodeId[], older: readonly NodeId[]): RaftError {
  const down = members.filter((id) => !older.includes(id));
  const message = [
    `the feature ${name} stays disabled until all members support it. Nothing was changed.`,
    ...(older.length > 0 ? [`Upgrade ${older.join(', ')}.`] : []),
    ...(down.length > 0 ? [`Start with the new version, or remove: ${down.join(', ')}.`] : []),
  ].join(' ');
  return new RaftError('older-member', message, { outcome: 'not-applied', retryable: true });
}
