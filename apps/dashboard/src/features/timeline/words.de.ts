import type { Catalogue } from '../../i18n/catalogue.js';
import { duration, integer, latency } from '../../i18n/notation.js';
import { count } from '../../i18n/phrases.js';

export const timeline: Catalogue['timeline'] = {
  kinds: {
    election: 'Wahlen',
    tenure: 'Leader',
    log: 'Einträge',
    membership: 'Mitglieder',
    process: 'Prozesse',
    fault: 'Störungen',
    snapshot: 'Snapshots',
    storage: 'Speicher',
  },
  filterKinds: 'Arten',
  filterNodes: 'Knoten',
  lanes: 'Leader nach Knoten',
  lanesHint:
    'Ziehen vergrößert. Balken: Terme als Leader. ▲ Wahl, ✕ läuft nicht, gelb: eine Störung im Netz.',
  whole: 'Alles anzeigen',
  leads: (node, term, ms) => `${node} ist ${duration(ms)} lang Leader in Term ${term}`,
  down: (node) => `${node} läuft nicht`,
  failovers: {
    title: 'Leaderwechsel',
    none: 'Kein Leaderwechsel in diesem Zeitraum.',
    detection: 'Erkennung',
    election: 'Wahl',
    commit: 'Erster Commit',
    total: 'Insgesamt',
    summary: (number, median, longest) =>
      `${integer(number)} ungeplante Wechsel: Median ${latency(median)}, längster ${latency(longest)}.`,
  },
  elections: {
    title: 'Wahlen',
    none: 'Keine Wahl in diesem Zeitraum.',
    when: 'Zeit',
    candidate: 'Kandidat',
    term: 'Term',
    cause: 'Auslöser',
    votes: 'Stimmen',
    took: 'Dauer',
    outcome: 'Ergebnis',
    outcomes: {
      won: 'gewählt',
      lost: 'nicht gewählt',
      undecided: 'keine Entscheidung',
      open: 'läuft',
    },
    preVote: (term) => `Pre-Vote für ${term}`,
    tally: (preVote, granted, needed) =>
      `${preVote ? count(granted, 'Pre-Vote') : count(granted, 'Stimme', 'Stimmen')}, ${needed} nötig`,
    causes: {
      timeout: (leader) => `kein Heartbeat von ${leader ?? 'einem Leader'}`,
      disconnected: (leader) => `${leader ?? 'der Leader'} hat die Verbindung geschlossen`,
      transfer: (leader) => (leader ? `${leader} hat die Führung übergeben` : 'Führung übergeben'),
      asked: () => 'durch eine Anfrage erzwungen',
      unknown: () => 'unbekannt',
    },
    round: (preVote, term) =>
      preVote ? `Pre-Vote für Term ${term}: Könnte er gewinnen?` : `Wahl in Term ${term}`,
    granted: 'erteilt',
    refused: (reason) => `verweigert: ${reason}`,
    uncounted: 'zu spät oder nie angekommen',
    noVotes: 'Keine Antworten.',
    more: (candidate, term) => `Stimmen für ${candidate} in Term ${term}`,
    older: (number) =>
      `${integer(number)} ältere Wahlen werden nicht angezeigt. Wählen Sie dafür einen kürzeren Zeitraum.`,
  },
};
