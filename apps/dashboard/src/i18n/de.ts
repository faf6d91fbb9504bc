import type { LinksIf } from '../actions/what-if/if-links.js';
import type { Impact } from '../actions/what-if/impact.js';
import type { Standing } from '../actions/what-if/what-if.js';
import type { Missing } from '../features/why/logic/pending.js';
import type { Refusal } from '../features/why/logic/refused.js';
import type { Absent } from '../features/why/logic/voters.js';
import { exitInWords, type Liveness } from '../history/cluster/observation.js';
import type { Share } from '../history/cluster/reasons.js';
import type { Risk } from '../history/cluster/verdict.js';
import { paired, type Way } from '../history/faults/ways.js';
import type { FaultSpan } from '../history/timeline/faults.js';
import type { Turn } from '../history/timeline/lives.js';
import type { Catalogue } from './catalogue.js';
import { clock, duration, integer } from './notation.js';
import { count, say, type Sentences, list as listWith } from './phrases.js';
import type { FaultEffect, MemberChange } from '@quorate/contract';

/*
 * All German texts of the page.
 *
 * To change a text, edit only what is between '…' or between `…`. A part in ${…} is filled in, for example
 * with the name of a node: it may move within the sentence. A name before a colon stays as it is.
 * `npm run typecheck` reports a text that is missing.
 *
 * `de-lessons.ts` has the texts of the lessons.
 *
 * Raft's own words stay as they are in English: Leader, Follower, Learner, Voter, Term, Quorum, Log, Commit,
 * Snapshot, Heartbeat, Pre-Vote.
 */

/** `n1, n2 und n3` */
const list = (words: readonly string[]): string => listWith(words, 'und');

// Faults, on several pages

/** `n1 ↔ n2 und n1 → n3` */
function waysInWords(ways: readonly Way[]): string {
  return list(paired(ways).map(({ from, to, both }) => `${from} ${both ? '↔' : '→'} ${to}`));
}

