import type { Catalogue } from '../../i18n/catalogue.js';
import { integer } from '../../i18n/notation.js';
import { count } from '../../i18n/phrases.js';

/** The names of the messages are those of the protocol. */
const messageKinds: Catalogue['stage']['kinds'] = {
  'pre-vote': 'Pre-Vote',
  vote: 'Vote',
  append: 'Append',
  heartbeat: 'Heartbeat',
  snapshot: 'Snapshot',
  'timeout-now': 'Timeout now',
  propose: 'Propose',
  read: 'Read',
  membership: 'Membership',
};

const entryStates: Catalogue['stage']['log']['cells'] = {
  applied: 'committet und angewendet',
  committed: 'committet, noch nicht angewendet',
  uncommitted: 'nicht committet',
  conflicting: 'widerspricht dem Log des Leaders, wird entfernt',
  missing: 'fehlt',
  compacted: 'im Snapshot',
  unwritten: 'noch nicht geschrieben',
};

export const stage: Catalogue['stage'] = {
  lag: (seconds) =>
    `Um ${seconds.toLocaleString('de')} s verzögert, damit beide Enden jeder Nachricht bekannt sind.`,
  asTable: 'Als Tabelle anzeigen',
  ring: 'Die Knoten und die Nachrichten zwischen ihnen',
  ringSummary: (rate) => `${rate} Nachrichten pro Sekunde.`,
  link: (from, to) => `Verbindung zwischen ${from} und ${to}`,
  node: (id, label, term) => `${id}, ${label}, Term ${term}`,
  term: 'Term',
  commit: 'Commit',
  noTerm: '–',
  ballot: (preVote, granted, needed) =>
    `${preVote ? 'Pre-Votes' : 'Stimmen'}: ${granted} von ${needed} nötigen`,
  votes: {
    granted: 'erteilt',
    refused: 'verweigert',
    coming: 'abgegeben, noch unterwegs',
    open: 'noch nicht abgegeben',
  },
  kinds: messageKinds,
  messageName(kind, type, positive) {
    const name = kind === null ? `Andere (${type})` : messageKinds[kind];
    if (positive === null) return name;
    const isVote = kind === 'vote' || kind === 'pre-vote';
    if (positive) return `${name} ${isVote ? 'erteilt' : 'angenommen'}`;
    return `${name} ${isVote ? 'verweigert' : 'abgelehnt'}`;
  },
  filter: 'Angezeigte Nachrichten',
  perSecond: (rate) => `${rate}/s`,
  fates: {
    flying: 'unterwegs',
    arrived: 'angekommen',
    lost: 'verloren',
    unheard: 'Ankunft nicht gemeldet',
  },
  log: {
    title: 'Logs',
    follow: 'Neueste anzeigen',
    signs: 'Bedeutung der Zeichen',
    jump: 'Gehe zu Index',
    region:
      'Die Logs aller Knoten. Die Pfeiltasten wählen einen Eintrag, die Eingabetaste öffnet ihn.',
    cells: entryStates,
    marks: {
      configuration: 'eine Konfiguration der Mitglieder',
      'no-op': 'der leere Eintrag, mit dem der Term eines Leaders beginnt',
    },
    legend: {
      solid: 'committet',
      hatched: 'nicht committet',
      conflict: 'widerspricht',
      missing: 'fehlt',
      snapshot: 'im Snapshot',
      configuration: 'Konfiguration',
      'no-op': 'Beginn eines Terms',
      durable: 'auf dem Datenträger',
      commit: 'committet',
      applied: 'angewendet',
      match: 'match: sicher repliziert',
      next: 'next: wird als Nächstes gesendet',
    },
    empty: 'Die Logs sind leer.',
    cell: (node, index, term, state) =>
      `${node}, Eintrag ${integer(index)}${term === null ? '' : `, Term ${term}`}: ${entryStates[state]}`,
  },
  hearing: {
    title: 'Nachrichten pro Sekunde',
    caption: 'Nachrichten pro Sekunde von jedem Knoten (Zeilen) an jeden anderen (Spalten)',
    from: 'Von',
    not: 'nicht verbunden',
    quiet: 'keine',
  },
  table: {
    nodes: 'Knoten',
    messages: 'Nachrichten',
    messagesCaption: (many) => `Die letzten ${many}, neueste zuerst`,
    logs: 'Logs',
    node: 'Knoten',
    role: 'Rolle',
    term: 'Term',
    votedFor: 'Stimme für',
    last: 'Letzter Eintrag',
    commit: 'Commit',
    applied: 'Angewendet',
    match: 'Match',
    next: 'Next',
    election: 'Wahl in',
    time: 'Zeit',
    message: 'Nachricht',
    from: 'Von',
    to: 'An',
    fate: 'Ergebnis',
    index: 'Index',
    none: 'Keine Nachrichten.',
  },
  message: {
    gone: 'Diese Nachricht ist nicht mehr im Verlauf dieser Seite.',
    sent: 'Gesendet',
    received: 'Empfangen',
    took: 'Latenz',
    fate: 'Ergebnis',
    lost: (side, reason) =>
      `verloren auf der Seite des ${side === 'out' ? 'Senders' : 'Empfängers'}: ${reason}`,
    unwatched: 'nicht aufgezeichnet',
    answers: 'Antwort auf',
    answer: 'Antwort',
    entries: (from, to, bytes) => `${integer(from)}…${integer(to)}, ${integer(bytes)} Bytes`,
    fields: 'Felder',
    show: 'Zu diesem Zeitpunkt gehen',
  },
  entry: {
    gone: (node, index) => `${node} hat keinen Eintrag ${integer(index)} in seinem Log.`,
    title: (node, index) => `Eintrag ${integer(index)} von ${node}`,
    term: 'Term',
    state: 'Zustand',
    type: 'Typ',
    types: {
      command: 'Befehl',
      'no-op': 'leer',
      configuration: 'Konfiguration',
      session: 'Sitzung',
    },
    operation: 'Operation',
    operations: { set: 'setzen', remove: 'löschen', 'remove-prefix': 'Präfix löschen' },
    key: 'Schlüssel',
    value: 'Wert',
    bytes: 'Bytes',
    binary: 'kein Text',
    reading: 'Der Eintrag wird gelesen …',
    past: 'Der Inhalt lässt sich nur lesen, wenn die Seite live ist.',
    times: 'Wann jeder Knoten ihn gespeichert hat',
    columns: {
      node: 'Knoten',
      appended: 'Angehängt',
      durable: 'Auf Datenträger',
      committed: 'Committet',
      applied: 'Angewendet',
    },
    before:
      'Keine Zeiten bekannt: Die Knoten hatten den Eintrag schon, bevor diese Seite geöffnet wurde.',
    after: (ms) => `+${ms} ms`,
    timesFrom: 'Die Zeiten zählen ab dem ersten Anhängen.',
  },
  inspect: {
    node: (id) => `Mehr über ${id}`,
    unknown: (id) => `Es gibt keinen Knoten ${id}.`,
    faults: 'Störung erzeugen …',
    none: 'Keine Aktionen verfügbar.',
    quiet: 'Keine Nachrichten in der letzten Sekunde.',
    way: (from, to, rate) =>
      `${from} → ${to}: ${count(rate, 'Nachricht', 'Nachrichten')} pro Sekunde`,
    latest: 'Letzte Nachrichten',
  },
};
