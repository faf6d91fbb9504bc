import type { EventType, NodeStatus } from '@quorate/contract';
import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import type { NodeView } from '../../../history/cluster/node-view.js';
import { reachability } from '../../../history/faults/reachability.js';
import type { ActiveFault } from '../../../history/faults/active-faults.js';
import type { History } from '../../../history/history.js';
import { timelineOf } from '../../../history/timeline/timeline.js';
import { type ReportedEvent, eventsOfType } from '../../../history/timeline/reported-event.js';
import type { Explanation, Proof } from './answer.js';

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

  get leader(): NodeStatus | null {
    return this.view.nodes.find(({ leads }) => leads)?.status ?? null;
  }

  /** Events of these types of the last `withinMs`, oldest first; of one node, or of all. */
  events<Type extends EventType>(
    types: readonly Type[],
    withinMs: number,
    node: string | null = null,
  ): ReportedEvent<Type>[] {
    return this.between(types, this.t - withinMs, this.t, node);
  }

  /** The latest event of these types from a node, if there is one. */
  latest(types: readonly EventType[], node: string): Proof[] {
    const last = this.between(types, -Infinity, this.t, node).at(-1);
    return last ? [proofOf(last)] : [];
  }

  between<Type extends EventType>(
    types: readonly Type[],
    after: number,
    until: number,
    node: string | null,
  ): ReportedEvent<Type>[] {
    const nodes = node === null ? this.view.nodes.map(({ id }) => id) : [node];
    const entries = nodes.flatMap((id) => this.history.events.of(id).entries.between(after, until));
    return eventsOfType(entries, types);
  }

  /** Evidence that a node does not answer: its process event, else its connection. */
  ofAbsence(id: string): Proof[] {
    const node = this.node(id);
    const change = timelineOf(this.history)
      .processEvents.filter((one) => one.node === id && one.t <= this.t)
      .at(-1);
    if (node?.process && node.process.state !== 'running' && change && change.what !== 'started') {
      return [{ kind: 'process', node: id, t: change.t, what: change.what, how: change.how }];
    }
    const link = this.history.nodes.get(id)?.links.at(this.t);
    if (node?.liveness === 'unreachable' && link) return [{ kind: 'link', node: id, ...link }];
    return [];
  }

  /** The injected faults between two groups of nodes; without any, the errors of their connections. */
  ofLinks(
    one: readonly string[],
    other: readonly string[],
  ): Pick<Explanation, 'proofs' | 'remedies'> {
    const joins = (from: string, to: string) => one.includes(from) && other.includes(to);
    const links = reachability(this.view).filter(
      ({ from, to }) => joins(from, to) || joins(to, from),
    );
    const faults = [...new Set(links.flatMap((link) => link.faults))];
    if (faults.length > 0) return this.ofFaults(faults);
    const proofs = links
      .filter(({ error }) => error !== null)
      .flatMap(
        ({ from, to }) =>
          this.events(['peer-disconnected'], Infinity, from).findLast(
            ({ event }) => event.peer === to,
          ) ?? [],
      )
      .map(proofOf);
    return { proofs, remedies: [] };
  }

  ofFaults(faults: readonly ActiveFault[]): Pick<Explanation, 'proofs' | 'remedies'> {
    return {
      proofs: faults.map((fault) => {
        const began = this.events(['fault-injected'], Infinity, fault.at).findLast(
          ({ event }) => event.id === fault.id,
        );
        return { kind: 'fault', node: fault.at, t: began?.t ?? this.t, fault };
      }),
      remedies: faults.length > 3 ? ['heal-all'] : faults.map(({ key }) => `heal:${key}`),
    };
  }

  /** What a leader reports about these followers. */
  ofProgress({ id: node, peers }: NodeStatus, followers: readonly string[]): Proof[] {
    return peers
      .filter(({ id }) => followers.includes(id))
      .map((progress) => ({ kind: 'progress', node, t: this.t, progress }));
  }

  /** The longest delay of a node's event loop within a time, ms. */
  loopDelayMs(id: string, withinMs: number, until = this.t): number {
    const samples = this.history.nodes.get(id)?.metrics.between(until - withinMs, until) ?? [];
    return Math.max(0, ...samples.map(({ sample }) => sample.process.loop.p99 ?? 0));
  }
}

export const proofOf = ({ node, t, event }: ReportedEvent): Proof => ({
  kind: 'event',
  node,
  t,
  text: event.text,
});
