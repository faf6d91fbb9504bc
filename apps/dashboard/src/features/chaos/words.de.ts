import type { WhatIf } from '../../actions/what-if/what-if.js';
import type { Catalogue } from '../../i18n/catalogue.js';
import { list, effectInWords, waysInWords, faultCount } from '../../i18n/de/phrases.js';

export const chaos: Catalogue['chaos'] = {
  lead: 'Trennen Sie Verbindungen, verzögern oder verwerfen Sie Nachrichten, und sehen Sie, wie Raft reagiert.',
  off: 'Störungen sind ausgeschaltet: Starten Sie die Knoten mit QUORATE_CHAOS=on.',
  someOff: (nodes) =>
    `${list(nodes)} ${nodes.length === 1 ? 'nimmt' : 'nehmen'} keine Störungen an: ohne QUORATE_CHAOS=on gestartet.`,
  noNodes: 'Es gibt noch keinen Cluster. Eine Partition braucht mindestens zwei Mitglieder.',
  passages: {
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
  matrix: {
    title: 'Wer wen erreicht',
    caption:
      'Zeilen senden, Spalten empfangen. Wählen Sie eine Zelle, um diese Verbindung zu ändern.',
    amount: (it) => {
      if (it.type === 'delay') return `+${it.ms} ms`;
      return it.type === 'loss' ? `${Math.round(it.chance * 100)} %` : '';
    },
    corner: '↓ an →',
    cell: ({ from, to }, passage, faults) =>
      [`${from} an ${to}: ${passage}`, ...faults.map(effectInWords)].join(', '),
    legend: 'Zeichen',
  },
  link: {
    title: (from, to) => `Die Verbindung ${from} → ${to}`,
    none: 'Keine Störung auf dieser Verbindung.',
    connection: (error) => `Nicht verbunden${error === '' ? '' : `: ${error}`}.`,
    kind: 'Wirkung',
    kinds: { cut: 'Trennen', delay: 'Verzögern', loss: 'Verlieren', flap: 'Abwechseln' },
    delayMs: 'Verzögerung, ms',
    lossPercent: 'Verlust, %',
    cutMs: 'Getrennt für, ms',
    wholeMs: 'Verbunden für, ms',
    direction: 'Richtung',
    oneWay: (from, to) => `${from} → ${to}`,
    bothWays: 'beide Richtungen',
    close: 'Schließen',
  },
  partition: {
    title: 'Partition',
    how: 'Ziehen Sie eine Linie durch den Ring, oder klicken Sie auf Knoten, um sie auf die andere Seite zu verschieben.',
    ring: 'Zu trennende Knoten',
    side: 'Seite',
    clear: 'Verwerfen',
    presets: 'Vorlagen',
  },
  presets: {
    'isolate-leader': 'Leader isolieren',
    split: 'Mehrheit und Minderheit trennen',
    bridge: 'Brücke',
    'deaf-ear': 'Verbindung in nur einer Richtung',
    'flapping-link': 'Instabile Verbindung',
    'slow-leader': 'Langsamer Leader',
  },
  lessons: {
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
  plan: {
    title: 'Vorschau',
    none: 'Ziehen Sie eine Linie, klicken Sie auf Knoten, oder wählen Sie eine Vorlage oder eine Zelle. Die Wirkung steht hier, bevor Sie sie anwenden.',
    sides: ({ after: { groups: sides } }: WhatIf) =>
      sides.length < 2
        ? 'Alle laufenden Knoten bleiben verbunden, direkt oder über andere.'
        : `${sides.map((side) => list(side)).join(' | ')}: Keine Verbindung dazwischen funktioniert in beide Richtungen.`,
    able({ after: { electable: ableToLead, quorum } }: WhatIf): string {
      if (ableToLead.length === 0) {
        return `Kein Knoten erreicht ein Quorum von ${quorum}: Schreiben ist nicht möglich.`;
      }
      return `${list(ableToLead)} ${ableToLead.length === 1 ? 'erreicht' : 'erreichen'} ein Quorum von ${quorum}: Einer davon wird Leader, und Schreiben bleibt möglich.`;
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
    loses: 'Das Quorum geht verloren: Schreiben ist nicht möglich, bis die Störung behoben ist.',
    asPartition: (one, other) => `${list(one)} von ${list(other)} trennen`,
    asLink: (way, it, both) => `${way.from} ${both ? '↔' : '→'} ${way.to} ${effectInWords(it)}`,
  },
  settings: {
    owner: 'Ihr Name',
    ownerExample: 'Name oder Kürzel',
    ownerHint: 'Wird anderen neben Ihren Störungen angezeigt. In diesem Browser gespeichert.',
    ttl: 'Endet automatisch nach',
    ttls: (seconds) => (seconds < 60 ? `${seconds} s` : `${seconds / 60} min`),
  },
  list: {
    title: 'Aktive Störungen',
    none: 'Keine Störung ist aktiv.',
    restart: 'Eine Störung endet, wenn der Prozess ihres Knotens neu startet.',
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
    show: 'Anzeigen',
    label: 'Aktive Störungen',
    count: (faults) => `${faultCount(faults)} aktiv`,
    isolated: (node) => `${node} isoliert`,
    now: 'Diese Störungen sind jetzt aktiv; die Seite unten zeigt die Vergangenheit.',
    by: (owners) => `von ${list(owners)}`,
    next: (left, several) => `${several ? 'die erste ' : ''}endet in ${left}`,
  },
  processes: {
    title: 'Prozesse',
    hint: 'Diese Störungen dauern, bis Sie den Knoten starten oder fortsetzen.',
  },
};
