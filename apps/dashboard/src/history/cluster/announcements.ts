import { activeFaults } from '../faults/active-faults.js';
import type { ClusterView } from './cluster-view.js';
import { exitInWords, type Liveness } from './observation.js';
import type { Headline } from './verdict.js';

/** A change that screen readers should announce. */
export type Announcement =
  | {
      readonly kind: 'liveness';
      readonly node: string;
      readonly liveness: Liveness;
      readonly how: string | null;
    }
  | { readonly kind: 'leader'; readonly leader: string; readonly term: number }
  | { readonly kind: 'verdict'; readonly headline: Headline }
  /** The number of injected faults has changed. */
  | { readonly kind: 'faults'; readonly count: number };

/** Announces neither the state that the page finds when it opens, nor a time without reports: only what changed meanwhile. */
export class ChangeTracker {
  #lastKnown: ClusterView | null = null;

  next(view: ClusterView): Announcement[] {
    if (view.verdict.health === 'connecting') return [];
    const before = this.#lastKnown ?? view;
    this.#lastKnown = view;
    return announcements(before, view);
  }
}

/** The changes between two views that should be announced. */
export function announcements(before: ClusterView, after: ClusterView): Announcement[] {
  return [
    ...deathsAndReturns(before, after),
    ...leaderChange(before, after),
    ...health(before, after),
    ...faults(before, after),
  ];
}

function deathsAndReturns(before: ClusterView, after: ClusterView): Announcement[] {
  return after.nodes.flatMap(({ id, liveness, process }): Announcement[] => {
    const was = before.nodes.find((node) => node.id === id)?.liveness;
    if (was === undefined || was === liveness) return [];
    if (liveness !== 'live' && was !== 'live') return [];
    const how = liveness === 'dead' && process ? exitInWords(process) : null;
    return [{ kind: 'liveness', node: id, liveness, how }];
  });
}

function leaderChange(
  { leadership: before }: ClusterView,
  { leadership: after }: ClusterView,
): Announcement[] {
  if (!after.confirmed || after.leader === null || after.term === null) return [];
  if (before.confirmed && before.leader === after.leader && before.term === after.term) return [];
  return [{ kind: 'leader', leader: after.leader, term: after.term }];
}

function health({ verdict: before }: ClusterView, { verdict: after }: ClusterView): Announcement[] {
  // The page learns of an expired login only after the disconnection.
  const asksForLogin = after.headline.kind === 'login' && before.headline.kind !== 'login';
  return before.health === after.health && !asksForLogin
    ? []
    : [{ kind: 'verdict', headline: after.headline }];
}

function faults(before: ClusterView, after: ClusterView): Announcement[] {
  const count = activeFaults(after).length;
  return activeFaults(before).length === count ? [] : [{ kind: 'faults', count }];
}
