import type {
  Configuration,
  InitialMember,
  LogIndex,
  Member,
  NodeId,
  PlacedConfiguration,
} from '@quorate/raft';
import { decodeConfiguration } from '@quorate/raft/internals';
import type { Timeline } from '../time/timeline.js';
import { SimNode } from './sim-node.js';
import type { Process, World } from './world.js';

/** All nodes of one run, and facts about them that no single node knows. */
export class Cluster {
  readonly nodes: readonly SimNode[];

  constructor(
    size: number,
    readonly world: World,
  ) {
    const { elections } = world;
    this.nodes = Array.from({ length: size }, (_, position) => {
      const own = elections[position % elections.length] ?? elections[0];
      return new SimNode(`n${position + 1}`, own, world);
    });
    for (const node of this.nodes) node.initialMembers = this.initialMembers;
  }

  /** The list for all nodes; empty if the administrator bootstraps the cluster. */
  get initialMembers(): readonly InitialMember[] {
    if (!this.world.hasInitialMembers) return [];
    return this.nodes.map(({ id, address }) => ({ id, address }));
  }

  /** Whether the committed configuration has the current address of every member. */
  get areAddressesCommitted(): boolean {
    return this.hasCurrentAddresses(this.committed);
  }

  /** Whether every node has also stored these addresses durably, and so finds the others after a move. */
  get areAddressesDurable(): boolean {
    return this.nodes.every(({ process, volume }) => {
      const configuration = process?.core.configuration;
      if (configuration === undefined || volume === null) return false;
      return (
        this.hasCurrentAddresses(configuration) && volume.image.lastIndex >= configuration.index
      );
    });
  }

  private hasCurrentAddresses({ members }: Configuration): boolean {
    return (
      members.length > 0 && members.every(({ id, address }) => this.node(id)?.address === address)
    );
  }

  /** Lets this much virtual time pass. Ends early when `isOver` holds, or a rule is broken. */
  wait(ms: number, isOver = () => false): Promise<void> {
    const { timeline, journal } = this.world;
    return timeline.runUntil(timeline.now + ms, () => journal.violation !== null || isOver());
  }

  /** All running processes, including paused ones. */
  running(): readonly Process[] {
    return this.nodes.flatMap(({ process }) => process ?? []);
  }

  node(id: NodeId): SimNode | undefined {
    return this.nodes.find((node) => node.id === id);
  }

  /** The leader with the highest term. */
  leader(): Process | undefined {
    const leaders = this.running().filter(({ core }) => core.role === 'leader');
    return leaders.sort((a, b) => b.core.term - a.core.term)[0];
  }

  /** The latest committed configuration. */
  get committed(): PlacedConfiguration {
    return this.world.oracles.commits.configuration;
  }

  /**
   * The committed configuration, and all later ones on any disk or in any memory. Empty before the cluster is
   * bootstrapped.
   */
  configurations(): readonly Configuration[] {
    const { index } = this.committed;
    const later = this.nodes.flatMap(({ volume, process }): Configuration[] => {
      const onDisk = volume?.image.entries.ofType('configuration') ?? [];
      return [
        ...onDisk
          .filter((entry) => entry.index > index)
          .map(({ data }) => decodeConfiguration(data)),
        ...configurationsInMemory(process, index),
      ];
    });
    const all = [this.committed, ...later];
    return all.filter(({ members }) => members.length > 0);
  }

  /** Whether the node still has the volume with which it was added, without known corruption or a rollback. */
  isIntact({ id, incarnation }: Member): boolean {
    const node = this.node(id);
    return (
      node?.volume?.incarnation === incarnation && !node.volume.isDamaged && !node.isRolledBack
    );
  }
}

/** Watches a run. It can let time pass as slowly as it likes, but must not change anything. */
export interface Spectator {
  /** The time of the run. */
  readonly timeline: Timeline;
  /** Called once, before the first event. */
  clusterCreated(cluster: Cluster): void;
  /** Called for each process, before it receives its first message. It may tap the node. */
  processStarted(process: Process): void;
}

/** Configurations after an index. */
function configurationsInMemory(process: Process | null, index: LogIndex): Configuration[] {
  if (process === null) return [];
  const { log } = process.core;
  const found: Configuration[] = [];
  for (
    let last = log.configuration;
    last.index > index;
    last = log.configurationAt(last.index - 1)
  ) {
    found.push(last);
  }
  return found;
}
