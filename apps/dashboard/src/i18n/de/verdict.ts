import { sizeText } from '@quorate/contract';
import type { Liveness, Refusal } from '../../history/cluster/observation.js';
import type { Outage } from '../../history/cluster/availability.js';
import type { Catalogue } from '../catalogue.js';
import { list, needed, shareOfVoters, waysInWords } from './phrases.js';
import { count, groupList, type Sentences, say, verb } from '../phrases.js';

const nodeStates: Record<Liveness, string> = {
  live: 'läuft',
  silent: 'ist verbunden, meldet aber nichts',
  paused: 'ist angehalten',
  stopping: 'wird beendet',
  dead: 'läuft nicht',
  starting: 'startet',
  unreachable: 'ist nicht erreichbar',
};

const refused: Record<Refusal, (who: string) => string> = {
  token: () => 'Das Token wurde abgelehnt',
  'no-token': () => 'Die Knoten verlangen ein Token',
  origin: (who) => `Diese Seite darf sich nicht mit ${who} verbinden`,
  websocket: (who) => `Keine WebSocket-Verbindung mit ${who}`,
  'other-node': (who) => `Statt ${who} antwortet ein anderer Knoten`,
};

const letIn: Record<Refusal, string> = {
  token: 'Geben Sie ein Token ein, das alle Knoten kennen.',
  'no-token': 'Geben Sie ein Token ein.',
  origin: 'Starten Sie die Knoten mit QUORATE_ALLOWED_ORIGINS und der Adresse dieser Seite.',
  websocket: 'Anfragen werden beantwortet, WebSockets nicht. Ihr Proxy muss sie weiterleiten.',
  'other-node':
    'Jeder Knoten braucht eine eigene Adresse, nicht die eines Load Balancers: siehe HTTP_ADVERTISE_HOST.',
};

const verdictReasons: Catalogue['verdict']['reasons'] = {
  away: ({ node, liveness: how, how: why }) =>
    `${node} ${nodeStates[how]}${why === null ? '' : ` (${why})`}.`,
  'never-reported': ({ node }) => `${node} hat dieser Seite noch nie etwas gemeldet.`,
  emptied: ({ node }) =>
    `${node} hat ein leeres Datenverzeichnis: Nehmen Sie den Knoten erneut auf.`,
  disk: ({ node }) => `${node} kann nicht auf seinen Datenträger schreiben.`,
  'not-following': ({ node, leader }) => `${node} folgt ${leader} nicht.`,
  'rolled-back': ({ node }) =>
    `${node} hat Einträge verloren und stimmt erst wieder ab, wenn er aufgeholt hat.`,
  'cut-off': ({ nodes, from }) =>
    `${list(nodes)} ${verb(nodes, 'ist', 'sind')} von ${list(from)} getrennt.`,
  'not-reached': ({ node, by }) => `${by} erreicht ${node} nicht.`,
  'broken-links': ({ links }) => `${waysInWords(links)} können keine Nachrichten austauschen.`,
  'few-voters': ({ voters }) => `Es gibt nur ${voters} Voter.`,
  joint: () =>
    'Zwei Konfigurationen sind aktiv: Jede Entscheidung braucht eine Mehrheit der bisherigen und der neuen Voter.',
  'links-needed': ({ quorum }) =>
    `Schreiben ist erst wieder möglich, wenn ${quorum} Voter einander erreichen.`,
  'waiting-for-list': () => 'Der Supervisor hat die Liste der Knoten noch nicht gesendet.',
  'waiting-for': ({ nodes }) => `Noch keine Antwort von ${list(nodes)}.`,
  old: () =>
    'Die Seite zeigt den letzten bekannten Stand und stellt die Verbindung automatisch wieder her.',
  'start-cluster': () => 'Wenn der Cluster beendet wurde, starten Sie ihn mit: npm start',
  'add-node': () => 'Fügen Sie einen Knoten hinzu.',
  bootstrap: () =>
    'Kein Knoten gehört zu einem Cluster. Machen Sie einen zum ersten Mitglied und nehmen Sie dann die anderen auf.',
  'start-node': () => 'Starten Sie einen.',
  'voters-needed': ({ missing }) =>
    `Schreiben ist erst wieder möglich, wenn ${missing === 1 ? 'ein weiterer Voter läuft' : `${missing} weitere Voter laufen`}.`,
  agreement: ({ leader, term, ...share }) =>
    `${leader} ist Leader in Term ${term}; ${shareOfVoters(share)} ${verb(share.working, 'bestätigt', 'bestätigen')} das, ${needed(share.quorum)}.`,
  elected: ({ leader, term }) =>
    `${leader} hat gerade Term ${term} gewonnen. Noch wissen das nicht alle Follower.`,
  'enough-to-elect': (share) =>
    `${shareOfVoters(share)} verfügbar, ${needed(share.quorum)} für eine Wahl.`,
  campaign: ({ node, term, preVote }) =>
    preVote
      ? `${node} fragt, ob er eine Wahl gewinnen könnte.`
      : `${node} bittet in Term ${term} um Stimmen.`,
  behind: ({ node, entries }) => `${node} liegt ${count(entries, 'Eintrag', 'Einträge')} zurück.`,
  learner: ({ node }) => `${node} ist Learner und wird Voter, sobald er aufgeholt hat.`,
  'heard-by-peers-only': ({ node }) => `${node} arbeitet, meldet dieser Seite aber nichts.`,
  'let-in': ({ refusal }) => letIn[refusal],
  'allow-proxy': () =>
    'Tut er das, starten Sie das Dashboard mit QUORATE_ALLOWED_ORIGINS und der Adresse dieser Seite.',
  'lost-if-down': ({ nodes }) =>
    `Falls ${list(nodes)} nicht ${verb(nodes, 'läuft', 'laufen')}, ist Schreiben nicht möglich.`,
  'down-or-cut-off': ({ nodes }) =>
    `Auch diese Seite erhält keine Antwort von ${list(nodes)}. Falls ${verb(nodes, 'er', 'sie')} nicht hinter einer Partition ${verb(nodes, 'weiterläuft', 'weiterlaufen')}, ist Schreiben nicht möglich.`,
  'other-tokens': ({ nodes, than }) =>
    `Die Tokens von ${list(nodes)} weichen von denen von ${than} ab.`,
  'tokens-file-refused': ({ node }) =>
    `Die Token-Datei von ${node} wurde abgelehnt, daher gelten die bisherigen Tokens weiter.`,
  'token-lines-ignored': ({ node, lines }) =>
    `Die Token-Datei von ${node} gewährt in ${lines.length === 1 ? 'Zeile' : 'den Zeilen'} ${list(lines.map(String))} keinen Zugriff.`,
  'correct-tokens': () => 'Korrigieren Sie die Token-Datei. Das Log des Knotens nennt den Grund.',
  'copy-tokens': () =>
    'Ein entzogenes Token gilt vielleicht noch. Kopieren Sie die richtige Token-Datei auf alle Mitglieder.',
  'almost-full': ({ percent }) => `Der Speicher ist zu ${percent} % voll.`,
  full: ({ limitBytes, freeBytes }) =>
    `Schreibvorgänge, die ${freeBytes > 0 ? `mehr als ${sizeText(freeBytes)}` : 'Daten'} hinzufügen, werden abgelehnt: Die Quota ist ${sizeText(limitBytes)}.`,
  'make-room': () =>
    'Löschen Sie Schlüssel, oder geben Sie jedem Mitglied mehr Arbeitsspeicher oder eine höhere QUORATE_QUOTA.',
  'no-server': ({ node }) =>
    `${node} arbeitet, hat aber keinen Server, der dieser Seite berichtet.`,
  newcomer: ({ node }) => `${node} ist noch kein Mitglied.`,
  'add-voters': () => 'Erst bei drei Votern darf einer ausfallen.',
};

