import type { Catalogue } from '../../i18n/catalogue.js';
import { integer } from '../../i18n/notation.js';

/** The names of the messages are those of the protocol. */
const messageKinds: Catalogue['clusterPage']['kinds'] = {
  'pre-vote': 'Pre-Vote',
  vote: 'RequestVote',
  append: 'AppendEntries',
  heartbeat: 'Heartbeat',
  snapshot: 'InstallSnapshot',
  'timeout-now': 'TimeoutNow',
  propose: 'Propose',
  read: 'Read',
  membership: 'Membership',
};

const entryStates: Catalogue['clusterPage']['log']['cells'] = {
  applied: 'committet und angewendet',
  committed: 'committet, noch nicht angewendet',
  uncommitted: 'nicht committet',
  conflicting: 'widerspricht dem Log des Leaders, wird entfernt',
  missing: 'fehlt',
  compacted: 'im Snapshot',
  unwritten: 'noch nicht geschrieben',
};

export const clusterPage: Catalogue['clusterPage'] = {
  controls: 'Den Cluster ändern',
  selected: 'Gewählter Knoten',
  details: 'Alle Details anzeigen',
  hint: 'Ein Klick wählt einen Knoten oder öffnet eine Nachricht oder einen Eintrag.',
  simulationHint: 'Ein Klick öffnet eine Nachricht oder lässt den Timer um einen Knoten ablaufen.',
  node: (id, role, term) => `${id}, ${role}${term === null ? '' : `, Term ${term}`}`,
  term: (term) => `Term ${term}`,
  commit: (index) => `Commit ${integer(index)}`,
  votedFor: (node) => `wählte ${node}`,
  timeLeft: (ms) => `noch ${integer(ms)} ms`,
  messages: 'Nachrichten',
  drop: (message) => `Verwerfen: ${message}`,
  expire: (node) => `Timer von ${node} ablaufen lassen`,
  labels: { vote: 'Stimme?', preVote: 'Pre-Vote?', yes: '✓ ja', no: 'nein' },
  joint: {
    title: 'Gemeinsame Konfiguration: Beide Mehrheiten sind nötig',
    old: 'Alt',
    new: 'Neu',
    stored: (index, stored, voters, isMajority) =>
      `#${index} auf ${stored} von ${voters}: ${isMajority ? '' : 'keine '}Mehrheit`,
  },
  ring: 'Die Knoten und die Nachrichten zwischen ihnen',
  link: (from, to) => `Verbindung zwischen ${from} und ${to}`,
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
  log: {
    title: 'Logs',
    follow: 'Neueste anzeigen',
    more: 'Zeichen und frühere Einträge',
    scroll: 'Letzter angezeigter Index',
    snapshot: (index) => `Snapshot 1–${integer(index)}`,
    behind: (entries) => `${integer(entries)} im Rückstand`,
    shortMarks: { configuration: '⚙ Konfig.', joint: '⚙ alt+neu', 'no-op': 'leer', session: '◷' },
    legend: {
      committed: 'committet',
      term: 'Zahl und Farbe: der Term des Eintrags',
      match: 'der Leader weiß, dass das Log bis hier übereinstimmt',
      next: 'diesen Eintrag sendet der Leader als Nächstes',
    },
    jump: 'Gehe zu Index',
    region:
      'Die Logs aller Knoten. Die Pfeiltasten wählen einen Eintrag, die Eingabetaste öffnet ihn.',
    cells: entryStates,
    marks: {
      configuration: 'eine Konfiguration der Mitglieder',
      session: 'die Uhr des Leaders, Sitzungen und verlängerte Leases, zusammengefasst',
      joint: 'eine gemeinsame Konfiguration aus alten und neuen Mitgliedern',
      'no-op': 'der leere Eintrag, mit dem der Term eines Leaders beginnt',
    },
    cell: (node, index, term, state) =>
      `${node}, Eintrag ${integer(index)}${term === null ? '' : `, Term ${term}`}: ${entryStates[state]}`,
  },
  latestMessages: 'Letzte Nachrichten',
};
