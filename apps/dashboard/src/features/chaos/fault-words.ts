import type { FaultEffect } from '@quorate/contract';
import type { Unplaceable } from './logic/plan.js';
import type { Preset } from './logic/presets.js';
import type { Way } from '../../history/faults/ways.js';
import type { WhatIf } from '../../actions/what-if/what-if.js';
import { count, list } from '../../i18n/phrases.js';
import { effectInWords, waysInWords } from '../../i18n/en/faults-in-words.js';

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
export const faults = {
  off: 'Faults are switched off: start the nodes with QUORATE_CHAOS=on.',
  effect: effectInWords,
  ways: waysInWords,
  presets,
  noPreset: 'Needs a leader and enough followers.',
  plan: {
    title: 'Preview',
    none: 'Draw a line, click nodes, or choose a preset or a cell. The effect is shown here before you apply it.',
    sides: ({ after: { groups: sides } }: WhatIf) =>
      sides.length < 2
        ? 'All nodes that are up stay connected, directly or through others.'
        : `${sides.map((side) => list(side)).join(' | ')}: no link between these works both ways.`,
    able({ after: { electable: ableToLead, quorum } }: WhatIf): string {
      if (ableToLead.length === 0) {
        return `No node reaches a quorum of ${quorum}: nothing can be written.`;
      }
      return `${list(ableToLead)} ${ableToLead.length === 1 ? 'reaches' : 'reach'} a quorum of ${quorum}: one of them will lead, and writes continue.`;
    },
    leader({ before: { leader }, after }: WhatIf): string {
      if (leader === null) return 'There is no leader now.';
      return after.leader === null
        ? `${leader} leads now and will be cut off: it can no longer commit, and steps down.`
        : `${leader} leads now and keeps its quorum.`;
    },
    unplaced,
    apply: 'Apply',
    applyName: (what: string) => `Apply: ${what}`,
    confirm: (what: string) => `Confirm: ${what}`,
    busy: 'Applying…',
    loses: 'The quorum would be lost: nothing can be written until it heals.',
    asPartition: (one: readonly string[], other: readonly string[]) =>
      `Separate ${list(one)} from ${list(other)}`,
    asLink: (way: Way, it: FaultEffect, both: boolean) =>
      `${way.from} ${both ? '↔' : '→'} ${way.to} ${effectInWords(it)}`,
  },
  list: {
    title: 'Faults in force',
    none: 'No fault is in force.',
    restart: 'A fault ends when its node’s process restarts.',
    by: (owner: string | null, node: string) =>
      owner === null ? `at ${node}` : `by ${owner}, at ${node}`,
    left: (seconds: number) => (seconds < 60 ? `${seconds} s` : `${Math.ceil(seconds / 60)} min`),
  },
  heal: {
    label: 'Heal',
    name: (ways: readonly Way[], it: FaultEffect) =>
      `Heal ${waysInWords(ways)} (${effectInWords(it)})`,
    busy: 'Healing…',
    all: 'Heal all',
    allBusy: 'Healing all…',
    allNone: 'No fault is in force now.',
  },
  isolate: {
    label: 'Isolate',
    name: (node: string) => `Isolate ${node}`,
    confirm: (node: string) => `Confirm isolate ${node}`,
    busy: (node: string) => `Isolating ${node}…`,
  },
  strip: {
    show: 'Show',
    label: 'Faults in force',
    count: (faults: number) => `${count(faults, 'fault')} in force`,
    isolated: (node: string) => `${node} isolated`,
    now: 'These faults are active now; the page below shows the past.',
    by: (owners: readonly string[]) => `by ${list(owners)}`,
    /** @param several whether faults heal at different times */
    next: (left: string, several: boolean) => `${several ? 'the first ' : ''}heals in ${left}`,
  },
};
