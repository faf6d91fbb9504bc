import type { LogEntry, TracedMessage } from '@quorate/contract';
import { type Component, getContext } from 'svelte';

/** What a pointer points at. */
export type Target =
  | { readonly kind: 'node' | 'timer'; readonly node: string }
  | { readonly kind: 'entry'; readonly node: string; readonly index: number }
  /** The newest message on this link, or the link if it carries none. `type` is for example `vote-response`. */
  | {
      readonly kind: 'message';
      readonly from: string;
      readonly to: string;
      readonly type?: string;
    };

/** Highlights a part of the ring or the logs. */
export type Pointer = Target & {
  /** At most about 35 characters. Without one, the target is only highlighted. */
  readonly label?: string | undefined;
  readonly tone?: 'good' | 'bad' | undefined;
};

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
  dropMessage(id: number): void;
  expireTimer(node: string): void;
}

/** What a program that embeds the dashboard adds to it. Each member may be a reactive getter. */
export interface Embedding {
  /** Shown on the Cluster page beside the ring and the logs, and below them on a phone. */
  readonly panel?: Component | null;
  /** Replaces the time bar and its shortcuts on all pages. */
  readonly timeBar?: Component;
  readonly pointers?: readonly Pointer[];
  /** Hides the controls that change the cluster, and gives their room to the panel. */
  readonly guided?: boolean;
  /** Damage that no node can know of. It replaces the verdict. */
  readonly alarm?: string | null;
  readonly simulation?: Simulation | undefined;
}

export const embeddingKey = Symbol('embedding');

/** Empty unless the dashboard is embedded. */
export const useEmbedding = (): Embedding => getContext<Embedding | undefined>(embeddingKey) ?? {};
