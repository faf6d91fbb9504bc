import type { Catalogue } from '../../i18n/catalogue.js';
import { duration, clock } from '../../i18n/notation.js';

export const time: Catalogue['time'] = {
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
    started: (node) => `${node} gestartet`,
    stopped: (node) => `${node} beendet`,
    killed: (node) => `${node} hart beendet`,
    crashed: (node) => `${node} abgestürzt`,
    paused: (node) => `${node} angehalten`,
    resumed: (node) => `${node} fortgesetzt`,
    membership: () => 'Mitglieder geändert',
    gap: (node) => `Ereignisse von ${node} fehlen`,
  },
  fault: (from, to, owner) => `Störung ${from}–${to}${owner === null ? '' : ` von ${owner}`}`,
  noData: 'keine Daten',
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
