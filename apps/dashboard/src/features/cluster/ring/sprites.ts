import type { TracedMessage } from '@quorate/contract';
import type { MessageInFlight } from '../../../embedding.js';
import type { FlightLog } from '../../../history/flights/flight-log.js';
import type { Flight } from '../../../history/flights/flight.js';
import { kindOf } from '../../../history/flights/message-kind.js';
import { along, clamp, dividerBetween, laneOf, type Layout, type Point } from './layout.js';
import { linkOf } from './traffic.js';

/** A message as it is drawn at one moment. */
export interface Sprite {
  /** The key of a traced flight, or the id of a simulated message. */
  readonly id: string | number;
  readonly from: string;
  readonly to: string;
  readonly message: TracedMessage;
  /** How far it has travelled, 0 to 1. */
  readonly share: number;
  readonly isLost: boolean;
}

/** A traced message is visible for at least this long on the screen, ms: a real one takes less than 1 ms. */
const minVisibleMs = 350;
/** A simulated message without an arrival is drawn for at most this long, ms of the cluster's time. */
const simulatedLossMs = 30;

interface Viewing {
  /** Leaves most heartbeats out. A stopped ring has all, because the user steps through them. */
  readonly isMoving?: boolean;
  /** Draws each message that arrived at its true times, as the present of a simulation does. */
  readonly isSimulated?: boolean;
}

/** The traced messages at a time, oldest first. A lost one travels half the way, and stays there for a moment. */
export function tracedSprites(
  flights: FlightLog,
  t: number,
  speed: number,
  { isMoving, isSimulated }: Viewing = {},
): Sprite[] {
  const minMs = Math.min(minVisibleMs * speed, isSimulated ? simulatedLossMs : Infinity);
  const roundTripMs = 2 * minMs;
  const recent = flights.all.between(t - flights.longestMs - 2 * roundTripMs, t + minMs);
  const shown = isMoving && !isSimulated ? withSparseHeartbeats(recent, roundTripMs) : recent;
  return shown.flatMap((flight) => {
    const [start, end] = isSimulated
      ? [flight.t, flight.receivedAt ?? flight.t + minMs]
      : [departure(flight, minMs), arrival(flight, minMs)];
    if (t < start || t > end || start === end) return [];
    const share = (t - start) / (end - start);
    const { key: id, from, to, message, loss } = flight;
    const isLost = loss !== null && share >= 0.5;
    return { id, from, to, message, share: isLost ? 0.5 : share, isLost };
  });
}

/** Keeps the first heartbeat of each link in each period, with its response. Slowed down, all of them would hide the writes. */
function withSparseHeartbeats(flights: readonly Flight[], periodMs: number): Flight[] {
  const firsts = new Map<string, Flight>();
  return flights.filter((flight) => {
    if (kindOf(flight.message) !== 'heartbeat') return true;
    const request = flight.answers ?? flight;
    const period = `${linkOf(request.from, request.to)} ${Math.floor(request.t / periodMs)}`;
    if (!firsts.has(period)) firsts.set(period, request);
    return firsts.get(period) === request;
  });
}

/** An answer waits until its request has arrived on the screen. */
function departure({ t, sentAt, answers }: Flight, minMs: number): number {
  if (sentAt === null) return t - minMs;
  return answers ? Math.max(t, arrival(answers, minMs)) : t;
}

function arrival(flight: Flight, minMs: number): number {
  return Math.max(flight.receivedAt ?? flight.t, departure(flight, minMs) + minMs);
}

/** The messages of a simulation, exactly where they are. */
export function simulatedSprites(messages: readonly MessageInFlight[], t: number): Sprite[] {
  return messages.map(({ sentAt, arrivesAt, lostAt, ...sprite }) => ({
    ...sprite,
    share: clamp((Math.min(t, lostAt ?? t) - sentAt) / (arrivesAt - sentAt || 1), 0, 1),
    isLost: lostAt !== null && lostAt <= t,
  }));
}

/** Where a message is; null if one of its nodes is not drawn. On a cut link, it does not cross the divider. */
export function positionOf(sprite: Sprite, layout: Layout, isCut: boolean): Point | null {
  const lane = laneOf(layout, sprite.from, sprite.to);
  if (!lane) return null;
  const [from, to] = lane;
  const divider = dividerBetween(layout, sprite.from, sprite.to);
  if (!isCut || divider === null) return along(from, to, sprite.share);
  const crossing = (divider - from.x) / (to.x - from.x);
  return along(from, to, sprite.isLost ? crossing : Math.min(sprite.share, crossing));
}
