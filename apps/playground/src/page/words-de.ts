import type { Words } from './words.js';

/** `3,142 s` */
const seconds = (ms: number): string => `${(ms / 1_000).toFixed(3).replace('.', ',')} s`;

/**
 * The German texts of the playground. Change only what is between '…' or between `…`. The names of the safety
 * rules stay in English, as in the Raft paper.
 */
export const german: Words = {
  bar: 'Playground',
  run: 'Weiter',
  pause: 'Zeit stoppen',
  step: 'Schritt',
  stepHint: 'Läuft bis zur nächsten Nachricht oder Änderung einer Rolle oder eines Logs',
  speed: 'Tempo',
  elapsed: 'Zeit seit dem Start',
  seconds,
  continueFrom: (ms) => `Ab ${seconds(ms)} fortsetzen`,
  present: 'Zurück zur Gegenwart',
  lessons: 'Lektionen',
  more: 'Link und neuer Cluster',
  copy: 'Link kopieren',
  copied: 'Der Link ist kopiert. Er wiederholt diesen Ablauf bis zu diesem Moment.',
  inAddress: 'Der Link steht in der Adresszeile. Kopieren Sie ihn dort.',
  newCluster: 'Neuer Cluster',
  close: 'Schließen',
  repeat: 'Aktionen wiederholen',
  welcome: {
    title: 'Sehen, wie Raft entscheidet',
    text: 'In diesem Tab laufen echte Knoten. Stoppen Sie die Zeit: Ein Klick öffnet eine Nachricht oder lässt einen Timer ablaufen.',
    start: 'Lektion 1 beginnen',
    skip: 'Jetzt nicht',
  },
  problems: {
    damaged:
      'Dieser Link ist unvollständig oder beschädigt. Stattdessen wurde ein neuer Cluster gestartet.',
    'other-version':
      'Dieser Link stammt aus einer anderen Version. Seine Aktionen lassen sich wiederholen, aber der Ablauf kann abweichen.',
    'long-link': 'Dieser Ablauf hat so viele Daten, dass ein Webserver seinen Link ablehnen kann.',
    unknownFault: (name) =>
      `Dieser Link nennt den Fehler „${name}“, den diese Version nicht kennt. Stattdessen wurde ein neuer Cluster gestartet.`,
    failed: (reason = 'Ihr Code ließ sich nicht laden') =>
      `Die Simulation wurde beendet: ${reason}. Öffnen Sie den Playground erneut.`,
  },
  changes: {
    nothing: 'Es vergeht nur Zeit.',
    list: (parts) => new Intl.ListFormat('de').format(parts),
    started: 'startet',
    stopped: 'wird beendet',
    received: (message, peers) => `empfängt ${message} von ${peers}`,
    sent: (message, peers) => `sendet ${message} an ${peers}`,
    role: (role, term) => `wird ${role} in Term ${term}`,
    appended: (index) => `ergänzt sein Log bis Eintrag ${index}`,
    stored: (index) => `hat sein Log bis Eintrag ${index} auf der Platte`,
    committed: (index) => `committet bis Eintrag ${index}`,
    roles: {
      follower: 'Follower',
      'pre-candidate': 'Vorkandidat',
      candidate: 'Kandidat',
      leader: 'Leader',
    },
    messages: {
      'vote-request': 'RequestVote',
      'vote-response': 'eine Antwort auf RequestVote',
      'append-request': 'AppendEntries',
      'append-response': 'eine Antwort auf AppendEntries',
      heartbeat: 'einen Heartbeat',
      'heartbeat-response': 'eine Heartbeat-Antwort',
      'snapshot-request': 'einen Teil eines Snapshots',
      'snapshot-response': 'eine Snapshot-Antwort',
      'timeout-now': 'eine Bitte um Übernahme',
      'propose-request': 'eine Schreibanfrage',
      'propose-response': 'eine Schreibantwort',
      'read-request': 'eine Leseanfrage',
      'read-response': 'eine Leseantwort',
      'membership-request': 'eine Änderung der Mitglieder',
      'membership-response': 'die Antwort auf eine Änderung der Mitglieder',
    },
  },
  safety: 'Sicherheitsregeln von Raft',
  rules: {
    'Election Safety': 'In einem Term wird höchstens ein Leader gewählt.',
    'Leader Append-Only':
      'Ein Leader hängt an sein Log nur an. Er ändert oder löscht nie einen Eintrag.',
    'Log Matching':
      'Logs mit einem Eintrag, der denselben Index und Term hat, sind bis zu diesem Eintrag gleich.',
    'Leader Completeness': 'Ein committeter Eintrag ist im Log jedes späteren Leaders.',
    'State Machine Safety': 'Keine zwei Knoten wenden beim selben Index verschiedene Einträge an.',
  },
  holds: 'Eingehalten.',
  broken: (ms, detail) => `Verletzt bei ${seconds(ms)}: ${detail}.`,
  alarm: (rule) => `${rule} ist verletzt`,
  breakRaft: 'Raft brechen',
  breakHint: 'Jeder Knopf nimmt den Knoten eine Regel und spielt einen Ablauf, der sie braucht.',
  tryAlone: 'Oder richten Sie den Schaden selbst an',
  violates: (rule) => `Verletzt ${rule}`,
  replayRepaired: 'Mit der Regel wiederholen',
  breakAnother: 'Eine andere Regel brechen',
  faulty: (fault) =>
    `Alle Knoten haben den Fehler „${fault}“. Die Zeit stoppt, sobald eine Regel verletzt ist.`,
  simulator: (job) =>
    job.type === 'seed'
      ? `Simulator: Seed ${job.run.seed}`
      : `Simulator: Seed ${job.seed}, eingebauter Fehler ${job.name}`,
  watchOnly:
    'Das ist ein Lauf des Simulators. Sie können ihn beobachten, aber nicht ändern. Wählen Sie „Weiter“ oder „Schritt“.',
};
