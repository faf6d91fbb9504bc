import type { NameSample, StoreEffect } from '@quorate/contract';
import type { Way } from '../../history/faults/ways.js';
import type { Catalogue } from '../../i18n/catalogue.js';
import { effectInWords, list, waysInWords } from '../../i18n/de/phrases.js';
import { integer } from '../../i18n/notation.js';
import { count, groupList, verb } from '../../i18n/phrases.js';
import type { Entries } from './logic/feed-event.js';
import { sidesOf } from './logic/sides.js';

const refusals: Readonly<Record<string, string>> = {
  'stale-term': 'der Term ist vorbei',
  'already-voted': 'in diesem Term schon abgestimmt',
  'log-behind': 'das Log des Kandidaten ist älter',
  'leader-alive': 'es gibt einen Leader',
  blank: 'ein Knoten ohne Cluster stimmt nicht ab',
  'not-a-member': 'der Kandidat wurde entfernt',
};

const stepDowns: Readonly<Record<string, string>> = {
  'higher-term': 'ein anderer Knoten hat einen höheren Term erreicht',
  'lost-quorum': 'keine Mehrheit antwortet ihm',
  removed: 'er ist kein Voter mehr',
  'storage-fault': 'sein Datenträger verweigert das Schreiben',
  transferred: 'er hat die Führung übergeben',
};

export const processChanges = {
  started: 'gestartet',
  stopped: 'beendet',
  killed: 'hart beendet',
  crashed: 'abgestürzt',
  paused: 'angehalten',
  resumed: 'fortgesetzt',
};

/** `n1 folgt`, `n1 und n2 folgen` */
const they = (nodes: readonly string[], one: string, many = one.replace(/e?t$/, 'en')) =>
  `${list(nodes)} ${verb(nodes, one, many)}`;

const entries = ({ from, to }: Entries) =>
  from === to ? `Eintrag ${integer(from)}` : `die Einträge ${integer(from)} bis ${integer(to)}`;

export function where(links: readonly Way[]): string {
  const sides = sidesOf(links);
  return sides ? `zwischen ${groupList(sides, 'und')}` : `auf ${waysInWords(links)}`;
}

function named(noun: 'Schlüssel' | 'Lock' | 'Lease', { first, more }: NameSample): string {
  const names = first.map((name) => (noun === 'Lease' ? name : `„${name}“`));
  return `${noun === 'Schlüssel' ? noun : verb(first, noun, `${noun}s`)} ${list(more === 0 ? names : [...names, `${integer(more)} weitere`])}`;
}

function storeChange({ type, names, holder, keys, locks }: StoreEffect): string {
  const form = (one: string, many: string) => verb(names.first, one, many);
  const [wird, expires] = [form('wird', 'werden'), form('läuft ab', 'laufen ab')];
  if (type === 'set') return `${named('Schlüssel', names)} ${wird} geschrieben.`;
  if (type === 'remove') return `${named('Schlüssel', names)} ${wird} gelöscht.`;
  if (type === 'expire') return `${named('Schlüssel', names)} ${expires}.`;
  if (type === 'unlock') return `${named('Lock', names)} ${form('ist', 'sind')} frei.`;
  if (type === 'lock') {
    if (!holder) return `${named('Lock', names)} ${form('wechselt', 'wechseln')} den Inhaber.`;
    return `${named('Lock', names)} geht an ${holder.value ? `„${holder.value}“ mit ` : ''}Lease ${holder.lease}.`;
  }
  const lost = [
    keys?.first.length && named('Schlüssel', keys),
    locks?.first.length && named('Lock', locks),
  ].filter((part) => typeof part === 'string');
  const ends = type === 'lease-expired' ? expires : `${wird} widerrufen`;
  return `${named('Lease', names)} ${ends}${lost.length === 0 ? '' : `, und damit ${list(lost)}`}.`;
}

