import type { NameSample, StoreEffect } from '@quorate/contract';
import type { History } from '../../../history/history.js';
import { timelineOf } from '../../../history/timeline/timeline.js';
import { list, verb } from '../../../text/phrases.js';
import { oneLine, visible } from '../../../text/visible.js';
import { burstsOf, type FeedLine, lineOf } from './line.js';
import { type Effect, effectsOf, merged } from '../../../history/store-effects.js';

/** Effects of one type that follow each other within this time have one line, ms. */
const burstMs = 1_500;

/**
 * What the entries have done to keys, locks, leases and states, or their labels, as the leader of
 * that time has reported it.
 */
export function storeLines(history: History, until: number): FeedLine[] {
  const effects = timelineOf(history).tenures.flatMap(({ node, from, to }) =>
    effectsOf(history.of(node), from, Math.min(until, to ?? until)),
  );
  const types = new Set(effects.map(({ effect }) => effect.type));
  return [...types].flatMap((type) => {
    const ofType = effects.filter(({ effect }) => effect.type === type);
    return burstsOf(ofType, burstMs, () => type).map((burst) => {
      const text = inWords(burst.map(({ effect }) => effect).reduce(merged));
      return { ...lineOf(burst, 'store', text), since: burst[0].since };
    });
  });
}

/** A label can be a whole command, which would move the other events out of sight. */
const shortLabel = (label: string) => oneLine(label).replace(/(?<=^.{48}).{2,}/su, '…');

/** `key “a”`, `keys “a”, “b”, “c” and others`. `more` counts repeats too, so it is not shown. */
function named(noun: string, { first, more }: NameSample): string {
  const shown = noun === 'Command' ? shortLabel : visible;
  const names = first.map((name) => (noun === 'Lease' ? name : `“${shown(name)}”`));
  const all = more === 0 ? names : [...names, 'others'];
  return `${verb(first, noun, `${noun}s`)} ${list(all)}`;
}

function inWords(effect: Effect): string {
  const { names } = effect;
  const was = verb(names.first, 'was', 'were');
  switch (effect.type) {
    case 'action':
      return `${named('Action', names)} ran`;
    // The state machine may still have rejected the command.
    case 'command':
      return `${named('Command', names)} ${was} committed`;
    case 'set':
      return `${named('Key', names)} ${was} written`;
    case 'remove':
      return `${named('Key', names)} ${was} deleted`;
    case 'expire':
      return `${named('Key', names)} expired`;
    case 'unlock':
      return `${named('Lock', names)} ${was} released`;
    case 'lock': {
      const { holder } = effect;
      if (!holder) return `${named('Lock', names)} changed holders`;
      return `${named('Lock', names)} ${was} acquired by ${holder.value ? `“${holder.value}” with ` : ''}lease ${holder.lease}`;
    }
    case 'lease-expired':
      return `${named('Lease', names)} expired${endedWith(effect)}`;
    case 'lease-revoked':
      return `${named('Lease', names)} ${was} revoked${endedWith(effect)}`;
  }
}

function endedWith({ keys, locks }: StoreEffect): string {
  const lost = [
    ...(keys?.first.length ? [named('key', keys)] : []),
    ...(locks?.first.length ? [named('lock', locks)] : []),
  ];
  return lost.length === 0 ? '' : `, along with ${list(lost)}`;
}
