import type { Catalogue } from '../../../i18n/catalogue.js';
import { integer } from '../../../i18n/notation.js';
import { count } from '../../../i18n/phrases.js';

export const inspections: Catalogue['inspections'] = {
  outcomes: {
    flying: 'unterwegs',
    arrived: 'angekommen',
    lost: 'verloren',
    unreported: 'Ankunft nicht gemeldet',
  },
  message: {
    gone: 'Diese Nachricht ist nicht mehr im Verlauf dieser Seite.',
    sent: 'Gesendet',
    received: 'Empfangen',
    took: 'Latenz',
    outcome: 'Ergebnis',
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
  link: {
    faults: 'Störung erzeugen …',
    quiet: 'Keine Nachrichten.',
    way: (from, to, rate) =>
      `${from} → ${to}: ${count(rate, 'Nachricht', 'Nachrichten')} pro Sekunde`,
  },
};
