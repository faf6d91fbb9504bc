import type { EventType } from '@quorate/contract';
import type { ClusterView, NodeView } from '../../../history/cluster/cluster-view.js';
import type { StandingFault } from '../../../history/faults/standing-faults.js';
import type { History } from '../../../history/history.js';
import { timelineOf } from '../../../history/timeline/timeline.js';
import { type Told, told } from '../../../history/timeline/told.js';
import type { Proof } from './answer.js';

/** The state at one time, and the events before it. */
export class Evidence {
  constructor(
    readonly history: History,
    readonly view: ClusterView,
  ) {}

  get t(): number {
    return this.view.at;
  }

  node(id: string): NodeView | undefined {
    return this.view.nodes.find((node) => node.id === id);
  }

  get leader(): NodeView | undefined {
    return this.view.nodes.find(({ leads }) => leads);
  }

  /** Whether a configured voter answers this page. */
  isUp(id: string): boolean {
    return this.node(id)?.liveness === 'live';
  }

  /** Events of these types of the last `withinMs`, oldest first; of one node, or of all. */
  events<Type extends EventType>(
    types: readonly Type[],
    withinMs: number,
    node: string | null = null,
  ): Told<Type>[] {
    return this.between(types, this.t - withinMs, this.t, node);
  }

  /** The latest event of these types from a node, if there is one. */
  lastly(types: readonly EventType[], node: string): Proof[] {
    const last = this.between(types, -Infinity, this.t, node).at(-1);
    return last ? [proofOf(last)] : [];
  }

  between<Type extends EventType>(
    types: readonly Type[],
    after: number,
    until: number,
    node: string | null,
  ): Told<Type>[] {
    const nodes = node === null ? this.view.nodes.map(({ id }) => id) : [node];
    const entries = nodes.flatMap((id) => this.history.events.of(id).entries.between(after, until));
    return told(entries, types);
  }

  /** Evidence that a node does not answer: its process event, else its connection. */
  absenceProof(id: string): Proof[] {
    const node = this.node(id);
    const turn = timelineOf(this.history)
      .turns.filter((one) => one.node === id && one.t <= this.t)
      .at(-1);
    if (node?.process && node.process.state !== 'running' && turn && turn.what !== 'started') {
      return [{ kind: 'process', node: id, t: turn.t, what: turn.what, how: turn.how }];
    }
    const link = this.history.nodes.get(id)?.links.at(this.t);
    if (node?.liveness === 'unreachable' && link) return [{ kind: 'link', node: id, ...link }];
    return [];
  }

  /** When a fault began; the present if that is unknown. */
  faultProof(fault: StandingFault): Proof {
    const began = this.between(['fault-injected'], -Infinity, this.t, fault.at)
      .filter(({ event }) => event.id === fault.id)
      .at(-1);
    return { kind: 'fault', node: fault.at, t: began?.t ?? this.t, fault };
  }

  /** The longest delay of a node's event loop that it told of in a time, ms; null when it told none. */
  loopDelayMs(id: string, withinMs: number, until = this.t): number | null {
    const samples = this.history.nodes.get(id)?.metrics.between(until - withinMs, until) ?? [];
    const delays = samples.flatMap(({ sample }) => sample.process.loop.p99 ?? []);
    return delays.length === 0 ? null : Math.max(...delays);
  }
}

export const proofOf = ({ node, t, event }: Told): Proof => ({
  kind: 'event',
  node,
  t,
  text: event.text,
});
