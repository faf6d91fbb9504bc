import type { FaultEffect } from '@quorate/contract';
import type { Majority } from '../../history/cluster/quorum.js';
import { type Way, paired } from '../../history/faults/ways.js';
import { list as listWith, count } from '../phrases.js';

/** `n1, n2 und n3` */
export const list = (words: readonly string[]): string => listWith(words, 'und');

/** `n1 ↔ n2 und n1 → n3` */
export function waysInWords(ways: readonly Way[]): string {
  return list(paired(ways).map(({ from, to, both }) => `${from} ${both ? '↔' : '→'} ${to}`));
}

/** What a fault does to messages. */
export function effectInWords(it: FaultEffect): string {
  switch (it.type) {
    case 'cut':
      return 'getrennt';
    case 'delay':
      return `${it.ms} ms verzögert`;
    case 'loss':
      return `${Math.round(it.chance * 100)} % verloren`;
    case 'flap':
      return `abwechselnd ${seconds(it.cutMs)} getrennt und ${seconds(it.wholeMs)} verbunden`;
  }
}

const seconds = (ms: number): string => `${String(ms / 1_000).replace('.', ',')} s`;

export const faultCount = (number: number): string => count(number, 'Störung', 'Störungen');

/** `2 von 3 Votern` */
export const shareOfVoters = ({ working, voters }: Majority, adjective = ''): string =>
  `${working.length} von ${count(voters.length, `${adjective}Voter`, `${adjective}Votern`)}`;

/** `2 sind nötig` */
export const needed = (quorum: number) => `${quorum} ${quorum === 1 ? 'ist' : 'sind'} nötig`;
