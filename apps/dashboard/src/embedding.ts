import type { LogEntry, TracedMessage } from '@quorate/contract';
import { type Component, getContext } from 'svelte';

/** A message in a simulated network. Times are those of `Backend.now`. */
export interface MessageInFlight {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly message: TracedMessage;
  readonly sentAt: number;
  /** When it arrives, or would have arrived. */
  readonly arrivesAt: number;
  /** From this time on it is drawn as lost, for as long as it is listed; null unless it is lost. */
  readonly lostAt: number | null;
}

/** What only a simulation knows and can do. The page reads it for each frame that it draws. */
export interface Simulation {
  /** Whether its time is stopped. */
  readonly isStopped: boolean;
  readonly messages: readonly MessageInFlight[];
  /** When the node's election timer runs out, by `Backend.now`; null if none runs. */
  electionAt(node: string): number | null;
  /** The content of an entry, also of a node that is down; null if unknown. With a planted fault, nodes may disagree. */
  entry(index: number, term: number, node: string): LogEntry | null;
  /** Shows the fields of a message. */
  openMessage(id: number): void;
  expireTimer(node: string): void;
}

/** The time of a simulated cluster, which the time bar runs, stops and steps. */
export interface SimulatedClock {
  readonly isPaused: boolean;
  /** While the past of a run is being replayed, the user can only watch. */
  readonly replaying: boolean;
  /** The speed while time runs; 1 is real time. */
  speed: number;
  /** 0 stops time. */
  setSpeed(speed: number): void;
  step(): void;
}

/** What a program that embeds the dashboard adds to it. Each member may be a reactive getter. */
export interface Embedding {
  /** Shown on the Cluster page beside the ring and the logs, and below them on a phone. */
  readonly panel?: Component | null;
  /** Shown in place of `TimeBar` on all pages, to add controls to it. */
  readonly timeBar?: Component;
  readonly clock?: SimulatedClock;
  /** Replaces the Cluster page, and hides the navigation and the verdict. */
  readonly page?: Component | null;
  /** Damage that no node can know of. It replaces the verdict. */
  readonly alarm?: string | null;
  readonly simulation?: Simulation | undefined;
}

export const embeddingKey = Symbol('embedding');

/** Empty unless the dashboard is embedded. */
export const useEmbedding = (): Embedding => getContext<Embedding | undefined>(embeddingKey) ?? {};