const sentences: Catalogue['events']['sentences'] = {
  process: ({ nodes, what, how }) =>
    `${what === 'crashed' ? they(nodes, 'ist', 'sind') : they(nodes, 'wurde', 'wurden')} ${processChanges[what]}${how === null ? '' : ` (${how})`}.`,
  fault: ({ links, effect, owner }) =>
    `Das Netz ${where(links)} ${effect.type === 'cut' ? 'ist getrennt' : `ist gestört: ${effectInWords(effect)}`}${owner === null ? '' : ` (von ${owner})`}.`,
  healed: ({ links }) => `Das Netz ${where(links)} ist wieder in Ordnung.`,
  disconnected: ({ links }) => `Das Netz ${where(links)} hat keine Verbindung mehr.`,
  reconnected: ({ links }) => `Das Netz ${where(links)} ist wieder verbunden.`,
  timeout({ nodes, leader, cause, preVote }) {
    const asks = preVote
      ? ` und ${verb(nodes, 'fragt', 'fragen')}, ob eine Wahl zu gewinnen wäre`
      : '';
    if (cause === 'transfer') {
      return `${they(nodes, 'soll', 'sollen')} übernehmen; dafür ist kein Pre-Vote nötig.`;
    }
    if (cause === 'asked') return `${they(nodes, 'soll', 'sollen')} kandidieren${asks}.`;
    if (cause === 'disconnected') {
      return `${they(nodes, 'verliert')} die Verbindung zu ${leader ?? 'dem Leader'}${asks}.`;
    }
    return `${they(nodes, 'wartet')} bis zum Timeout auf ${leader ?? 'einen Leader'}${asks}.`;
  },
  campaign: ({ nodes, term, afterPreVote }) =>
    `${afterPreVote ? 'Eine Mehrheit antwortet mit Ja. ' : ''}${they(nodes, 'beginnt')} Term ${term} und ${verb(nodes, 'bittet', 'bitten')} um Stimmen.`,
  vote: ({ nodes, candidate, refusal }) =>
    refusal === null
      ? `${they(nodes, 'stimmt')} für ${candidate}.`
      : `${they(nodes, 'lehnt')} ${candidate} ab: ${refusals[refusal] ?? refusal}.`,
  won: ({ nodes, term, votes }) =>
    `${they(nodes, 'wird', 'werden')} mit ${count(votes, 'Stimme', 'Stimmen')} Leader in Term ${term}.`,
  'not-elected': ({ nodes }) => `${they(nodes, 'wird', 'werden')} nicht gewählt.`,
  handover: ({ nodes, peer }) => `${list(nodes)} übergibt die Führung an ${peer}.`,
  'stepped-down': ({ nodes, reason }) =>
    `${they(nodes, 'tritt', 'treten')} zurück: ${stepDowns[reason] ?? reason}.`,
  follows: ({ nodes, leader }) => `${they(nodes, 'folgt')} ${leader}.`,
  appended: (it) => `${they(it.nodes, 'hängt')} ${entries(it)} an.`,
  stored: (it) => `${they(it.nodes, 'speichert', 'speichern')} ${entries(it)}.`,
  'caught-up': (it) => `${they(it.nodes, 'holt')} ${entries(it)} nach.`,
  truncated: (it) =>
    `${they(it.nodes, 'entfernt')} ${entries(it)}: Das Log des Leaders weicht dort ab.`,
  committed: (it) =>
    `${it.joint ? 'Mehrheiten der bisherigen und der neuen Voter haben' : 'Eine Mehrheit hat'} ${entries(it)}: ${they(it.nodes, 'committet')} ${it.from === it.to ? 'ihn' : 'sie'}.`,
  effect: ({ effect }) => storeChange(effect),
  members({ added, removed, promoted, demoted, joint }) {
    const changes = [
      [added, 'aufgenommen'],
      [promoted, 'Voter'],
      [demoted, 'Learner'],
      [removed, 'entfernt'],
    ] as const;
    const parts = changes
      .filter(([ids]) => ids.length > 0)
      .map(([ids, what]) => `${they(ids, 'wird', 'werden')} ${what}`);
    return `${parts.join('; ')}.${joint ? ' Vorerst entscheiden bisherige und neue Voter gemeinsam.' : ''}`;
  },
  'joint-ended': () => 'Die gemeinsame Konfiguration endet: Die neuen Voter entscheiden allein.',
  'snapshot-taken': ({ nodes }) => `${they(nodes, 'erstellt')} einen Snapshot.`,
  'snapshot-sending': ({ nodes, peer }) =>
    `${peer} braucht Einträge, die nicht mehr im Log sind: ${they(nodes, 'sendet')} einen Snapshot.`,
  'snapshot-installed': ({ nodes, index }) =>
    `${they(nodes, 'holt')} mit dem Snapshot bis Eintrag ${integer(index)} auf.`,
  gap: ({ nodes, missing }) =>
    `Lücke: ${count(missing, 'Ereignis', 'Ereignisse')} von ${list(nodes)}.`,
  logged: ({ nodes, text }) => `${nodes.join(', ')}: ${text}`,
};

export const events: Catalogue['events'] = {
  title: 'Was geschieht',
  sentences,
  refusals,
  stepDowns,
  details: 'Details',
  pause: 'Festhalten',
  repeats: (times, last) => `${integer(times)}-mal, zuletzt um ${last}`,
  goTo: (time) => `Den Cluster um ${time} zeigen`,
  none: 'Noch ist nichts geschehen.',
  limited: 'Ältere Ereignisse fehlen hier. Wählen Sie ihren Zeitraum auf der Zeitleiste.',
};
