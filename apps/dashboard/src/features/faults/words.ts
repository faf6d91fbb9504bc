import type { FaultEffect } from '@quorate/contract';
import type { Unplaceable } from './logic/plan.js';
import type { Preset } from './logic/presets.js';
import type { Way } from '../../history/faults/ways.js';
import type { WhatIf } from '../../actions/what-if/what-if.js';
import { list } from '../../text/phrases.js';
import { effectInWords, waysInWords } from '../../text/faults-in-words.js';

const presets: Record<Preset, string> = {
  'isolate-leader': 'Isolate the leader',
  split: 'Split majority and minority',
  bridge: 'Bridge',
  'deaf-ear': 'One-way link',
  'flapping-link': 'Flapping link',
  'slow-leader': 'Slow leader',
};

const unplaced: Record<Unplaceable, (ways: readonly Way[]) => string> = {
  'chaos-off': (ways) =>
    `${waysInWords(ways)}: neither node takes faults. Start them with QUORATE_CHAOS=on.`,
  unreachable: (ways) => `${waysInWords(ways)}: neither node answers this page.`,
};

/** Actions with faults, and the strip above every page. */
export const faultWords = {
  effect: effectInWords,
  ways: waysInWords,
  presets,
  linkStates: {
    up: 'up',
    delayed: 'delayed',
    lossy: 'lossy',
    flapping: 'flapping',
    cut: 'cut',
    disconnected: 'not connected',
    down: 'down',
  },
  presetEffects: {
    'isolate-leader':
      'The others elect a new leader. The old one steps down when no quorum answers it.',
    split: 'The leader is on the smaller side: what is written there is never committed.',
    bridge: 'Two halves that cannot reach each other, and one node that reaches both.',
    'deaf-ear':
      'One follower receives nothing, but the others receive its messages. Pre-votes keep it from disturbing the leader.',
    'flapping-link':
      'The link between the leader and one follower is cut and restored again and again.',
    'slow-leader':
      'Each message of the leader arrives 300 ms late: writes take longer, and none is lost.',
  },
  link: {
    from: 'From',
    to: 'To',
    connection: (error: string) => `No connection${error === '' ? '' : `: ${error}`}.`,
    kind: 'Effect',
    kinds: { cut: 'Cut', delay: 'Delay', loss: 'Loss', flap: 'Flap' },
    delayMs: 'Delay, ms',
    lossPercent: 'Loss, %',
    cutMs: 'Cut for, ms',
    wholeMs: 'Restored for, ms',
    bothWays: 'both ways',
  },
  settings: {
    ttls: (seconds: number) => (seconds < 60 ? `${seconds} s` : `${seconds / 60} min`),
  },
  plan: {
    able({ after: { electable, quorum } }: WhatIf): string {
      if (electable.length === 0) {
        return `No node reaches a quorum of ${quorum}: nothing can be written.`;
      }
      return `${list(electable)} ${electable.length === 1 ? 'reaches' : 'reach'} a quorum of ${quorum}: one of them will lead, and writes continue.`;
    },
    leader({ before: { leader }, after }: WhatIf): string {
      if (leader === null) return 'There is no leader now.';
      return after.leader === null
        ? `${leader} leads now and will be cut off: it can no longer commit, and steps down.`
        : `${leader} leads now and keeps its quorum.`;
    },
    unplaced,
    asLink: (way: Way, it: FaultEffect, both: boolean) =>
      `${way.from} ${both ? '↔' : '→'} ${way.to} ${effectInWords(it)}`,
  },
  list: {
    by: (owner: string | null, node: string) =>
      owner === null ? `at ${node}` : `by ${owner}, at ${node}`,
    left: (seconds: number) => (seconds < 60 ? `${seconds} s` : `${Math.ceil(seconds / 60)} min`),
  },
  heal: {
    name: (ways: readonly Way[], it: FaultEffect) =>
      `Heal ${waysInWords(ways)} (${effectInWords(it)})`,
  },
  strip: {
    split: (one: readonly string[], other: readonly string[]) =>
      `${list(other)} ${other.length === 1 ? 'is' : 'are'} cut off from ${list(one)}.`,
    /** @param several whether faults heal at different times */
    next: (left: string, several: boolean) => `${several ? 'the first ' : ''}heals in ${left}`,
  },
};