/** What a fault does to messages. */
function effectInWords(it: FaultEffect): string {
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

const faultCount = (number: number): string => count(number, 'Störung', 'Störungen');

// Nodes and the cluster, on several pages

const ago = (ms: number) => (ms < 1_000 ? 'gerade eben' : `vor ${duration(ms)}`);

const cluster: Catalogue['cluster'] = {
  faces: {
    leader: 'Leader',
    candidate: 'Kandidat',
    'pre-candidate': 'Pre-Kandidat',
    follower: 'Follower',
    learner: 'Learner',
    blank: 'Ohne Cluster',
    outsider: 'Kein Mitglied',
    dead: 'Läuft nicht',
    paused: 'Angehalten',
    starting: 'Startet',
    silent: 'Meldet nichts',
    stopping: 'Wird beendet',
    unreachable: 'Nicht erreichbar',
  },
  liveness: {
    live: 'läuft',
    silent: 'meldet nichts',
    paused: 'angehalten',
    stopping: 'wird beendet',
    dead: 'läuft nicht',
    starting: 'startet',
    unreachable: 'nicht erreichbar',
  },
  membership: { voter: 'Voter', learner: 'Learner' },
  announcements: {
    liveness: ({ node, liveness, how }) =>
      say(verdict.reasons, { kind: 'away', node, liveness, how }),
    leader: ({ leader, term }) => `${leader} ist Leader in Term ${term}.`,
    verdict: ({ headline }) => say(verdict.headlines, headline),
    faults: ({ count: number }) =>
      number === 0 ? 'Alle Störungen sind behoben.' : `${faultCount(number)} aktiv.`,
  },
  ago,
  lastWord: (ms) => `letzter Kontakt ${ago(ms)}`,
  logTail: ({ last, uncommitted, missing }) =>
    `Log bis ${integer(last)}: ${integer(uncommitted)} nicht committet, ${integer(missing)} fehlen.`,
};

// State of the cluster: top bar and Overview

const nodeStates: Record<Liveness, string> = {
  live: 'läuft',
  silent: 'ist verbunden, meldet aber nichts',
  paused: 'ist angehalten',
  stopping: 'wird beendet',
  dead: 'läuft nicht',
  starting: 'startet',
  unreachable: 'ist nicht erreichbar',
};

const verdictReasons: Catalogue['verdict']['reasons'] = {
  away: ({ node, liveness: how, how: why }) =>
    `${node} ${nodeStates[how]}${why === null ? '' : ` (${why})`}.`,
  unheard: ({ node }) => `${node} hat dieser Seite noch nie etwas gemeldet.`,
  emptied: ({ node }) =>
    `${node} hat ein leeres Datenverzeichnis: Nehmen Sie den Knoten erneut auf.`,
  disk: ({ node }) => `${node} kann nicht auf seinen Datenträger schreiben.`,
  'not-following': ({ node, leader }) => `${node} folgt ${leader} nicht.`,
  'waiting-for-list': () => 'Der Supervisor hat die Liste der Knoten noch nicht gesendet.',
  'waiting-for': ({ nodes }) => `Noch keine Antwort von ${list(nodes)}.`,
  old: () =>
    'Die Seite zeigt den letzten bekannten Stand und stellt die Verbindung automatisch wieder her.',
  'start-cluster': () => 'Wenn der Cluster beendet wurde, starten Sie ihn mit: npm start',
  'add-node': () => 'Fügen Sie einen Knoten hinzu.',
  bootstrap: () =>
    'Kein Knoten gehört zu einem Cluster. Machen Sie einen zum ersten Mitglied und nehmen Sie dann die anderen auf.',
  'start-node': () => 'Kein Knoten läuft. Starten Sie einen.',
  'voters-needed': ({ missing }) =>
    `Schreiben ist erst wieder möglich, wenn ${missing === 1 ? 'ein weiterer Voter läuft' : `${missing} weitere Voter laufen`}.`,
  agreement: ({ leader, term, ...share }) =>
    `${leader} ist Leader in Term ${term}; ${shareOfVoters(share)} ${share.some === 1 ? 'bestätigt' : 'bestätigen'} das, ${needed(share.quorum)}.`,
  'enough-to-elect': (share) => `${runningVoters(share)}, ${needed(share.quorum)} für eine Wahl.`,
  campaign: ({ node, term, pre }) =>
    pre
      ? `${node} fragt, ob er eine Wahl gewinnen könnte.`
      : `${node} bittet in Term ${term} um Stimmen.`,
  behind: ({ node, entries }) => `${node} liegt ${count(entries, 'Eintrag', 'Einträge')} zurück.`,
  learner: ({ node }) => `${node} ist Learner und wird Voter, sobald er aufgeholt hat.`,
  'works-unheard': ({ node, connected }) =>
    connected
      ? `${node} arbeitet, aber seine Meldungen an diese Seite verspäten sich.`
      : `${node} arbeitet, nimmt aber keine Verbindung von dieser Seite an. Starten Sie ihn mit QUORATE_ALLOWED_ORIGINS und der Adresse dieser Seite.`,
  newcomer: ({ node }) => `${node} ist noch kein Mitglied.`,
  'too-few-voters': ({ voters }) =>
    voters === 1
      ? 'Es gibt nur einen Voter. Mit zwei weiteren darf einer ausfallen.'
      : 'Bei zwei Votern verhindert jeder Ausfall das Schreiben. Fügen Sie einen dritten hinzu.',
};

const risks: Sentences<Risk> = {
  away: verdictReasons.away,
  unheard: verdictReasons.unheard,
  emptied: ({ node }) => `${node} hat ein leeres Datenverzeichnis`,
  disk: verdictReasons.disk,
  'not-following': verdictReasons['not-following'],
  lagging: ({ node }) => `${node} liegt hinter dem Leader zurück`,
  'few-voters': ({ voters }) => `nur ${voters} Voter`,
};

const headlines: Catalogue['verdict']['headlines'] = {
  connecting: () => 'Verbindung wird hergestellt …',
  starting: () => 'Die Knoten starten …',
  disconnected: () => 'Nicht verbunden: Weder der Supervisor noch ein Knoten antwortet.',
  'no-nodes': () => 'Keine Knoten.',
  'no-cluster': () => 'Noch kein Cluster.',
  'quorum-lost': (share) => `Quorum verloren: ${runningVoters(share)}, ${needed(share.quorum)}.`,
  contested: ({ claimant }) =>
    `Kein bestätigter Leader: ${claimant} meldet sich als Leader, aber noch kein Quorum bestätigt das.`,
  'no-leader': ({ because, electing }) => {
    const why = because === null ? '' : `: ${say(verdictReasons, because).replace(/\.$/, '')}`;
    return `Kein Leader${why}. ${electing ? 'Eine Wahl läuft' : 'Eine Wahl steht bevor'}.`;
  },
  healthy: () => 'In Ordnung.',
  'at-risk': ({ because }) => `Gefährdet: ${say(risks, because).replace(/\.$/, '')}.`,
};

/** `2 von 3 Votern` */
const shareOfVoters = (share: Share) =>
  `${share.some} von ${count(share.voters, 'Voter', 'Votern')}`;

/** `2 von 3 Votern laufen` */
const runningVoters = (share: Share) =>
  `${shareOfVoters(share)} ${share.some === 1 ? 'läuft' : 'laufen'}`;

/** `2 sind nötig` */
const needed = (quorum: number) => `${quorum} ${quorum === 1 ? 'ist' : 'sind'} nötig`;

const verdict: Catalogue['verdict'] = {
  health: {
    healthy: 'In Ordnung',
    'at-risk': 'Gefährdet',
    'no-leader': 'Kein Leader',
    'quorum-lost': 'Quorum verloren',
    disconnected: 'Nicht verbunden',
    empty: 'Kein Cluster',
    connecting: 'Verbindet',
  },
  headlines,
  reasons: verdictReasons,
  term: 'Term',
  leader: 'Leader',
  none: 'keiner',
  canLose: 'Toleriert',
  voters: (tolerance) =>
    tolerance > 0 ? count(tolerance, 'Ausfall', 'Ausfälle') : 'keinen Ausfall',
  remedies: 'Empfohlene Aktionen',
};

// Failed requests

/** German texts that replace the server's English message, by error code. */
const failures: Readonly<Record<string, string>> = {
  'http-403': 'Das ist dieser Seite nicht erlaubt.',
  'http-401': 'Melden Sie sich dafür an.',
  unauthorized: 'Die Knoten verlangen ein gültiges Token.',
  'needs-writer': 'Ihr Token erlaubt nur das Lesen. Dafür brauchen Sie eines mit der Rolle writer.',
  'needs-operator': 'Ihr Token erlaubt das nicht. Dafür brauchen Sie eines mit der Rolle operator.',
  'no-leader': 'Es gibt zurzeit keinen Leader.',
  'nobody-to-ask': 'Kein Mitglied läuft.',
  'no-address': 'Diese Seite kennt die Adresse des Knotens nicht.',
  unreadable:
    'Diese Seite kann die Antwort nicht lesen. Vielleicht stammt sie von einer anderen Version.',
  deadline: 'Kein Quorum hat rechtzeitig geantwortet.',
};

/** Texts for a server that did not answer at an address, by error code. */
const unansweredRequests: Readonly<Record<string, (origin: string) => string>> = {
  'no-answer': (origin) => `${origin} hat nicht rechtzeitig geantwortet.`,
  unreachable: (origin) => `${origin} ist nicht erreichbar.`,
};

const failure: Catalogue['failure'] = {
  explain({ asked, code, message, outcome, retryable, leader, unreached }) {
    const german = unreached === null ? failures[code] : unansweredRequests[code]?.(unreached);
    const parts = [german ?? (/[.!?]$/.test(message) ? message : `${message}.`)];
    if (asked === 'change' && outcome !== null) {
      parts.push(
        outcome === 'not-applied'
          ? 'Es wurde nichts geändert.'
          : 'Die Änderung ist vielleicht trotzdem erfolgt. Prüfen Sie das, bevor Sie sie wiederholen.',
      );
    }
    if (retryable) parts.push('Versuchen Sie es erneut.');
    if (leader !== null && !message.includes(leader)) parts.push(`${leader} ist der Leader.`);
    return parts.join(' ');
  },
};

// Frame of every page: top bar, navigation, settings, shortcuts

const shell: Catalogue['shell'] = {
  skip: 'Zum Inhalt springen',
  pages: {
    overview: 'Übersicht',
    stage: 'Bühne',
    nodes: 'Knoten',
    data: 'Daten',
    timeline: 'Zeitleiste',
    chaos: 'Störungen',
    members: 'Mitglieder',
    metrics: 'Messwerte',
  },
  navigation: 'Seiten',
  announcements: 'Meldungen',
  all: 'Alle',
  loading: 'Die Seite wird geladen …',
  notLoaded: (problem) => `Diese Seite konnte nicht geladen werden: ${problem}`,
  missing: {
    title: 'Seite nicht gefunden',
    text: (name) => `Es gibt keine Seite „${name}“.`,
    toOverview: 'Zur Übersicht',
  },
  close: 'Schließen',
  copy: { copy: 'Kopieren', copied: 'Kopiert', forbidden: 'Nicht erlaubt' },
  inspector: {
    titles: {
      why: 'Warum',
      message: 'Nachricht',
      entry: 'Eintrag',
      between: 'Verbindung',
      who: 'Knoten',
    },
    width: 'Breite dieser Spalte',
  },
  bar: {
    cluster: (id) => `Cluster ${id}`,
    why: (health) => `${health}: warum?`,
    term: 'Term',
    leader: 'Leader',
    none: 'keiner',
    spare: 'toleriert',
    search: 'Suchen',
    lessons: 'Lektionen',
    settings: 'Einstellungen',
    shortcuts: 'Tastenkürzel',
  },
  connection: {
    supervisor: {
      connecting: 'Verbindung zum Supervisor wird hergestellt',
      open: 'Supervisor verbunden',
      closed: 'Supervisor nicht erreichbar, neuer Versuch läuft',
    },
    live: 'Live',
    heard: (some, all) => `${some} von ${all} Knoten verbunden`,
    past: (clock) => `Stand von ${clock}`,
    goLive: 'Zurück zu Live',
  },
  banner: {
    old: (ms) =>
      ms === null
        ? 'Noch keine Verbindung.'
        : `Die Seite zeigt den letzten bekannten Stand, ${duration(ms)} alt.`,
    again: 'Jede Sekunde ein neuer Versuch.',
    retry: 'Jetzt versuchen',
    skew: (who) =>
      `${list(who)} ${who.length === 1 ? 'verwendet' : 'verwenden'} eine Protokollversion, die diese Seite nicht lesen kann.`,
    supervisorSkew: {
      version: ({ supervisor, page }) =>
        `Der Supervisor hat die Version ${supervisor}, diese Seite die Version ${page}. Einige Funktionen fehlen vielleicht.`,
      unreadable: () =>
        'Der Supervisor verwendet eine Protokollversion, die diese Seite nicht lesen kann.',
    },
    reload: 'Seite neu laden',
    needsToken: 'Die Knoten verlangen ein Token.',
    enterToken: 'Token eingeben',
    unprotected: (who) =>
      `Jeder im Netzwerk kann alle Daten von ${list(who)} ändern und löschen und Mitglieder entfernen. Um das zu verhindern, setzen Sie QUORATE_TOKENS_FILE. Wenn es so gewollt ist, setzen Sie QUORATE_INSECURE=on.`,
    openPeerPort: (who) =>
      `Der Peer-Port von ${list(who)} hat kein TLS. Wer ihn erreicht, kann ohne Token alle Daten lesen und ändern. Der Befehl quorate init erstellt die Zertifikate.`,
    notices: 'Hinweise',
    dismiss: 'Ausblenden',
  },
  notices: {
    returned: ({ node, events, missing }) => {
      const received = `Wieder mit ${node} verbunden: ${count(events, 'Ereignis', 'Ereignisse')} empfangen`;
      return missing === 0
        ? `${received}, keines fehlt.`
        : `${received}, ${integer(missing)} ${missing === 1 ? 'fehlt' : 'fehlen'}. Die Ereignisliste zeigt, wo.`;
    },
  },
  token: {
    title: 'Token eingeben',
    missing: 'Die Knoten dieses Clusters verlangen ein Token.',
    wrong: 'Die Knoten kennen dieses Token nicht. Vielleicht wurde es ersetzt.',
    field: 'Token',
    kept: 'Es bleibt in diesem Browser-Tab gespeichert, bis Sie ihn schließen.',
    use: 'Dieses Token verwenden',
  },
  settings: {
    title: 'Einstellungen',
    choices: {
      theme: {
        system: 'Wie das System',
        light: 'Hell',
        dark: 'Dunkel',
        contrast: 'Hoher Kontrast',
      },
      motion: { system: 'Wie das System', reduced: 'Reduziert' },
      density: { comfortable: 'Normal', compact: 'Kompakt' },
      stage: { suited: 'Automatisch', ring: 'Ring', table: 'Tabellen' },
      language: { system: 'Wie der Browser', en: 'English', de: 'Deutsch' },
      shortcuts: { on: 'Ein', off: 'Aus' },
    },
    choiceTitles: {
      theme: 'Farben',
      motion: 'Bewegung',
      density: 'Abstände',
      stage: 'Bühne',
      language: 'Sprache',
      shortcuts: 'Tastenkürzel mit nur einer Taste',
    },
  },
  palette: {
    title: 'Was möchten Sie tun?',
    field: 'Alle Aktionen durchsuchen',
    none: 'Keine passende Aktion.',
  },
  help: {
    title: 'Tastenkürzel',
    onNodes: 'Wenn der Fokus auf dem Bereich oder der Zeile eines Knotens liegt',
    escape: 'Bestätigung abbrechen; Seitenbereich schließen',
    off: 'Tastenkürzel mit nur einer Taste sind aus. Sie lassen sich in den Einstellungen einschalten.',
    then: 'dann',
  },
};

// Actions: buttons, menus, search

type ProcessWords = Catalogue['actions']['processes']['kill'];

function process(face: string, verb: string, doing: string): ProcessWords {
  return {
    face,
    name: (node) => `${node} ${verb}`,
    confirm: (node) => `${node} wirklich ${verb}`,
    busy: (node) => `${node} ${doing} …`,
  };
}

const actions: Catalogue['actions'] = {
  groups: {
    go: 'Gehe zu',
    node: 'Knoten und ihre Prozesse',
    member: 'Mitglieder',
    fault: 'Störungen',
    data: 'Schlüssel',
    time: 'Zeit',
    view: 'Diese Seite',
  },
  processes: {
    pause: process('Anhalten', 'anhalten', 'wird angehalten'),
    resume: process('Fortsetzen', 'fortsetzen', 'wird fortgesetzt'),
    restart: process('Neu starten', 'neu starten', 'wird neu gestartet'),
    start: process('Starten', 'starten', 'wird gestartet'),
    stop: process('Beenden', 'beenden', 'wird beendet'),
    kill: process('Hart beenden', 'hart beenden', 'wird hart beendet'),
    wipe: {
      face: 'Daten löschen',
      name: (node) => `Daten löschen auf ${node}`,
      confirm: (node) => `Daten wirklich löschen auf ${node}`,
      busy: (node) => `Daten von ${node} werden gelöscht …`,
    },
  },
  past: 'Die Seite zeigt die Vergangenheit. Gehen Sie dafür zurück zu Live.',
  recorded: 'Die Seite zeigt eine Aufzeichnung. Gehen Sie dafür zurück zum laufenden Cluster.',
  noSupervisor: 'Der Supervisor antwortet nicht.',
  bootstrap: {
    face: 'Zum ersten Mitglied machen',
    name: (node) => `${node} zum ersten Mitglied machen`,
    busy: (node) => `${node} erstellt einen Cluster …`,
  },
  join: {
    face: 'Aufnehmen',
    name: (node) => `${node} aufnehmen`,
    busy: (node) => `${node} wird aufgenommen …`,
  },
  members: {
    promote: process('Zum Voter machen', 'zum Voter machen', 'wird Voter'),
    demote: process('Zum Learner machen', 'zum Learner machen', 'wird Learner'),
    remove: process('Entfernen', 'entfernen', 'wird entfernt'),
    transfer: {
      face: 'Führung übergeben',
      name: (node) => `Führung übergeben an ${node}`,
      confirm: (node) => `Führung wirklich übergeben an ${node}`,
      busy: (node) => `Führung wird an ${node} übergeben …`,
    },
    nobody: 'Kein Mitglied läuft.',
    noLeader: 'Es gibt keinen Leader: Die Mitglieder lassen sich nicht ändern.',
    underWay: 'Eine frühere Änderung der Mitglieder ist noch nicht committet.',
    notUp: (node) => `${node} läuft nicht.`,
  },
  nodes: {
    forget: process('Löschen', 'löschen', 'wird gelöscht'),
    election: {
      face: 'Wahl erzwingen',
      name: (node) => `Wahl erzwingen auf ${node}`,
      confirm: (node) => `Wahl wirklich erzwingen auf ${node}`,
      busy: (node) => `${node} startet eine Wahl …`,
    },
    snapshot: {
      face: 'Snapshot erstellen',
      name: (node) => `Snapshot erstellen auf ${node}`,
      busy: (node) => `${node} erstellt einen Snapshot …`,
    },
  },
  help: 'Tastenkürzel zeigen',
  palette: 'Alle Aktionen durchsuchen',
  write: 'Schlüssel schreiben',
  search: 'Schlüssel suchen',
  theme: 'Farben wechseln',
  settings: 'Einstellungen',
  add: 'Knoten hinzufügen',
  goTo: (place) => `Gehe zu ${place}`,
  confirm: {
    type: (word) => `Geben Sie zur Bestätigung ${word} ein`,
    cancel: 'Abbrechen',
    takeBack: 'Esc bricht ab.',
    on: (node) => `Aktionen für ${node}`,
  },
};

// Confirmations: the effect of an action

const impact: Catalogue['impact'] = {
  ofNode(impact: Impact): string {
    const { act, node, leads, votes, whatIf } = impact;
    const parts = leads && act !== 'wipe' ? [newLeaderNeeded(node)] : [];
    if (act === 'wipe') {
      parts.push(
        `Alle Daten von ${node} auf diesem Rechner werden gelöscht. Beim nächsten Start kopiert der Knoten sie aus dem Cluster.`,
      );
    }
    if (votes) parts.push(remaining(whatIf.after));
    else if (act !== 'wipe') parts.push(`${node} ist kein Voter: Das Quorum ändert sich nicht.`);
    return parts.join(' ');
  },
  remaining,
  forget: (node) =>
    `${node} ist kein Mitglied. Sein Datenverzeichnis wird gelöscht, und der Knoten verschwindet von dieser Seite.`,
  leaderGoes: newLeaderNeeded,
  election: (node, leader) =>
    leader === null
      ? `${node} startet eine Wahl in einem neuen Term.`
      : `${node} startet eine Wahl in einem neuen Term. Jetzt ist ${leader} der Leader; bis die Wahl vorbei ist, warten Schreibvorgänge.`,
  table: {
    caption: 'Der Cluster vorher und nachher',
    before: 'Jetzt',
    after: 'Danach',
    voters: 'Voter',
    working: 'Davon einsatzbereit',
    quorum: 'Nötig für ein Quorum',
    tolerance: 'Tolerierte Ausfälle',
    leader: 'Leader',
    noLeader: 'keiner',
    noFailures: 'keine',
    noQuorum: 'kein Quorum',
    elected: 'wird gewählt',
  },
};

function newLeaderNeeded(leader: string): string {
  return `${leader} ist der Leader; ein anderer muss gewählt werden.`;
}

function remaining({ voters, working, quorum, tolerance }: Standing): string {
  const some = { some: working.length, voters: voters.length, quorum };
  const start = `Danach ${some.some === 1 ? 'läuft' : 'laufen'} ${shareOfVoters(some)}, ${needed(quorum)}.`;
  if (tolerance < 0) return `${start} Das Quorum ist verloren, und Schreiben ist nicht möglich.`;
  if (tolerance === 0) {
    return `${start} Schreiben bleibt möglich; jeder weitere Ausfall verhindert es.`;
  }
  return `${start} Schreiben bleibt möglich.`;
}

// Overview

const processStates = {
  starting: 'startet',
  running: 'läuft',
  paused: 'angehalten',
  stopping: 'wird beendet',
  exited: 'beendet',
};

const overview: Catalogue['overview'] = {
  since: (ms) => `seit ${duration(ms)}`,
  writes: 'Schreibvorgänge pro Sekunde',
  latency: 'Schreiblatenz, p99',
  highest: (figure, ms) => `höchstens ${figure} in ${ms / 60_000} min`,
  commit: 'Commit',
  nodes: 'Knoten',
  compare: 'Vergleichen',
  members: 'Hinzufügen oder entfernen',
  node: 'Knoten',
  role: 'Rolle',
  applied: 'Angewendet',
  last: 'Letzter Eintrag',
  contact: 'Letzter Kontakt',
  process: 'Prozess',
  actions: 'Aktionen',
  noNodes: 'Noch kein Knoten bekannt.',
  believes: (leader) => `folgt ${leader}`,
  believesNobody: 'kennt keinen Leader',
  foreign: 'anderswo gestartet',
  processOf(process, told, now) {
    const { state, startedAt } = process;
    const said = processStates[state];
    if (!told) return `zuletzt bekannt: ${said}`;
    const how = exitInWords(process);
    if (state === 'exited') return how === null ? said : `${said} (${how})`;
    return startedAt === null ? said : `${said} seit ${duration(now - startedAt)}`;
  },
};

// Events

const events: Catalogue['events'] = {
  details: 'Details',
  nodes: (nodes) => `${nodes} Knoten`,
  title: 'Ereignisse',
  hold: 'Liste anhalten',
  follow: 'Liste fortsetzen',
  followNew: (newer) => `Liste fortsetzen (${newer} neu)`,
  of: 'Ereignisse von',
  list: 'Ereignisse, neueste zuerst',
  missing: (events) =>
    `Hier ${events === 1 ? 'fehlt' : 'fehlen'} ${count(events, 'Ereignis', 'Ereignisse')}`,
  none: 'Noch keine Ereignisse.',
};

// Keys, on the Overview

const keys: Catalogue['keys'] = {
  title: 'Schlüssel',
  form: 'Ein Schlüssel',
  ask: 'Lesen von',
  reads: 'Konsistenz',
  levels: {
    linearizable: 'linearizable: immer aktuell',
    lease: 'lease: aktuell, schneller',
    bounded: 'bounded: höchstens 1 s alt',
    local: 'local: vielleicht veraltet',
  },
  node: (id, leads, liveness) =>
    leads ? `${id} (Leader)` : liveness === 'live' ? id : `${id} (${cluster.liveness[liveness]})`,
  all: 'Alle Schlüssel',
  key: 'Schlüssel',
  value: 'Wert',
  noQuorum:
    'Das Quorum ist verloren: Schreiben ist nicht möglich. Lokales Lesen funktioniert weiterhin.',
  noLeader:
    'Es gibt keinen Leader: Ein Schreibvorgang wartet, bis einer gewählt ist. Lokales Lesen funktioniert weiterhin.',
  exchanges: 'Anfragen und Antworten, neueste zuerst',
  promise:
    'Die Antwort auf einen Schreibvorgang kommt, wenn ein Quorum ihn committet und der Knoten ihn angewendet hat.',
  at: (node) => `bei ${node}`,
  pending: 'Gesendet, noch keine Antwort …',
  noText: (bytes) => `${count(bytes, 'Byte', 'Bytes')}, kein Text`,
  noKey: 'Geben Sie zuerst einen Schlüssel ein.',
  curl: 'Als curl kopieren',
  removeConfirm: (key) => `${key} wirklich löschen`,
  removeImpact:
    'Löscht den Schlüssel auf allen Knoten. Das lässt sich rückgängig machen, bis der Schlüssel neu geschrieben wird.',
  undo: 'Rückgängig',
  undoName: (key) => `Änderung von ${key} rückgängig machen`,
  verbs: { set: 'Setzen', get: 'Lesen', remove: 'Löschen' },
  answer(answer) {
    switch (answer.verb) {
      case 'set':
        return `Geschrieben bei Index ${integer(answer.index)}, Term ${answer.term}.`;
      case 'remove':
        return answer.existed
          ? `Gelöscht bei Index ${integer(answer.index)}, Term ${answer.term}.`
          : `Diesen Schlüssel gab es nicht (entschieden bei Index ${integer(answer.index)}, Term ${answer.term}).`;
      case 'get':
        if (!answer.found) return 'Diesen Schlüssel gibt es nicht.';
        return `Geschrieben von Index ${integer(answer.found.index)}.`;
    }
  },
};

// Progress of a write

const write: Catalogue['write'] = {
  title: 'Fortschritt dieses Schreibvorgangs',
  requested: 'angefordert',
  toAccept: 'noch nicht im Log',
  accepted: ({ index, term }) => `angenommen bei ${integer(index)}, Term ${term}`,
  toCommit: 'noch nicht committet',
  committed: 'committet',
  applied: (some, all) => `angewendet auf ${some} von ${all}`,
};

// Stage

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

const stage: Catalogue['stage'] = {
  lag: (seconds) =>
    `Um ${seconds.toLocaleString('de')} s verzögert, damit beide Enden jeder Nachricht bekannt sind.`,
  asTable: 'Als Tabelle anzeigen',
  ring: 'Die Knoten und die Nachrichten zwischen ihnen',
  ringSummary: (rate) => `${rate} Nachrichten pro Sekunde.`,
  link: (from, to) => `Verbindung zwischen ${from} und ${to}`,
  node: (id, face, term) => `${id}, ${face}, Term ${term}`,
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

// Timeline

const timeline: Catalogue['timeline'] = {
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
    turns: {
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

// Stage: the sentences beside the ring

const tenths = (ms: number): string =>
  `${(ms / 1_000).toLocaleString('de', { minimumFractionDigits: 1, maximumFractionDigits: 1 })} s`;

const processEvents: Record<Turn['what'], string> = {
  started: 'ist gestartet',
  stopped: 'wurde beendet',
  killed: 'wurde hart beendet',
  crashed: 'ist abgestürzt',
  paused: 'wurde angehalten',
  resumed: 'wurde fortgesetzt',
};

const commentary: Catalogue['commentary'] = {
  title: 'Was geschieht',
  remarks: {
    process: ({ node, what }) => `${node} ${processEvents[what]}.`,
    asks({ node, leader, cause, silentMs }) {
      const asks = `${node} fragt die anderen, ob er eine Wahl gewinnen könnte.`;
      if (cause === 'transfer') return `${leader ?? 'Der Leader'} übergibt die Führung an ${node}.`;
      if (cause === 'asked') return `${node} wurde aufgefordert, eine Wahl zu starten.`;
      if (leader === null) return `${node} kennt keinen Leader. ${asks}`;
      if (cause === 'disconnected') return `Die Verbindung zu ${leader} wurde geschlossen. ${asks}`;
      const silence =
        silentMs === null
          ? `${leader} sendet nichts mehr.`
          : `${leader} hat seit ${tenths(silentMs)} nichts gesendet.`;
      return `${silence} ${asks}`;
    },
    campaigns: ({ node, term }) =>
      `Eine Mehrheit antwortet mit Ja. ${node} beginnt Term ${term} und bittet um Stimmen.`,
    refused: ({ voter, candidate, refusal }) =>
      `${voter} lehnt ${candidate} ab: ${timeline.elections.refusals[refusal] ?? refusal}.`,
    won: ({ node, term, votes, voters }) =>
      `${node} hat ${votes} von ${voters} Stimmen und ist Leader in Term ${term}.`,
    'not-elected': ({ node }) => `${node} wird nicht Leader.`,
    'stepped-down': ({ node, reason }) =>
      `${node} ist nicht mehr Leader: ${timeline.happenings.ends[reason] ?? reason}.`,
    follows: ({ node, leader }) => `${node} folgt ${leader}.`,
    committed: ({ leader, from, to }) =>
      from === to
        ? `Eine Mehrheit hat Eintrag ${integer(from)} gespeichert: ${leader} committet ihn.`
        : `Eine Mehrheit hat die Einträge ${integer(from)} bis ${integer(to)} gespeichert: ${leader} committet sie.`,
    fault({ node, peer, direction, effect, healed }) {
      const arrow = { out: '→', in: '←', both: '↔' }[direction];
      const link = `Die Verbindung ${node} ${arrow} ${peer}`;
      return healed
        ? `${link} ist wieder in Ordnung.`
        : `${link} hat eine Störung: ${effectInWords(effect)}.`;
    },
    members({ joined, removed, promoted, demoted }) {
      const changes = [
        [joined, 'wurde aufgenommen', 'wurden aufgenommen'],
        [removed, 'wurde entfernt', 'wurden entfernt'],
        [promoted, 'ist jetzt Voter', 'sind jetzt Voter'],
        [demoted, 'ist jetzt Learner', 'sind jetzt Learner'],
      ] as const;
      const told = changes.flatMap(([ids, one, many]) =>
        ids.length === 0 ? [] : [`${list(ids)} ${ids.length === 1 ? one : many}`],
      );
      return `${told.join(', ')}.`;
    },
  },
  now: {
    steady: (leader, followers) =>
      followers.length === 0
        ? `${leader} ist der einzige Voter und der Leader.`
        : `${leader} ist der Leader. Seine Heartbeats verhindern, dass ${list(followers)} eine Wahl ${followers.length === 1 ? 'startet' : 'starten'}.`,
    electing: 'Es gibt keinen Leader. Eine Wahl läuft.',
    leaderless:
      'Es gibt keinen Leader. Die nächste Wahl beginnt, wenn ein Election-Timeout abläuft.',
    quorumLost: 'Zu wenige Knoten laufen, um einen Leader zu wählen. Schreiben ist nicht möglich.',
    empty: 'Es gibt noch keinen Cluster.',
  },
  none: 'Noch ist nichts geschehen. Halten Sie den Leader an oder schreiben Sie einen Schlüssel, und lesen Sie hier, was folgt.',
  message: 'Nachricht',
  entry: (index) => `Eintrag ${index}`,
  goTo: (time) => `Gehe zu ${time}`,
};

// Time bar and recordings

const time: Catalogue['time'] = {
  actions: {
    play: 'Wiedergeben',
    pause: 'Wiedergabe anhalten',
    back: 'Voriges Ereignis',
    step: 'Nächstes Ereignis',
    slower: 'Langsamer',
    faster: 'Schneller',
    live: 'Zurück zu Live',
    close: 'Zurück zum laufenden Cluster',
    open: 'Aufzeichnung öffnen',
  },
  bar: 'Zeit',
  live: 'LIVE',
  end: 'ENDE',
  speed: 'Tempo',
  speedOf: (speed) => (speed < 1 ? `1/${Math.round(1 / speed)}×` : `${speed}×`),
  at: 'Uhrzeit',
  wrongTime: 'Geben Sie eine Uhrzeit wie 14:03:09.120 aus dem aufgezeichneten Zeitraum ein.',
  zoomIn: 'Weniger Zeit anzeigen',
  zoomOut: 'Mehr Zeit anzeigen',
  follow: 'Die letzten anzeigen',
  last: (ms) => (ms % 60_000 === 0 ? `${ms / 60_000} min` : duration(ms)),
  part: 'Ausschnitt',
  tape: 'Angezeigter Zeitpunkt',
  tapeHint:
    'Die Pfeiltasten gehen zum vorigen oder nächsten Ereignis, mit Umschalt um eine Sekunde. Bild auf und Bild ab gehen um ein Zehntel des Zeitraums weiter, Pos1 und Ende an seine Enden.',
  moment: (t, term, leader) =>
    term === null
      ? `${clock(t)}, keine Daten`
      : `${clock(t)}, Term ${term}, ${leader ? `Leader ${leader}` : 'kein Leader'}`,
  marks: {
    won: (node, term) => `${node} gewählt, Term ${term}`,
    election: (node, term) => `${node} nicht gewählt, Term ${term}`,
    ...timeline.happenings.turns,
    membership: () => 'Mitglieder geändert',
    gap: (node) => `Ereignisse von ${node} fehlen`,
  },
  fault: (from, to, owner) => `Störung ${from}–${to}${owner === null ? '' : ` von ${owner}`}`,
  unheard: 'keine Daten',
  recording: {
    banner: (of, at) => `Dies ist eine Aufzeichnung von ${of}, erstellt am ${at}.`,
    cluster: (id) => (id === null ? 'keinem Cluster' : `Cluster ${id.slice(0, 8)}`),
    redacted: 'Die Ausgabe der Prozesse wurde weggelassen.',
    skipped: (records) =>
      records === 1
        ? 'Ein Datensatz fehlt, weil diese Version seine Art nicht kennt.'
        : `${records} Datensätze fehlen, weil diese Version ihre Art nicht kennt.`,
    drop: 'Legen Sie die Aufzeichnung hier ab, um sie zu öffnen',
    opening: 'Die Aufzeichnung wird geöffnet …',
    writing: 'Die Aufzeichnung wird geschrieben …',
    offer: 'Kein Cluster antwortet. Eine Aufzeichnung können Sie trotzdem öffnen.',
    export: 'Aufzeichnung speichern',
    whole: 'Der ganze Verlauf',
    visible: 'Der Zeitraum der Zeitleiste unten',
    redact: 'Ausgabe der Prozesse weglassen',
    contains:
      'Eine Aufzeichnung enthält Zustände, Ereignisse, Nachrichten und Messwerte, aber nie Schlüssel oder Werte.',
    save: 'Speichern',
    dismiss: 'Schließen',
    trouble: {
      foreign: () => 'Diese Datei ist keine Aufzeichnung.',
      newer: (version) =>
        `Eine spätere Version von Quorate hat diese Aufzeichnung geschrieben (Format ${version}): Öffnen Sie sie dort.`,
      damaged: (line, byte) =>
        `Die Aufzeichnung ist in Zeile ${line} beschädigt, bei Byte ${byte} ihres Textes. Nichts davon wurde geöffnet.`,
      'too-large': (mebibytes) =>
        `Die Aufzeichnung enthält mehr als ${mebibytes} MiB. Größere öffnet diese Seite nicht.`,
      failed: (message) => `Der Browser konnte das nicht ausführen: ${message}`,
    },
  },
};

// Nodes

const nodes: Catalogue['nodes'] = {
  states: {
    ...cluster.liveness,
    ...cluster.membership,
    leader: 'Leader',
    candidate: 'Kandidat',
    'pre-candidate': 'Pre-Kandidat',
    follower: 'Follower',
    blank: 'ohne Cluster',
    outsider: 'kein Mitglied',
    unknown: 'unbekannt',
    running: 'läuft',
    exited: 'beendet',
    probe: 'prüft den Stand',
    replicate: 'repliziert',
    snapshot: 'erhält einen Snapshot',
    full: 'voll',
    failed: 'verweigert das Schreiben',
    stalled: 'antwortet nicht',
  },
  sections: {
    office: 'Rolle und Term',
    log: 'Log',
    replication: 'Aus Sicht des Leaders',
    peers: 'Peers',
    configuration: 'Konfiguration',
    timers: 'Timer',
    process: 'Prozess',
    resources: 'Ressourcen',
  },
  rows: {
    liveness: 'Zustand',
    role: 'Rolle',
    membership: 'Mitgliedschaft',
    term: 'Term',
    vote: 'Stimme für',
    leader: 'Leader (aus seiner Sicht)',
    transferTo: 'Übergibt die Führung an',
    firstIndex: 'Erster Index',
    lastIndex: 'Letzter Index',
    lastTerm: 'Letzter Term',
    durableIndex: 'Auf dem Datenträger',
    commitIndex: 'Commit-Index',
    appliedIndex: 'Angewendet',
    snapshotIndex: 'Snapshot',
    keys: 'Schlüssel',
    sessions: 'Sitzungen',
    progress: 'Replikation',
    match: 'Match-Index',
    next: 'Next-Index',
    inflight: 'Unterwegs',
    contact: 'Letzter Kontakt',
    connected: 'Verbindungen',
    protocol: 'Protokoll',
    faults: 'Erzeugte Störungen',
    cluster: 'Cluster-ID',
    configurationIndex: 'Stand von Index',
    committed: 'Committet',
    voters: 'Voter',
    learners: 'Learner',
    outgoing: 'Bisherige Voter',
    removed: 'Entfernt',
    leaderContact: 'Letzter Kontakt mit dem Leader',
    electionIn: 'Wahl in',
    electionMin: 'Election-Timeout von',
    electionMax: 'Election-Timeout bis',
    heartbeat: 'Heartbeat',
    process: 'Prozess',
    pid: 'Prozess-ID',
    uptime: 'Läuft seit',
    restarts: 'Neustarts',
    exit: 'Beendet durch',
    url: 'HTTP',
    raftPort: 'Peer-Port',
    version: 'Version',
    disk: 'Datenträger',
    sync: 'fsync, p99',
    loop: 'Verzögerung der Event-Loop, p99',
    cpu: 'CPU',
    rss: 'Arbeitsspeicher',
    heap: 'Heap',
    openCalls: 'Offene Aufrufe',
    unapplied: 'Noch nicht angewendet',
  },
  yes: 'ja',
  no: 'nein',
  none: '–',
  noNodes: 'Es gibt noch keine Knoten.',
  comparison: 'Knoten im Vergleich',
  variable: 'Wert',
  onlyVaried: 'Nur Unterschiede',
  nothingVaries: 'Keine Unterschiede zwischen den laufenden Knoten.',
  varied: 'unterscheidet sich zwischen den Knoten',
  differs: 'weicht vom Leader ab',
  ahead: (by) => `${by} vor dem Leader`,
  behind: (by) => `${by} hinter dem Leader`,
  legend: {
    odd: 'weicht vom Leader ab',
    varied: 'die Knoten unterscheiden sich in dieser Zeile',
    old: 'letzter bekannter Wert',
  },
  copy: 'Als JSON kopieren',
  neverHeard: 'noch kein Kontakt',
  nodeNamed: (id) => `Knoten ${id}`,
  unknownNode: (id) => `Es gibt keinen Knoten ${id}.`,
  toAll: 'Alle Knoten',
  others: 'Knoten',
  blank: 'Sein Datenverzeichnis ist leer: Er gehört noch zu keinem Cluster.',
  removed: 'Der Cluster hat ihn entfernt. Er ist inaktiv, bis er wieder aufgenommen wird.',
  problem: (problem) => `Verbindung: ${problem}`,
  foreign: 'Anderswo gestartet: Er lässt sich hier weder beenden noch starten.',
  beliefs: {
    title: 'Seine Sicht auf den Cluster',
    own: (id) => `${id} meldet`,
    cluster: 'Der Cluster meldet',
    about: {
      leader: 'Leader',
      term: 'Term',
      cluster: 'Cluster-ID',
      voters: 'Voter',
      configuration: 'Konfiguration von',
    },
    wrong: 'weicht vom Cluster ab',
  },
  followers: {
    title: 'Seine Follower',
    follower: 'Follower',
    none: 'Er hat keine Follower.',
    never: 'nie',
  },
  catchUp: {
    name: (id) => `Fortschritt der Replikation von ${id}`,
    complete: 'vollständig',
    entries: (missing) => `noch ${count(missing, 'Eintrag', 'Einträge')}`,
    snapshot: (percent, missing) => `Snapshot ${percent} %, noch ${missing}`,
  },
  connections: {
    title: 'Verbindungen',
    open: 'verbunden',
    broken: 'nicht verbunden',
    protocol: (version) => `Protokoll ${version}`,
    none: 'Keine Peers.',
  },
  members: {
    leaving: 'scheidet aus',
    asOf: (index) => `Stand von Index ${integer(index)}`,
    uncommitted: 'noch nicht committet',
    joint: 'zwei Konfigurationen sind aktiv',
  },
  faults: {
    title: 'Erzeugte Störungen',
    none: 'Keine.',
    impossible: 'Keine: Dieser Knoten wurde ohne QUORATE_CHAOS=on gestartet.',
  },
  log: {
    title: 'Ausgabe seines Prozesses (Zeiten in UTC)',
    none: 'Noch keine Ausgabe.',
    more: 'Alle Zeilen anzeigen',
    follow: 'Neueste anzeigen',
    kept: (lines, earlier) =>
      `${count(lines, 'Zeile', 'Zeilen')}${earlier > 0 ? `, ${integer(earlier)} davor` : ''}`,
  },
};

// Data

const keyCount = (number: number) => count(number, 'Schlüssel', 'Schlüssel');

const data: Catalogue['data'] = {
  search: 'Schlüssel suchen',
  searchHint: 'Text im Namen',
  node: 'Lesen von',
  level: 'Konsistenz',
  leads: (id) => `${id} (Leader)`,
  newKey: 'Neuer Schlüssel',
  newKeyHere: 'Neuer Schlüssel hier',
  refresh: 'Aktualisieren',
  pastNote: 'Die Seite zeigt die jetzigen Schlüssel: Der Verlauf enthält keine Werte.',
  outdated: 'Viele Schlüssel wurden geändert. Aktualisieren Sie, um sie zu sehen.',

  tree: (node) => `Schlüssel auf ${node}`,
  nobody: 'Kein Knoten läuft.',
  more: 'Mehr …',
  reading: 'Wird gelesen …',
  full: (held) =>
    `Die ersten ${integer(held)} Schlüssel werden angezeigt. Suchen Sie, um andere zu finden.`,
  noKeys: 'Noch keine Schlüssel.',
  noKeysHere: 'Hier gibt es keine Schlüssel mehr.',
  firstKey: 'Den ersten Schlüssel schreiben',
  tryAgain: 'Erneut versuchen',
  readLocally: (node) => `Lokale Kopie von ${node} lesen`,
  found: (number) => `${keyCount(number)} gefunden`,
  searching: (reached) => (reached === null ? 'Suche läuft …' : `Suche läuft, bei ${reached} …`),
  searchPaused: (number) => `Bisher ${keyCount(number)} gefunden`,
  nothingFound: (text) => `Kein Schlüssel hat „${text}“ im Namen.`,
  goOn: 'Weitersuchen',
  stop: 'Abbrechen',
  bytes: (number) => count(number, 'Byte', 'Bytes'),
  index: (number) => `Index ${integer(number)}`,

  allKeys: 'Alle Schlüssel',
  noSuchKey: 'Diesen Schlüssel gibt es nicht.',
  makeIt: 'Erstellen',
  facts: {
    written: 'Geschrieben von Eintrag',
    created: 'Zuerst geschrieben von',
    version: 'Version',
    size: 'Größe',
    read: 'Gelesen',
  },
  versionOf: (version) => (version === 1 ? '1, nie geändert' : integer(version)),
  readAt: (node, level, ms) => `${level} auf ${node}, ${Math.round(ms)} ms`,
  views: { text: 'Text', json: 'JSON', hex: 'Hex' },
  viewsName: 'Wert anzeigen als',
  value: 'Wert',
  emptyValue: 'Der Wert ist leer.',
  noText: 'Diese Bytes sind kein UTF-8-Text. Zeigen Sie sie als Hex an.',
  noJson: (problem) => `Das ist kein gültiges JSON: ${problem}`,
  cut: (shown, all) => `Die ersten ${integer(shown)} von ${integer(all)} Zeichen werden angezeigt.`,
  showAll: 'Alles anzeigen',
  edit: 'Bearbeiten',
  editUnavailable: 'Binäre Werte lassen sich hier nicht bearbeiten.',
  copyKey: 'Schlüssel kopieren',
  copyValue: 'Wert kopieren',
  copyCurl: 'Als curl kopieren',
  remove: 'Löschen',
  removeName: (key) => `${key} löschen`,
  noLeaderWrites: 'Es gibt keinen Leader: Schreiben ist nicht möglich.',
  changedMeanwhile: (index) => `Inzwischen geändert, von Eintrag ${integer(index)}.`,
  removedMeanwhile: (index) => `Inzwischen gelöscht, von Eintrag ${integer(index)}.`,

  editing: (key) => `${key} bearbeiten`,
  making: 'Neuer Schlüssel',
  keyName: 'Schlüssel',
  guarded: 'Nur, wenn er inzwischen nicht geändert wurde',
  guardedNew: 'Nur, wenn es den Schlüssel noch nicht gibt',
  brokenJson: (problem) => `Der Wert war JSON, dieser Text ist es nicht: ${problem}`,
  saveAnyway: 'Trotzdem speichern',
  unguarded: 'Sonst gilt der letzte Schreibvorgang.',
  save: 'Speichern',
  saving: 'Wird gespeichert …',
  cancel: 'Abbrechen',
  conflict: 'Der Schlüssel wurde inzwischen geändert. Es wurde nichts geschrieben.',
  conflictTheirs: (index) => `Der jetzige Wert wurde von Eintrag ${integer(index)} geschrieben.`,
  conflictGone: 'Der Schlüssel wurde gelöscht.',
  diff: 'Jetziger Wert und Ihrer',
  lineTheirs: 'jetzt',
  lineYours: 'Ihrer',
  folded: (lines) => count(lines, 'unveränderte Zeile', 'unveränderte Zeilen'),
  noDiff: 'Die beiden Werte lassen sich nicht Zeile für Zeile vergleichen.',
  overwrite: 'Überschreiben',
  takeTheirs: 'Meinen Wert verwerfen',
  editAgain: 'Weiter bearbeiten',

  group: (prefix) => `Schlüssel, die mit ${prefix} beginnen`,
  holds: (number) => keyCount(number),
  counting: 'Wird gezählt …',
  count: 'Neu zählen',
  removeGroup: 'Alle Schlüssel löschen …',
  removeTitle: (prefix) =>
    prefix === '' ? 'Alle Schlüssel löschen' : `Alle Schlüssel in ${prefix} löschen`,
  removeCount: (number) =>
    number === 0
      ? 'Solche Schlüssel gibt es nicht.'
      : `${keyCount(number)} ${number === 1 ? 'wird' : 'werden'} auf allen Knoten gelöscht. Das lässt sich nicht rückgängig machen:`,
  andMore: (number) => `und ${integer(number)} weitere`,
  typeCount: (number) => `Geben Sie zur Bestätigung ${number} ein`,
  removeAll: (number) => `${keyCount(number)} löschen`,
  removedSoFar: (removed, all) => `${integer(removed)} von ${keyCount(all)} gelöscht`,
  removalDone: (removed) => `${keyCount(removed)} gelöscht.`,
  removalStopped: (removed) => `Abgebrochen: ${keyCount(removed)} gelöscht, die übrigen bleiben.`,
  close: 'Schließen',

  copies: 'Dieser Schlüssel auf jedem Knoten',
  copiesHint: 'Liest die lokale Kopie jedes Knotens. Sie kann veraltet sein.',
  compare: 'Vergleichen',
  copyColumns: {
    node: 'Knoten',
    index: 'Index',
    value: 'Wert',
    comparison: (node) => `Verglichen mit ${node}`,
  },
  comparisons: {
    same: 'gleich',
    older: 'ein älterer Wert',
    newer: 'ein neuerer Wert',
    missing: 'fehlt',
    extra: 'nur hier',
    'other-value': 'ein anderer Wert am selben Index',
  },
  allSame: (number) =>
    number === 1
      ? 'Ein Knoten hat geantwortet.'
      : `${integer(number)} Knoten haben geantwortet: Alle Kopien sind gleich.`,
  notAsked: (number) => `${count(number, 'Knoten antwortet', 'Knoten antworten')} nicht.`,
  someDiffer: (number) => `${count(number, 'Kopie weicht', 'Kopien weichen')} ab.`,

  writes: 'Ihre Schreibvorgänge',
  wrote: (key) => `${key} gesetzt`,
  deleted: (key) => `${key} gelöscht`,
  undone: (what) => `Rückgängig: ${what}`,
  writing: 'gesendet, noch keine Antwort …',
  done: (index, term) => `committet und angewendet bei Index ${integer(index)}, Term ${term}`,
  refused: 'abgelehnt: Der Schlüssel wurde inzwischen geändert, es wurde nichts geschrieben',
};

// Chaos

const chaos: Catalogue['chaos'] = {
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
    sides: ({ sides }: LinksIf) =>
      sides.length < 2
        ? 'Alle laufenden Knoten bleiben verbunden, direkt oder über andere.'
        : `${sides.map((side) => list(side)).join(' | ')}: Keine Verbindung dazwischen funktioniert in beide Richtungen.`,
    able({ ableToLead, after: { quorum } }: LinksIf): string {
      if (ableToLead.length === 0) {
        return `Kein Knoten erreicht ein Quorum von ${quorum}: Schreiben ist nicht möglich.`;
      }
      return `${list(ableToLead)} ${ableToLead.length === 1 ? 'erreicht' : 'erreichen'} ein Quorum von ${quorum}: Einer davon wird Leader, und Schreiben bleibt möglich.`;
    },
    leader({ before: { leader }, strands }: LinksIf): string {
      if (leader === null) return 'Es gibt jetzt keinen Leader.';
      return strands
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
    face: 'Beheben',
    name: (ways, it) => `${waysInWords(ways)} beheben (${effectInWords(it)})`,
    busy: 'Wird behoben …',
    all: 'Alle beheben',
    allBusy: 'Alle werden behoben …',
    allNone: 'Jetzt ist keine Störung aktiv.',
  },
  isolate: {
    face: 'Isolieren',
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

// Members

function memberChange({ type, id }: MemberChange): string {
  switch (type) {
    case 'add':
      return `${id} aufnehmen`;
    case 'promote':
      return `${id} zum Voter machen`;
    case 'demote':
      return `${id} zum Learner machen`;
    case 'remove':
      return `${id} entfernen`;
  }
}

const memberChanges = (all: readonly MemberChange[]) => list(all.map(memberChange));

const members: Catalogue['members'] = {
  quorum: {
    title: 'Quorum',
    none: 'Noch kein Cluster. Machen Sie einen Knoten zum ersten Mitglied; die anderen können dann hinzukommen.',
    rule: (voters, quorum) => `${voters} Voter: Jede Entscheidung braucht ${quorum} davon.`,
    joint: 'Zwei Konfigurationen sind aktiv: Jede Entscheidung braucht eine Mehrheit in beiden.',
    both: 'und',
    now: 'Voter',
    next: 'Neue Voter',
    old: 'Bisherige Voter',
    needs: (working, voters, quorum) => `${working} von ${voters} einsatzbereit, ${needed(quorum)}`,
    spare: (tolerance) =>
      tolerance < 0
        ? 'Kein Quorum: Entscheidungen sind nicht möglich.'
        : tolerance === 0
          ? 'Toleriert keinen Ausfall.'
          : `Toleriert ${count(tolerance, 'Ausfall', 'Ausfälle')}.`,
    works: 'einsatzbereit',
    missing: 'nicht einsatzbereit',
    committed: (index) => `Committet bei Index ${integer(index)}.`,
    uncommitted: (index) => `Bei Index ${integer(index)}, noch nicht committet.`,
    past: 'Stand zum angezeigten Zeitpunkt.',
  },
  roll: {
    title: 'Mitglieder',
    member: 'Mitglied',
    part: 'Rolle',
    state: 'Zustand',
    address: 'Peer-Adresse',
    way: 'Repliziert',
    actions: 'Aktionen',
    parts: { voter: 'Voter', learner: 'Learner', leaving: 'scheidet aus' },
    needed: 'nötig für das Quorum',
    leads: 'Leader',
    outsiders: 'Keine Mitglieder',
  },
  orders: {
    title: 'Ihre Änderungen',
    stages: { requested: 'angefordert', accepted: 'angenommen', committed: 'committet' },
    of: (order) => {
      switch (order.kind) {
        case 'change':
          return memberChanges(order.changes);
        case 'transfer':
          return `Führung an ${order.to} übergeben`;
        case 'bootstrap':
          return `${order.id} zum ersten Mitglied machen`;
      }
    },
    stage: (stage) => {
      switch (stage.at) {
        case 'requested':
          return 'noch nicht im Log des Leaders';
        case 'accepted':
          return `bei Index ${integer(stage.index)}, noch nicht committet`;
        case 'committed':
          return `bei Index ${integer(stage.index)}, ${stage.known} von ${stage.of} Knoten bekannt`;
        case 'handed-over':
          return 'erledigt';
        case 'failed':
          return failure.explain(stage.problem);
      }
    },
    asked: (via) => `an ${via} gesendet`,
    dismiss: 'Aus der Liste entfernen',
  },
  wizard: {
    title: 'Knoten hinzufügen',
    steps: {
      choose: 'Auswählen',
      look: 'Prüfen',
      learner: 'Learner',
      voter: 'Voter',
    },
    startNew: 'Neuen Knoten starten',
    startNewHint: 'Ein weiterer Prozess auf diesem Rechner.',
    or: 'oder',
    address: 'Adresse seines Peer-Ports',
    addressHint:
      'host:port, mit dem RAFT_SERVER_PORT dieses Knotens. Starten Sie den Knoten zuerst.',
    badAddress: 'Geben Sie host:port ein, zum Beispiel 10.0.0.4:9000.',
    look: 'Prüfen',
    starting: 'Ein Knoten wird gestartet …',
    looking: (via, address) => `${via} verbindet sich mit ${address} …`,
    seen: (via) => `Aus Sicht von ${via}`,
    identity: { id: 'ID', cluster: 'Cluster', incarnation: 'Inkarnation', url: 'HTTP' },
    noCluster: 'keiner',
    findings: {
      blank: (id) => `${id} antwortet. Er gehört zu keinem Cluster und kann hinzukommen.`,
      emptied: (id) =>
        `${id} ist Mitglied, antwortet aber mit leerem Datenverzeichnis: Seine Daten sind verloren. Er kommt als neuer Knoten hinzu.`,
      returning: (id) =>
        `${id} antwortet. Er war schon einmal Mitglied und kann wieder hinzukommen.`,
      moved: (id) =>
        `${id} antwortet. Er ist Mitglied mit einer anderen Adresse: Die Aufnahme aktualisiert sie.`,
      member: (id) => `${id} antwortet. Er ist schon Mitglied.`,
      namesake: (id) =>
        `Dieser neue Knoten hat die ID ${id}, die ein anderes Mitglied verwendet. Starten Sie ihn mit einer freien ID (RAFT_NODE_ID).`,
      foreign: (id) =>
        `${id} gehört zu einem anderen Cluster. Leeren Sie sein Datenverzeichnis, bevor er zu diesem hinzukommt.`,
    },
    advice: {
      'peer-unreachable':
        'Läuft der Knoten? Haben Sie seinen HTTP-Port statt des Peer-Ports eingegeben? Blockiert eine Firewall den Port? Jedes Mitglied muss ihn erreichen.',
    },
    stay: 'Learner bleiben',
    stayHint:
      'Er erhält jeden Eintrag, hat aber keine Stimme. Sie können ihn jederzeit zum Voter machen.',
    join: (id) => `${id} aufnehmen`,
    joining: (id) => `${id} wird als Learner aufgenommen.`,
    catchingUp: (id) => `${id} ist Learner und holt auf; danach wird er Voter.`,
    stays: (id) => `${id} ist Learner.`,
    done: (id) => `${id} ist Voter.`,
    again: 'Weiteren hinzufügen',
    back: 'Zurück',
    retry: 'Erneut prüfen',
  },
  draft: {
    title: 'Mehrere Änderungen auf einmal',
    hint: 'Entweder werden alle Änderungen wirksam oder keine.',
    node: 'Knoten',
    now: 'Jetzt',
    after: 'Danach',
    targets: {
      voter: 'Voter',
      'voter-now': 'sofort Voter',
      learner: 'Learner',
      out: 'kein Mitglied',
    },
    targetOf: (id) => `Neue Rolle von ${id}`,
    joint:
      'Mehr als ein Voter ändert sich: Bis die Änderung committet ist, braucht jede Entscheidung eine Mehrheit der bisherigen und der neuen Voter.',
    single: 'Höchstens ein Voter ändert sich: Bisherige und neue Mehrheiten überschneiden sich.',
    nothing: 'Keine Änderungen.',
    apply: 'Mitglieder ändern',
    confirm: 'Ändern',
    word: 'Mitglieder',
    applying: 'Die Mitglieder werden geändert …',
    reset: 'Zurücksetzen',
    summary: memberChanges,
  },
};

// Metrics

const metrics: Catalogue['metrics'] = {
  names: {
    committed: 'Committete Einträge',
    writes: 'Schreibvorgänge',
    reads: 'Lesevorgänge',
    writeLatency: 'Schreiblatenz',
    readLatency: 'Leselatenz',
    sync: 'Fsync',
    batch: 'Einträge pro Fsync',
    openCalls: 'Offene Aufrufe',
    unapplied: 'Committet, nicht angewendet',
    lag: 'Hinter dem Commit-Index',
    sent: 'Gesendete Nachrichten',
    elections: 'Gestartete Wahlen',
    memory: 'Arbeitsspeicher',
    cpu: 'CPU',
    loop: 'Verzögerung der Event-Loop',
  },
  units: {
    perSecond: 'pro Sekunde',
    ms: 'ms',
    entries: 'Einträge',
    calls: 'Aufrufe',
    times: 'mal',
    bytes: 'MiB',
    share: '% eines Kerns',
  },
  quantile: 'Latenzen',
  quantiles: { p50: 'Median', p99: 'p99' },
  messages: 'Nachrichten',
  allMessages: 'alle Arten',
  nodes: 'Knoten',
  show: 'Anzeigen',
  charts: 'Diagramme',
  table: 'Tabelle',
  csv: 'Als CSV speichern',
  prometheusOf: (node) => `Messwerte von ${node} im Prometheus-Format`,
  none: 'Keine Daten in diesem Zeitraum. Neue Werte kommen jede Sekunde, solange diese Seite geöffnet ist.',
  hint: 'Klicken Sie, um zu einem Zeitpunkt zu gehen. Ziehen Sie, um einen Ausschnitt zu vergrößern. Mit der Tastatur geht beides in der Zeitleiste unten.',
  now: 'Neuester',
  lowest: 'Kleinster',
  median: 'Median',
  highest: 'Größter',
  node: 'Knoten',
  summary: (name, figures) => `${name}: ${figures.join('; ')}`,
  figures: (node, last, highest) => `${node} ${last}, höchstens ${highest}`,
};

// Why: explanations

const absentNode = ({ id: node, liveness, how }: Absent): string => {
  const reason =
    liveness === 'unknown'
      ? ({ kind: 'unheard', node } as const)
      : ({ kind: 'away', node, liveness, how } as const);
  return say(verdict.reasons, reason).replace(/\.$/, '');
};

const diskFaults = {
  full: 'ist voll',
  failed: 'verweigert das Schreiben',
  stalled: 'antwortet nicht',
};

const stepDownReasons: Record<string, string> = {
  'lost-quorum': 'kein Quorum der Voter hat ihm geantwortet',
  removed: 'er wurde aus der Konfiguration entfernt',
  'storage-fault': 'sein Datenträger hat das Schreiben verweigert',
  transferred: 'er hat die Führung übergeben',
};

/** The end of „… weil der Prozess von n1 …“ */
const processEnds: Record<Turn['what'], string> = {
  killed: 'hart beendet wurde',
  crashed: 'abgestürzt ist',
  stopped: 'beendet wurde',
  paused: 'angehalten wurde',
  resumed: 'fortgesetzt wurde',
  started: 'gestartet wurde',
};

const refusedChanges: Record<Refusal, string> = {
  'change-in-progress':
    'Eine frühere Änderung ist noch nicht committet. Es ist immer nur eine Änderung möglich.',
  'no-leader':
    'Es gibt keinen Leader, oder er hat noch keinen Eintrag seines eigenen Terms committet.',
  'not-leader':
    'Die Anfrage ging an einen Knoten, der nicht der Leader ist, und die Weiterleitung war ausgeschaltet.',
  'not-bootstrapped': 'Die Anfrage ging an einen Knoten, der zu keinem Cluster gehört.',
  'already-bootstrapped':
    'Der Knoten gehört schon zu einem Cluster. Cluster werden nie zusammengeführt.',
  'transfer-in-progress':
    'Der Leader übergibt gerade die Führung. Senden Sie die Änderung an den nächsten Leader.',
  'transfer-failed':
    'Nur ein anderer Voter, der läuft und aufgeholt hat, kann die Führung übernehmen.',
  'configuration-changed':
    'Die Mitglieder wurden inzwischen geändert. Prüfen Sie sie und versuchen Sie es erneut.',
  'address-in-use': 'Ein anderes Mitglied verwendet diese Adresse.',
  'unknown-member': 'Der Cluster hat kein Mitglied mit dieser ID.',
  'last-voter': 'Der Cluster hätte keinen Voter mehr.',
  'peer-unreachable':
    'Unter dieser Adresse antwortet kein Knoten. Starten Sie den Knoten, oder korrigieren Sie die Adresse.',
  'peer-mismatch': 'Unter dieser Adresse antwortet ein anderer Knoten.',
  'cluster-mismatch':
    'Der Knoten gehört zu einem anderen Cluster. Leeren Sie sein Datenverzeichnis, bevor er zu diesem hinzukommt.',
  removed: 'Die Anfrage ging an einen Knoten, der kein Mitglied mehr ist.',
  'older-member':
    'Ein Mitglied läuft mit einer älteren Version, die diese Änderung nicht unterstützt.',
  'storage-fault': 'Die Anfrage ging an einen Knoten, dessen Datenträger das Schreiben verweigert.',
  overloaded: 'Der Leader ist überlastet. Versuchen Sie es später erneut.',
  deadline:
    'Die Änderung wurde nicht rechtzeitig committet, weil kein Quorum der Voter geantwortet hat.',
};

const missingEntries = ({ id, match, lastContactMs }: Missing): string =>
  `${id} hat sie bis ${integer(match)}` +
  (lastContactMs === null ? '' : ` (letzter Kontakt vor ${duration(lastContactMs)})`);

const entryCount = (number: number): string => count(number, 'Eintrag', 'Einträge');

const wonBy = (it: { winner: string; term: number; before: string | null }): string =>
  it.before === null || it.before === it.winner
    ? `${it.winner} hat Term ${it.term} gewonnen`
    : `${it.winner} hat Term ${it.term} nach ${it.before} gewonnen`;

const formerLeader = (it: { before: string | null }): string => it.before ?? 'dem Leader';

/** ` (von ann)` */
function byOwners(faults: readonly FaultSpan[]): string {
  const owners = new Set(faults.flatMap(({ owner }) => owner ?? []));
  return owners.size === 0 ? '' : ` (von ${list([...owners])})`;
}

const causes: Catalogue['explanations']['causes'] = {
  unheard: () =>
    'Weder der Supervisor noch ein Knoten antwortet dieser Seite. Deshalb kennt sie keinen Leader.',
  'no-cluster': () =>
    'Noch gehört kein Knoten zu einem Cluster: Machen Sie einen zum ersten Mitglied.',
  led: ({ leader, term }) =>
    `Es gibt einen Leader: ${leader} in Term ${term}, und ein Quorum bestätigt das.`,
  'quorum-lost': ({ up, voters: all, quorum }) =>
    `Nur ${runningVoters({ some: up, voters: all, quorum })}; ${needed(quorum)} für eine Wahl.`,
  stalled: ({ nodes, ms }) =>
    `Der Prozess von ${list(nodes)} war ${duration(ms)} blockiert, länger als ein Election-Timeout.`,
  'voters-down': ({ absent: those }) => `${list(those.map(absentNode))}.`,
  emptied: ({ voters: those }) =>
    `${list(those)} kam mit leerem Datenverzeichnis zurück: Seine Stimme zählt erst, wenn er wieder aufgenommen ist.`,
  disk: ({ voters: those, fault }) =>
    `Der Datenträger von ${list(those)} ${diskFaults[fault]}: Er kann weder Stimmen noch Einträge speichern.`,
  'no-quorum-connected': ({ sides, quorum }) =>
    `Kein Knoten kann mit ${quorum} Votern Nachrichten austauschen: ${sides.map((side) => list(side)).join(' | ')}.`,
  'leader-alone': ({ leader, term, agreeing, quorum }) =>
    `${leader} meldet sich als Leader in Term ${term}, aber nur ${agreeing.length} von ${quorum} nötigen Votern ${agreeing.length === 1 ? 'bestätigt' : 'bestätigen'} das. Er tritt zurück, wenn ihm kein Quorum antwortet.`,
  flapping: ({ faults: those }) =>
    `Die Verbindung ${list(those.map(({ ways }) => waysInWords(ways)))} wird immer wieder getrennt und hergestellt. Eine Wahl wird dadurch vielleicht nicht fertig.`,
  'log-behind': ({ candidate, refusers, term }) =>
    `${list(refusers)} ${refusers.length === 1 ? 'hat' : 'haben'} ${candidate} in Term ${term} abgelehnt: Dem Log von ${candidate} fehlen Einträge, die vielleicht committet sind. Ein Knoten mit neuerem Log muss gewinnen.`,
  'split-vote': ({ candidates, term }) =>
    `Die Stimmen von Term ${term} verteilten sich auf ${list(candidates)}: Kein Kandidat bekam ein Quorum. Election-Timeouts sind zufällig, deshalb gelingt wahrscheinlich der nächste Versuch.`,
  'terms-rising': ({ from, to, ms }) =>
    `Die Terme ${from} bis ${to} begannen innerhalb von ${duration(ms)}, und kein Kandidat hat gewonnen.`,
  'leader-alive': ({ candidate, refusers }) =>
    `${list(refusers)} ${refusers.length === 1 ? 'hat' : 'haben'} ${candidate} abgelehnt, weil es einen Leader gab.`,
  'under-way': ({ candidates, term, pre }) => {
    const one = candidates.length === 1;
    return pre
      ? `${list(candidates)} ${one ? 'fragt' : 'fragen'}, ob eine Wahl zu gewinnen wäre.`
      : `Eine Wahl läuft: ${list(candidates)} ${one ? 'bittet' : 'bitten'} in Term ${term} um Stimmen.`;
  },
  'election-due': ({ last, electionMs }) =>
    `${last === null ? 'Es gab noch keinen Leader' : `Der letzte Leader war ${last}`}. Ein Follower startet eine Wahl nach ${electionMs[0]} bis ${electionMs[1]} ms ohne Heartbeat.`,

  healthy: ({ tolerance }) =>
    `Alle Voter laufen und folgen dem Leader. Der Cluster toleriert ${count(tolerance, 'Ausfall', 'Ausfälle')}.`,
  'does-not-work': () =>
    'Es gibt keinen Leader mit einem Quorum. Deshalb ist Schreiben nicht möglich.',
  'not-following': ({ voters: those, leader }) =>
    `${list(those)} ${those.length === 1 ? 'läuft, folgt' : 'laufen, folgen'} aber ${leader} nicht.`,
  'faults-in-force': ({ faults: those }) =>
    `${count(those.length, 'erzeugte Störung ist', 'erzeugte Störungen sind')} aktiv.`,
  lagging: ({ voters: those }) =>
    `${list(those)} ${those.length === 1 ? 'kann' : 'können'} mit dem Leader nicht mithalten.`,
  'joint-configuration': () =>
    'Zwei Konfigurationen sind aktiv: Jede Entscheidung braucht eine Mehrheit der bisherigen und der neuen Voter.',
  'too-few-voters': ({ voters: number, learners }) =>
    number === 1
      ? `Es gibt nur einen Voter. Damit einer ausfallen darf, sind zwei weitere nötig.${promotable(learners)}`
      : `Von zwei Votern darf keiner ausfallen. Ein dritter ist nötig.${promotable(learners)}`,

  'no-change': () => 'Im Verlauf dieser Seite gibt es keine Wahl.',
  first: (it) => `${wonBy(it)}: die erste Wahl im Verlauf dieser Seite.`,
  transfer: (it) =>
    `${wonBy(it)}, weil die Führung auf Anfrage von ${formerLeader(it)} übergeben wurde.`,
  asked: (it) => `${wonBy(it)}, weil eine Anfrage die Wahl erzwungen hat.`,
  process: (it) =>
    `${wonBy(it)}, weil der Prozess von ${formerLeader(it)} ${processEnds[it.what]}${it.how === null ? '' : ` (${it.how})`}.`,
  'stepped-down': (it) =>
    `${wonBy(it)}, weil ${it.before ?? 'der Leader'} zurückgetreten ist: ${stepDownReasons[it.reason] ?? it.reason}.`,
  'cut-off': (it) =>
    `${wonBy(it)}, wegen ${count(it.faults.length, 'erzeugter Störung', 'erzeugter Störungen')} zwischen ${formerLeader(it)} und den anderen${byOwners(it.faults)}.`,
  'loop-stall': (it) =>
    `${wonBy(it)}, weil der Prozess von ${formerLeader(it)} ${duration(it.ms)} blockiert war.`,
  'connection-closed': (it) =>
    `${wonBy(it)}, weil die Verbindung zu ${formerLeader(it)} aus unbekanntem Grund geschlossen wurde.`,
  silence: (it) =>
    `${wonBy(it)}, weil aus unbekanntem Grund länger als ein Election-Timeout` +
    `${it.electionMs === null ? '' : ` (${it.electionMs[0]} bis ${it.electionMs[1]} ms)`} kein Heartbeat von ${formerLeader(it)} ankam.`,

  'unknown-node': ({ node }) => `Es gibt keinen Knoten ${node}.`,
  'not-behind': ({ node }) =>
    `${node} liegt nicht zurück: Er hat jeden committeten Eintrag angewendet.`,
  'not-running': ({ node, liveness, how }) => `${absentNode({ id: node, liveness, how })}.`,
  'not-a-member': ({ node }) =>
    `${node} ist kein Mitglied dieses Clusters und erhält deshalb keine Einträge.`,
  'nobody-leads': ({ node }) => `Es gibt keinen Leader, der ${node} Einträge senden könnte.`,
  'link-faults': ({ node, leader, faults: those }) =>
    `${count(those.length, 'erzeugte Störung', 'erzeugte Störungen')} zwischen ${leader} und ${node}: ${list(those.map(({ effect, ways }) => `${waysInWords(ways)} ${effectInWords(effect)}`))}.`,
  'not-connected': ({ node, leader, error }) =>
    `${leader} hat keine Verbindung zu ${node}${error === '' ? '' : `: ${error}`}.`,
  snapshot: ({ node, leader, transfer }) =>
    `${node} braucht Einträge, die ${leader} nicht mehr im Log hat, und erhält deshalb einen Snapshot` +
    (transfer === null
      ? '.'
      : ` bei Index ${integer(transfer.index)}: ${percent(transfer.receivedBytes, transfer.bytes)} sind empfangen.`),
  conflict: ({ node, leader, next }) =>
    `Das Log von ${node} weicht von dem von ${leader} ab. ${leader} sucht den letzten gemeinsamen Eintrag und ist jetzt bei ${integer(next)}.`,
  'disk-refuses': ({ node, fault }) => `Der Datenträger von ${node} ${diskFaults[fault]}.`,
  'disk-slow': ({ node, undurable, syncMs }) =>
    `Der Datenträger von ${node} ist langsam: Ein fsync dauert bis zu ${duration(syncMs)}, und ${entryCount(undurable)} ${undurable === 1 ? 'wartet' : 'warten'} darauf.`,
  stalls: ({ node, ms }) =>
    `Der Prozess von ${node} ist immer wieder bis zu ${duration(ms)} blockiert.`,
  'just-started': ({ node, ms, missing: lacking }) =>
    `${node} wurde vor ${duration(ms)} gestartet und holt auf: noch ${entryCount(lacking)}.`,
  applying: ({ node, unapplied }) =>
    `${node} hat alle committeten Einträge und muss noch ${entryCount(unapplied)} anwenden.`,
  'catching-up': ({ node, leader, missing: lacking, inflight }) =>
    `${node} ${lacking === 1 ? 'fehlt' : 'fehlen'} ${entryCount(lacking)}; ${leader} sendet sie (${count(inflight, 'Nachricht', 'Nachrichten')} unterwegs).`,

  'nothing-pending': () => 'Kein Schreibvorgang wartet: Alle Einträge des Leaders sind committet.',
  'no-leader-to-commit': ({ index }) =>
    index === null
      ? 'Es gibt keinen Leader. Deshalb wird kein Schreibvorgang angenommen.'
      : `Es gibt keinen Leader mit einem Quorum. Eintrag ${integer(index)} wartet darauf und geht verloren, wenn ihn der nächste Leader nicht hat.`,
  'not-in-log': ({ index, leader, last }) =>
    `Das Log von ${leader} endet bei ${integer(last)}: Eintrag ${integer(index)} wurde nie angenommen, oder er ging mit einem früheren Leader verloren, bevor er committet war.`,
  acknowledgements: ({ index, leader, have, quorum, missing: behind }) =>
    `${have} von ${quorum} nötigen Votern haben Eintrag ${integer(index)}; ${leader} wartet: ${list(behind.map(missingEntries))}.`,
  'leader-disk': ({ index, leader, durable }) =>
    `${leader} hat erst bis ${integer(durable)} auf seinem Datenträger gespeichert. Danach zählt er sich bei Eintrag ${integer(index)} mit.`,
  joint: ({ index }) =>
    `Zwei Konfigurationen sind aktiv: Eintrag ${integer(index)} braucht auch eine Mehrheit der bisherigen Voter.`,
  'older-term': ({ index, leader, term }) =>
    `Ein Quorum hat Eintrag ${integer(index)}, aber ${leader} darf ihn nur zusammen mit einem Eintrag seines eigenen Terms ${term} committen.`,
  'apply-queue': ({ index, node, applied }) =>
    `Er ist committet; ${node} hat bis ${integer(applied)} angewendet und wendet ${integer(index)} bald an.`,
  done: ({ index, applied, heard }) =>
    `Eintrag ${integer(index)} wartet nicht: Er ist committet und auf ${applied.length} von ${heard} antwortenden Knoten angewendet.`,

  refused: ({ code }) => refusedChanges[code],
  'waits-for-change': ({ index, missing: behind }) =>
    `Die Änderung bei Index ${integer(index)} ist noch nicht committet. Es ist immer nur eine Änderung möglich.` +
    (behind.length === 0
      ? ''
      : ` ${list(behind)} ${behind.length === 1 ? 'hat' : 'haben'} sie noch nicht bestätigt.`),
};

const promotable = (learners: readonly string[]): string =>
  learners.length === 0
    ? ''
    : ` ${list(learners)} ${learners.length === 1 ? 'kann' : 'können'} zum Voter gemacht werden.`;

const percent = (part: number, whole: number): string =>
  whole === 0 ? '0 %' : `${Math.floor((part / whole) * 100)} %`;

// Why: questions and evidence

const questions: Catalogue['why']['questions'] = {
  'no-leader': () => 'Warum gibt es keinen Leader?',
  'at-risk': () => 'Wie sicher ist der Cluster, und warum?',
  change: () => 'Warum hat der Leader gewechselt?',
  behind: ({ node }) => `Warum liegt ${node} zurück?`,
  pending: ({ index }) =>
    index === null ? 'Warum wartet ein Schreibvorgang?' : `Warum wartet Eintrag ${integer(index)}?`,
  refused: ({ node }) =>
    node === null
      ? 'Warum wurde die Änderung der Mitglieder abgelehnt?'
      : `Warum wurde die Änderung von ${node} abgelehnt?`,
};

const processTurns: Record<Turn['what'], string> = {
  killed: 'hart beendet',
  crashed: 'abgestürzt',
  stopped: 'beendet',
  paused: 'angehalten',
  resumed: 'fortgesetzt',
  started: 'gestartet',
};

const proofs: Catalogue['explanations']['proofs'] = {
  event: ({ text }) => text,
  process: ({ what, how }) => `Prozess ${processTurns[what]}${how === null ? '' : ` (${how})`}`,
  link: ({ link, problem }) => `keine Verbindung zu dieser Seite (${problem ?? link})`,
  fault: ({ fault: { effect, owner, ways } }) =>
    `erzeugte Störung${owner === null ? '' : ` von ${owner}`}: ${waysInWords(ways)} ${effectInWords(effect)}`,
  progress: ({ progress }) =>
    `${progress.id}: match ${integer(progress.match)}, next ${integer(progress.next)}, ${progress.state}` +
    (progress.lastContactMs === null
      ? ''
      : `, letzter Kontakt vor ${duration(progress.lastContactMs)}`),
};

const why: Catalogue['why'] = {
  ask: 'Warum?',
  questions,
};

const explanations: Catalogue['explanations'] = {
  causes,
  proofs,
  unknown: 'Im Verlauf dieser Seite fand sich keine Erklärung.',
  nobodyAsked: (subject) => `Für „${subject}“ gibt es keine Erklärung.`,
  evidence: 'Belege',
  more: (number) => `${number} weitere`,
  remedies: 'Empfohlene Aktionen',
  seen: (time) => `Stand von ${time}`,
  atThatMoment: (time) => `Gehe zu ${time} auf der Zeitleiste`,
  onStage: 'Auf der Bühne zeigen',
  onStageAt: (time) => `${time} auf der Bühne zeigen`,
};

// Simulated machines: clock, disk and power

const machines: Catalogue['machines'] = {
  acts: {
    'clock-fast': {
      face: 'Uhr geht 20 % vor',
      name: (node) => `Uhr von ${node} um 20 % zu schnell laufen lassen`,
      effect: (node) =>
        `Die Timeouts von ${node} enden zu früh. Wenn der Leader ausfällt, kandidiert ${node} oft zuerst.`,
    },
    'clock-slow': {
      face: 'Uhr geht 20 % nach',
      name: (node) => `Uhr von ${node} um 20 % zu langsam laufen lassen`,
      effect: (node) =>
        `Die Timeouts von ${node} enden zu spät. Wenn der Leader ausfällt, kandidiert meist ein anderer Knoten zuerst.`,
    },
    'clock-ahead': {
      face: 'Uhr springt eine Stunde vor',
      name: (node) => `Uhr von ${node} um eine Stunde vorstellen`,
      effect: () => 'Der Leader bleibt: Timeouts verwenden eine andere Uhr, die nie springt.',
    },
    'clock-right': {
      face: 'Uhr richtig stellen',
      name: (node) => `Uhr von ${node} richtig stellen`,
      effect: (node) => `Die Uhr von ${node} geht wieder richtig.`,
    },
    'power-cut': {
      face: 'Strom abschalten',
      name: (node) => `Strom von ${node} abschalten`,
      effect: (node) =>
        `${node} fällt aus und kann Daten verlieren, die noch nicht sicher auf seiner Platte sind. Der Cluster verliert nichts, was committet ist.`,
    },
    'torn-write': {
      face: 'Strom beim nächsten Schreiben abschalten',
      name: (node) => `Strom von ${node} beim nächsten Schreiben abschalten`,
      effect: (node) =>
        `${node} fällt aus, während er das nächste Mal in sein Log schreibt. Sind das mehr als 512 Byte, können sie unvollständig sein: Dann entfernt ${node} sie beim nächsten Start.`,
    },
    'lose-disk': {
      face: 'Platte verlieren',
      name: (node) => `Platte von ${node} verlieren`,
      effect: (node) =>
        `${node} startet mit einer leeren Platte neu. Er stimmt erst wieder ab, wenn er das Log vom Leader kopiert hat.`,
    },
  },
  confirm: (name) => `Bestätigen: ${name}`,
};

// Panel with the lessons

const lessons: Catalogue['lessons'] = {
  title: 'Lektionen',
  lead: 'Lernen Sie Raft in kleinen Schritten, auf diesem Cluster. Jede Lektion dauert zwei oder drei Minuten.',
  all: 'Alle Lektionen',
  again: 'Neu beginnen',
  close: 'Lektionen schließen',
  starting: 'Ein neuer Cluster startet…',
  choose: 'Wählen Sie eine Antwort. Dann können Sie es ausprobieren.',
  tryIt: 'Probieren Sie es aus.',
  atOnce: 'Jetzt ausführen',
  right: 'Das war richtig.',
  wrong: 'Sie haben etwas anderes erwartet.',
  answer: (answer) => `Die Antwort ist: ${answer}.`,
  remember: 'Zum Merken',
  next: 'Nächste Lektion',
  preparation: {
    begins: (voters) =>
      `Diese Lektion beginnt mit ${integer(voters)} Votern, die alle funktionieren.`,
    fewer: (now) =>
      `Jetzt sind es ${integer(now)}. Klicken Sie unter [Mitglieder](members) auf **Start a new node**, dann auf **Join**.`,
    more: (now) =>
      `Jetzt sind es ${integer(now)}. Entfernen Sie einen unter [Mitglieder](members).`,
    noLearners:
      'Entfernen Sie die Learner unter [Mitglieder](members), oder machen Sie sie zu Votern.',
    learners: (wanted) =>
      `Außerdem sind ${integer(wanted)} Learner nötig. Klicken Sie unter [Mitglieder](members) auf **Start a new node**, dann auf **Keep as learner** und **Join**.`,
    repair:
      'Starten Sie in der [Übersicht](overview) die Knoten, die nicht funktionieren, oder setzen Sie sie fort. Wenn es Störungen gibt, klicken Sie auf **Heal all**.',
  },
};

export const de: Catalogue = {
  actions,
  chaos,
  cluster,
  commentary,
  data,
  events,
  explanations,
  failure,
  impact,
  keys,
  lessons,
  machines,
  members,
  metrics,
  nodes,
  overview,
  shell,
  stage,
  time,
  timeline,
  verdict,
  why,
  write,
};
