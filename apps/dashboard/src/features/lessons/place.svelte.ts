import { createContext } from 'svelte';
import type { Cluster } from '../../state/cluster.svelte.js';
import type { Cast, Mark } from './scene.js';

/** Where a visitor is in the lessons. */
export interface Place {
  /** Id of the lesson; null while the list of all lessons is shown. */
  readonly lesson: string | null;
  /** Number of steps whose goal is reached. */
  readonly step: number;
  /** The position, in the lesson, of the chosen answer to the question of each step. */
  readonly answers: Readonly<Record<number, number>>;
  /** null until the cluster is ready for the lesson. */
  readonly cast: Cast | null;
  /** The cluster when the present step began. */
  readonly mark: Mark | null;
}

export const noLesson: Place = { lesson: null, step: 0, answers: {}, cast: null, mark: null };

const key = 'quorate.lessons';

/**
 * The place in the lessons; null while they are closed. This browser tab keeps it, as long as the cluster is likely to be
 * the same. The page loads this file at its start, and the lessons themselves when they are opened.
 */
export class PlaceKeeper {
  #place = $state.raw<Place | null>(stored());
  /** Lessons write keys and break the cluster, so they are not offered on one that runs elsewhere. */
  readonly isOffered = $derived.by(() => {
    const { nodes } = this.cluster.present;
    return nodes.length === 0 || nodes.some(({ process }) => process !== null);
  });

  constructor(private readonly cluster: Cluster) {}

  get place(): Place | null {
    return this.isOffered ? this.#place : null;
  }

  set place(place: Place | null) {
    this.#place = place;
    try {
      if (place === null) sessionStorage.removeItem(key);
      else sessionStorage.setItem(key, JSON.stringify(place));
    } catch {
      // A browser that forbids storage forgets the place when the page is reloaded.
    }
  }

  readonly open = (): void => {
    this.place ??= noLesson;
  };

  readonly close = (): void => {
    this.place = null;
  };
}

export const [usePlaceKeeper, providePlaceKeeper] = createContext<PlaceKeeper>();

function stored(): Place | null {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? 'null') as Place | null;
  } catch {
    return null;
  }
}
