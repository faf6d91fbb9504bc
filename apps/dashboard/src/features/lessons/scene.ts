import type { ClusterView, NodeView } from '../../history/cluster/cluster-view.js';
import type { Part, Start } from './lesson.js';

/** The names of the nodes, by their parts. */
export type Cast = Readonly<Partial<Record<Part, string>>>;

/** The cluster when a step began. The browser stores it, so that a lesson continues after a reload. */
export interface Mark {
  readonly at: number;
  readonly term: number;
  readonly commitIndex: number;
}

/** What the goal of a step can ask about the cluster. */
export class Scene {
  constructor(
    readonly view: ClusterView,
    readonly cast: Cast,
    /** The cluster when the step began. */
    readonly mark: Mark,
  ) {}

  /** The node that a majority follows; null if there is none. */
  get leader(): string | null {
    return leaderOf(this.view);
  }

  /** Whether another node than the first leader leads, in a later term than when the step began. */
  get hasNewLeader(): boolean {
    const { leader, cast, view, mark } = this;
    return leader !== null && leader !== cast.leader && (view.leadership.term ?? 0) > mark.term;
  }

  /** Whether something was committed since the step began. */
  get hasCommitted(): boolean {
    return markOf(this.view).commitIndex > this.mark.commitIndex;
  }

  /** Whether all voters run, reach each other and follow one leader. */
  get isHealthy(): boolean {
    return isHealthy(this.view);
  }

  /** Whether the nodes run, and can be reached by this page. */
  isUp(...parts: readonly Part[]): boolean {
    return parts.every((part) => this.node(part)?.liveness === 'live');
  }

  /** Whether the nodes are killed, stopped or paused. */
  isDown(...parts: readonly Part[]): boolean {
    return parts.every((part) => ['dead', 'paused'].includes(this.node(part)?.liveness ?? ''));
  }

  /** Whether the node has stored and applied everything that is committed. */
  isCurrent(part: Part): boolean {
    return (
      this.isUp(part) &&
      (this.node(part)?.status?.appliedIndex ?? 0) >= markOf(this.view).commitIndex
    );
  }

  /** Whether the log of the node has entries that are not committed. */
  hasUncommitted(part: Part): boolean {
    const status = this.node(part)?.status;
    return status !== undefined && status !== null && status.lastIndex > status.commitIndex;
  }

  /** Whether links of this node are cut. */
  isCut(part: Part): boolean {
    return hasFaults(this.node(part));
  }

  node(part: Part): NodeView | undefined {
    return this.view.nodes.find(({ id }) => id === this.cast[part]);
  }
}

export function markOf({ at, leadership, nodes }: ClusterView): Mark {
  const committed = nodes.map(({ status }) => status?.commitIndex ?? 0);
  return { at, term: leadership.term ?? 0, commitIndex: Math.max(0, ...committed) };
}

/** The parts of the nodes, if the cluster is as the lesson needs it; otherwise null. */
export function castOf(view: ClusterView, start: Start): Cast | null {
  const { leader } = view.leadership;
  const { voters } = view.configuration;
  const learners = learnersOf(view);
  const fits = voters.length === start.voters && learners.length === (start.learners ?? 0);
  if (leader === null || !fits || !isHealthy(view)) return null;
  const [first, other] = learners.toSorted();
  const [a, b, c, d] = voters.filter((id) => id !== leader).toSorted();
  return Object.fromEntries(
    Object.entries({ leader, a, b, c, d, new: first, other }).filter(([, id]) => id !== undefined),
  );
}

export function learnersOf({ configuration }: ClusterView): string[] {
  return configuration.members.filter(({ role }) => role === 'learner').map(({ id }) => id);
}

function leaderOf({ leadership }: ClusterView): string | null {
  return leadership.confirmed ? leadership.leader : null;
}

function isHealthy(view: ClusterView): boolean {
  return view.verdict.health === 'healthy' && !view.nodes.some(hasFaults);
}

function hasFaults(node: NodeView | undefined): boolean {
  return (node?.status?.faults?.length ?? 0) > 0;
}