const outages: Sentences<Outage> = {
  'voters-down': ({ set, ...share }) =>
    `${shareOfVoters(share, set === null ? '' : { new: 'neuen ', old: 'bisherigen ' }[set])} verfügbar, ${needed(share.quorum)}`,
  split: ({ groups }) => `Das Netz ist geteilt in ${groupList(groups, 'und')}`,
  'no-direct-links': () => 'Kein Voter hat funktionierende Verbindungen zu einer Mehrheit',
  'logs-behind': ({ nodes }) =>
    `Nur ${list(nodes)} ${verb(nodes, 'erreicht eine Mehrheit, aber sein Log ist', 'erreichen eine Mehrheit, aber ihre Logs sind')} zu alt, um eine Wahl zu gewinnen`,
};

const headlines: Catalogue['verdict']['headlines'] = {
  connecting: () => 'Verbindung wird hergestellt …',
  starting: () => 'Die Knoten starten …',
  disconnected: () => 'Nicht verbunden: Weder der Supervisor noch ein Knoten antwortet.',
  'no-nodes': () => 'Keine Knoten.',
  'none-up': () => 'Kein Knoten läuft.',
  'no-cluster': () => 'Noch kein Cluster.',
  late: () => 'Keine aktuellen Meldungen der Knoten.',
  unknown: ({ refusal, nodes }) => {
    const who = nodes ? list(nodes) : 'dem Supervisor';
    return `Unbekannt: ${refusal ? refused[refusal](who) : `Keine Antwort von ${who}`}.`;
  },
  full: () => 'Der Speicher ist voll.',
  'no-quorum-seen': ({ seen, lost }) =>
    `Kein Quorum sichtbar: ${list(seen)} ${verb(seen, 'hat', 'haben')} keinen Leader und ${verb(seen, 'erreicht', 'erreichen')} ${list(lost)} nicht.`,
  'quorum-lost': ({ because }) => `Quorum verloren: ${say(outages, because)}.`,
  'leader-cut-off': ({ leader }) => `Kein arbeitsfähiger Leader: ${leader} erreicht kein Quorum.`,
  contested: ({ claimant }) =>
    `Kein bestätigter Leader: ${claimant} meldet sich als Leader, aber noch kein Quorum bestätigt das.`,
  'no-leader': ({ because, electing }) => {
    const why = because === null ? '' : `: ${say(verdictReasons, because).replace(/\.$/, '')}`;
    return `Kein Leader${why}. ${electing ? 'Eine Wahl läuft' : 'Eine Wahl steht bevor'}.`;
  },
  healthy: () => 'In Ordnung.',
  'at-risk': ({ because }) => `Gefährdet: ${say(verdictReasons, because)}`,
};

export const verdict: Catalogue['verdict'] = {
  health: {
    healthy: 'In Ordnung',
    damaged: 'Beschädigt',
    'at-risk': 'Gefährdet',
    full: 'Speicher voll',
    unknown: 'Unbekannt',
    'no-quorum-seen': 'Kein Quorum sichtbar',
    'no-leader': 'Kein Leader',
    'quorum-lost': 'Quorum verloren',
    disconnected: 'Nicht verbunden',
    empty: 'Kein Cluster',
    connecting: 'Verbindet',
  },
  headlines,
  reasons: verdictReasons,
  canLose: 'Toleriert',
  voters: (tolerance) =>
    tolerance > 0 ? count(tolerance, 'Ausfall', 'Ausfälle') : 'keinen Ausfall',
};
