import type { Catalogue } from '../../i18n/catalogue.js';
import { cluster } from '../../i18n/de/cluster.js';
import { integer } from '../../i18n/notation.js';
import { count } from '../../i18n/phrases.js';

export const keys: Catalogue['keys'] = {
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
