import type { Catalogue } from '../../i18n/catalogue.js';
import { list, effectInWords } from '../../i18n/de/phrases.js';
import { duration, integer } from '../../i18n/notation.js';

export const timeline: Catalogue['timeline'] = {
  kinds: {
    election: 'Wahlen',
    tenure: 'Leader',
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
    'Ziehen Sie über die Zeilen, um einen Ausschnitt zu vergrößern. Mit der Tastatur geht es in der Zeitleiste unten mit den Schaltflächen + und −.',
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
    median: 'Median',
    p99: 'p99',
    of: (number, planned) =>
      `${integer(number)} ungeplant${planned > 0 ? `; ${integer(planned)} geplant, hier nicht enthalten` : ''}.`,
    seen: 'Gemessen an den Ereignissen der Knoten. Der erste Commit ist genau, wo Nachrichten aufgezeichnet werden, sonst auf 50 ms.',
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
    tally: (granted, needed) => `${granted} von ${needed} nötigen`,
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
    refusals: {
      'stale-term': 'der Term ist vorbei',
      'already-voted': 'er hat in diesem Term schon abgestimmt',
      'log-behind': 'das Log des Kandidaten liegt hinter dem eigenen zurück',
      'leader-alive': 'er hat einen Leader',
      blank: 'ein Knoten ohne Cluster stimmt nicht ab',
      'not-a-member': 'der Kandidat wurde entfernt',
    },
    noVotes: 'Keine Antworten.',
    more: (candidate, term) => `Stimmen für ${candidate} in Term ${term}`,
  },
  happenings: {
    title: 'Andere Ereignisse',
    none: 'Keine anderen Ereignisse in diesem Zeitraum.',
    onStage: 'Auf der Bühne zeigen',
    onStageAt: (time) => `${time} auf der Bühne zeigen`,
    more: (number) =>
      `${integer(number)} ältere Ereignisse werden nicht angezeigt. Wählen Sie dafür einen kürzeren Zeitraum.`,
    tenure: (node, term) => `${node} ist Leader in Term ${term}`,
    tenureEnd: (ms, why) => `für ${duration(ms)}${why === null ? '' : `; Ende: ${why}`}`,
    stillLeads: 'bis jetzt',
    ends: {
      'higher-term': 'ein anderer Knoten hat einen höheren Term erreicht',
      'lost-quorum': 'ein Quorum hat nicht mehr geantwortet',
      removed: 'er wurde entfernt',
      'storage-fault': 'sein Datenträger hat das Schreiben verweigert',
      transferred: 'er hat die Führung übergeben',
      killed: 'er wurde hart beendet',
      stopped: 'er wurde beendet',
      crashed: 'er ist abgestürzt',
    },
    processEvents: {
      started: (node) => `${node} gestartet`,
      stopped: (node) => `${node} beendet`,
      killed: (node) => `${node} hart beendet`,
      crashed: (node) => `${node} abgestürzt`,
      paused: (node) => `${node} angehalten`,
      resumed: (node) => `${node} fortgesetzt`,
    },
    how: (how) => `(${how})`,
    added: (ids) => `${list(ids)} aufgenommen`,
    removed: (ids) => `${list(ids)} entfernt`,
    promoted: (ids) => `${list(ids)} jetzt Voter`,
    demoted: (ids) => `${list(ids)} jetzt Learner`,
    unchanged: 'dieselben Mitglieder',
    members: (ids) => `Mitglieder: ${list(ids)}`,
    joint: 'zusammen mit den bisherigen Mitgliedern',
    committed: (ms) => `nach ${duration(ms)} committet`,
    uncommitted: 'noch nicht committet',
    fault: (node, peer, direction, effect) => {
      const arrow = { out: '→', in: '←', both: '↔' }[direction];
      return `${node} ${arrow} ${peer}: ${effectInWords(effect)}`;
    },
    faultOf: (owner, ms) =>
      (owner === null ? '' : `von ${owner}, `) +
      (ms === null ? 'noch aktiv' : `für ${duration(ms)}`),
  },
};
