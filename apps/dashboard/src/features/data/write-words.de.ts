import type { Catalogue } from '../../i18n/catalogue.js';
import { integer } from '../../i18n/notation.js';
import { count } from '../../i18n/phrases.js';

export const write: Catalogue['write'] = {
  progress: 'Fortschritt dieses Schreibvorgangs',
  requested: 'angefordert',
  toAccept: 'noch nicht im Log',
  accepted: ({ index, term }) => `angenommen bei ${integer(index)}, Term ${term}`,
  toCommit: 'noch nicht committet',
  committed: 'committet',
  applied: (some, all) => `angewendet auf ${some} von ${all}`,
  set: (key) => `${key} schreiben`,
  remove: (key) => `${key} löschen`,
  conflict: 'Der Schlüssel wurde inzwischen geändert. Es wurde nichts geschrieben.',
  undo: 'Rückgängig',
  undoName: (key) => `Änderung von ${key} rückgängig machen`,
  curl: 'Als curl kopieren',

  form: 'Einen Schlüssel schreiben',
  key: 'Schlüssel',
  value: 'Wert',
  write: 'Schreiben',
  read: 'Lesen',
  node: 'Senden an',
  noNode: 'keiner antwortet',
  leader: 'Leader',
  consistency: 'Konsistenz',
  levels: {
    linearizable: 'linearizable: immer aktuell',
    lease: 'lease: aktuell, schneller',
    bounded: 'bounded: höchstens 1 s alt',
    local: 'local: vielleicht veraltet',
  },
  noQuorum: 'Das Quorum ist verloren: Schreiben ist nicht möglich, nur lokales Lesen.',
  noLeader: 'Es gibt keinen Leader: Schreiben ist nicht möglich.',
  pending: 'Gesendet, noch keine Antwort …',
  noSuchKey: 'Diesen Schlüssel gibt es nicht.',
  noText: (bytes) => `${count(bytes, 'Byte', 'Bytes')}, kein Text`,
  writtenBy: (index) => `Geschrieben von Eintrag ${integer(index)}.`,
};
