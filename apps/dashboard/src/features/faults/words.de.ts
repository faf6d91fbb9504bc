import type { WhatIf } from '../../actions/what-if/what-if.js';
import type { Catalogue } from '../../i18n/catalogue.js';
import { list, effectInWords, waysInWords } from '../../i18n/de/phrases.js';

export const faults: Catalogue['faults'] = {
  off: 'Störungen sind ausgeschaltet: Starten Sie die Knoten mit QUORATE_CHAOS=on.',
  linkStates: {
    up: 'verbunden',
    delayed: 'verzögert',
    lossy: 'mit Verlusten',
    flapping: 'instabil',
    cut: 'getrennt',
    disconnected: 'nicht verbunden',
    down: 'läuft nicht',
  },
  effect: effectInWords,
  ways: waysInWords,
  link: {
    from: 'Von',
    to: 'An',
    connection: (error) => `Nicht verbunden${error === '' ? '' : `: ${error}`}.`,
    kind: 'Wirkung',
    kinds: { cut: 'Trennen', delay: 'Verzögern', loss: 'Verlieren', flap: 'Abwechseln' },
    delayMs: 'Verzögerung, ms',
    lossPercent: 'Verlust, %',
    cutMs: 'Getrennt für, ms',
    wholeMs: 'Verbunden für, ms',
    bothWays: 'beide Richtungen',
  },
  presets: {
    'isolate-leader': 'Leader isolieren',
    split: 'Mehrheit und Minderheit trennen',
    bridge: 'Brücke',
    'deaf-ear': 'Verbindung in nur einer Richtung',
    'flapping-link': 'Instabile Verbindung',
    'slow-leader': 'Langsamer Leader',
  },
  presetEffects: {
    'isolate-leader':
      'Die anderen wählen einen neuen Leader. Der alte tritt zurück, wenn ihm kein Quorum antwortet.',
    split: 'Der Leader ist auf der kleineren Seite: Was dort geschrieben wird, wird nie committet.',
    bridge: 'Zwei Hälften, die einander nicht erreichen, und ein Knoten, der beide erreicht.',
    'deaf-ear':
      'Ein Follower empfängt nichts, aber die anderen empfangen seine Nachrichten. Wegen der Pre-Votes stört er den Leader nicht.',
    'flapping-link':
      'Die Verbindung zwischen dem Leader und einem Follower wird immer wieder getrennt und hergestellt.',
    'slow-leader':
      'Jede Nachricht des Leaders kommt 300 ms später an: Schreiben dauert länger, nichts geht verloren.',
  },
  noPreset: 'Dafür sind ein Leader und genügend Follower nötig.',
  split: 'Netzwerk teilen',
  others: 'Andere Störungen',
  oneLink: 'Eine Verbindung trennen, verzögern oder stören',
  plan: {
    how: 'Ein Klick auf einen Knoten bringt ihn auf die andere Seite.',
    able({ after: { electable, quorum } }: WhatIf): string {
      if (electable.length === 0) {
        return `Kein Knoten erreicht ein Quorum von ${quorum}: Schreiben ist nicht möglich.`;
      }
      return `${list(electable)} ${electable.length === 1 ? 'erreicht' : 'erreichen'} ein Quorum von ${quorum}: Einer davon wird Leader, und Schreiben bleibt möglich.`;
    },
    leader({ before: { leader }, after }: WhatIf): string {
      if (leader === null) return 'Es gibt jetzt keinen Leader.';
      return after.leader === null
        ? `${leader} ist jetzt der Leader und wird getrennt: Er kann nichts mehr committen und tritt zurück.`
        : `${leader} ist jetzt der Leader und behält sein Quorum.`;
    },
    unplaced: {
      'chaos-off': (ways) =>
        `${waysInWords(ways)}: Keiner der beiden Knoten nimmt Störungen an. Starten Sie sie mit QUORATE_CHAOS=on.`,
      unreachable: (ways) =>
        `${waysInWords(ways)}: Keiner der beiden Knoten antwortet dieser Seite.`,
    },
    apply: 'Anwenden',
    applyName: (what) => `Anwenden: ${what}`,
    confirm: (what) => `Bestätigen: ${what}`,
    busy: 'Wird angewendet …',
    asPartition: (one, other) => `${list(one)} von ${list(other)} trennen`,
    asLink: (way, it, both) => `${way.from} ${both ? '↔' : '→'} ${way.to} ${effectInWords(it)}`,
  },
  settings: {
    ttl: 'Endet automatisch nach',
    ttls: (seconds) => (seconds < 60 ? `${seconds} s` : `${seconds / 60} min`),
  },
  list: {
    by: (owner, node) => (owner === null ? `auf ${node}` : `von ${owner}, auf ${node}`),
    left: (seconds) => (seconds < 60 ? `${seconds} s` : `${Math.ceil(seconds / 60)} min`),
  },
  heal: {
    label: 'Beheben',
    name: (ways, it) => `${waysInWords(ways)} beheben (${effectInWords(it)})`,
    busy: 'Wird behoben …',
    all: 'Alle beheben',
    allBusy: 'Alle werden behoben …',
    allNone: 'Jetzt ist keine Störung aktiv.',
  },
  isolate: {
    label: 'Isolieren',
    name: (node) => `${node} isolieren`,
    confirm: (node) => `${node} wirklich isolieren`,
    busy: (node) => `${node} wird isoliert …`,
  },
  strip: {
    partition: 'Absichtliche Partition.',
    split: (one, other) =>
      `${list(other)} ${other.length === 1 ? 'ist' : 'sind'} von ${list(one)} getrennt.`,
    show: 'Jede Störung anzeigen',
    label: 'Aktive Störungen',
    now: 'Diese Störungen sind jetzt aktiv; die Seite unten zeigt die Vergangenheit.',
    by: (owners) => `von ${list(owners)}`,
    next: (left, several) => `${several ? 'die erste ' : ''}endet in ${left}`,
  },
};
