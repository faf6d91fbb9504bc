import type { TracedMessage } from '@quorate/contract';

/** A message between two nodes, combined from the reports of both. */
export interface Flight {
  /** Unique in a history. */
  readonly key: string;
  readonly from: string;
  readonly to: string;
  readonly message: TracedMessage;
  /** When it was sent, else when it was received, page time. */
  readonly t: number;
  /** null if the sender did not report it. */
  readonly sentAt: number | null;
  /** null if its arrival was not reported. */
  readonly receivedAt: number | null;
  readonly loss: Loss | null;
  /** The request that it answers; null for a request, or if unknown. */
  readonly answers: Flight | null;
}

/** When and why a message was lost. */
export interface Loss {
  readonly at: number;
  readonly reason: string;
}

/** `unreported`: its arrival was not reported in time, so it is probably lost. */
export type Outcome = 'flying' | 'arrived' | 'lost' | 'unreported';

/** After this time, a message without a reported arrival counts as lost, ms. */
const unreportedAfterMs = 2_000;

export function outcomeAt(flight: Flight, t: number): Outcome {
  const { sentAt, receivedAt, loss } = flight;
  if (loss) return t < loss.at ? 'flying' : 'lost';
  if (receivedAt !== null) return t < receivedAt ? 'flying' : 'arrived';
  return t - (sentAt ?? t) > unreportedAfterMs ? 'unreported' : 'flying';
}

/** Time from sending to receiving, ms; null if unknown. */
export function flightTime({ sentAt, receivedAt }: Flight): number | null {
  return sentAt === null || receivedAt === null ? null : receivedAt - sentAt;
}
