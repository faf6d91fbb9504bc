// The runs that a tab keeps, in the format of a link, while it reloads or shows something else.
import replays from '@quorate/raft-sim/replay-version.json' with { type: 'json' };
import type { ReadLink } from '../links/link.js';
import { jsonOf } from '../links/packing.js';
import type { Moment } from '../protocol.js';
import { loadFromTab, saveInTab } from './tab-storage.js';

/** A run returns at most this long after its last action, ms: a replay of a night without input would take too long. */
const maxIdleMs = 120_000;

/**
 * A tab keeps the visitor's own run, and beside it a numbered copy of each link that they change.
 */
export type Slot = 'own' | number;

/** Slow enough to see a message travel, and fast enough to wait for an election. */
export const initialSpeed = 1 / 5;

export interface Pace {
  /** The speed while time runs; 1 is real time. */
  readonly speed: number;
  readonly isPaused: boolean;
}

export interface OwnRun {
  readonly link: ReadLink;
  readonly pace: Pace;
}

/** The first copy has no number in its names, because 0.18 has stored only that one. */
const nameIn = (slot: Slot, name: string) =>
  slot === 'own' ? name : `continued${slot === 1 ? '' : slot}.${name}`;

export const hasRun = (slot: Slot): boolean => loadFromTab(nameIn(slot, 'run')) !== null;

/** Random, so that the address of a copy never names another run in another tab. */
export const freeSlot = (): number => 2 + Math.floor(Math.random() * 1e9);

/** The slot of the run that the visitor has seen last. A lesson or a puzzle returns to it. */
export const lastSlot = (): Slot => Number(loadFromTab('last-slot')) || 'own';

/** Synchronous, because a page that is being left cannot wait. */
export function saveOwnRun(slot: Slot, moment: Moment, { speed, isPaused }: Pace): void {
  const { seed, fault, actions } = moment;
  const until = Math.min(moment.until, (actions.at(-1)?.at ?? 0) + maxIdleMs);
  saveInTab(nameIn(slot, 'run'), jsonOf({ version: replays.version, seed, fault, actions, until }));
  saveInTab(nameIn(slot, 'speed'), String(isPaused ? 0 : speed));
  saveInTab(nameIn(slot, 'chosen-speed'), String(speed));
  saveInTab('last-slot', String(slot));
}

/** null if this tab has none. */
export async function loadOwnRun(slot: Slot): Promise<OwnRun | null> {
  const json = loadFromTab(nameIn(slot, 'run'));
  if (json === null) return null;
  const { readUnpacked } = await import('../links/link.js');
  const speed = Number(loadFromTab(nameIn(slot, 'speed')));
  const chosen = Number(loadFromTab(nameIn(slot, 'chosen-speed')));
  const pace = { speed: speed || chosen || initialSpeed, isPaused: !speed };
  return { link: readUnpacked(json), pace };
}
