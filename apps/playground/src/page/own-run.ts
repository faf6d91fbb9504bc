// The run of the visitor's own cluster. A tab keeps one, in the format of a link, while it reloads or shows a lesson.
import replays from '@quorate/raft-sim/replay-version.json' with { type: 'json' };
import type { ReadLink } from '../links/link.js';
import { jsonOf } from '../links/packing.js';
import type { Moment } from '../protocol.js';
import { loadFromTab, saveInTab } from './tab-storage.js';

/** A run returns at most this long after its last action, ms: a replay of a night without input would take too long. */
const maxIdleMs = 120_000;

export interface OwnRun {
  readonly link: ReadLink;
  /** 0 if it was paused. */
  readonly speed: number;
}

/** Synchronous, because a page that is being left cannot wait. */
export function saveOwnRun({ seed, fault, actions, until }: Moment, speed: number): void {
  const end = Math.min(until, (actions.at(-1)?.at ?? 0) + maxIdleMs);
  saveInTab('run', jsonOf({ version: replays.version, seed, fault, actions, until: end }));
  saveInTab('speed', String(speed));
}

/** null if this tab has none. */
export async function loadOwnRun(): Promise<OwnRun | null> {
  const json = loadFromTab('run');
  if (json === null) return null;
  const { readUnpacked } = await import('../links/link.js');
  return { link: readUnpacked(json), speed: Number(loadFromTab('speed')) };
}
