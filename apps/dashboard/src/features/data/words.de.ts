import type { Catalogue } from '../../i18n/catalogue.js';
import { integer } from '../../i18n/notation.js';
import { count } from '../../i18n/phrases.js';

const keyCount = (number: number) => count(number, 'Schlüssel', 'Schlüssel');

export const data: Catalogue['data'] = {
  search: 'Schlüssel suchen',
  node: 'Lesen von',
  newKey: 'Neuer Schlüssel',
  root: 'Präfix Ihres Tokens',
  onlyOwn: {
    leases: 'Ihr Token ist beschränkt und sieht nur die Leases seines Namens.',
    states: 'Ihr Token ist beschränkt und sieht nur die Zustände innerhalb seiner Präfixe.',
  },
  pastNote: 'Die Seite zeigt die jetzigen Schlüssel: Der Verlauf enthält keine Werte.',

  tree: (node) => `Schlüssel auf ${node}`,
  noNode: 'Kein Knoten antwortet.',
  draftKept: 'Ihr Entwurf bleibt erhalten.',
  reading: 'Wird gelesen …',
  full: (held) =>
    `Die ersten ${integer(held)} Schlüssel werden angezeigt. Suchen Sie, um andere zu finden.`,
  noKeys: 'Noch keine Schlüssel.',
  noKeysUnder: (prefix) => `Kein Schlüssel beginnt mit ${prefix}`,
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
  remove: 'Löschen',
  removeName: (key) => `${key} löschen`,
  changedMeanwhile: (index) => `Inzwischen geändert, von Eintrag ${integer(index)}.`,

  editing: (key) => `${key} bearbeiten`,
  brokenJson: (problem) => `Der Wert war JSON, dieser Text ist es nicht: ${problem}`,
  saveAnyway: 'Trotzdem speichern',
  save: 'Speichern',
  saving: 'Wird gespeichert …',
  cancel: 'Abbrechen',
  conflictTheirs: (index) => `Der jetzige Wert wurde von Eintrag ${integer(index)} geschrieben.`,
  conflictAgain:
    'Ändert er sich zu oft, können Sie jeden Wert überschreiben. Das lässt sich nicht rückgängig machen.',
  conflictExists: 'Den Schlüssel gibt es schon. Es wurde nichts geschrieben.',
  conflictGone: 'Der Schlüssel ist abgelaufen oder wurde gelöscht. Es wurde nichts geschrieben.',
  againWithTtl: (time) => `Wenn Sie ihn neu anlegen, läuft er in ${time} ab.`,
  againWithLease: (id) => `Er kann mit Lease ${id} neu angelegt werden, falls sie noch besteht.`,
  createAgain: 'Neu anlegen',
  diff: 'Jetziger Wert und Ihrer',
  lineTheirs: 'jetzt',
  lineYours: 'Ihrer',
  folded: (lines) => count(lines, 'unveränderte Zeile', 'unveränderte Zeilen'),
  noDiff: 'Die beiden Werte lassen sich nicht Zeile für Zeile vergleichen.',
  overwrite: 'Überschreiben',
  overwriteAny: 'Jeden Wert überschreiben',
  takeTheirs: 'Meinen Wert verwerfen',
  editAgain: 'Weiter bearbeiten',

  keyCount: (number) => keyCount(number),
  largestFolders: 'Größte Ordner',
  otherKeys: 'Andere Schlüssel',
  largestKeys: 'Größte Schlüssel',
  quotaTitle: (used) => `Belegt sind ${used}`,
  quotaParts: {
    keys: 'Schlüssel',
    leases: 'Leases',
    locks: 'Sperren',
    states: 'Zustände',
    results: 'Ergebnisse',
  },
  removeTitle: (prefix) =>
    prefix === '' ? 'Alle Schlüssel löschen' : `Alle Schlüssel in ${prefix} löschen`,
  removeCount: (number) =>
    number === 0
      ? 'Solche Schlüssel gibt es nicht.'
      : `${keyCount(number)} ${number === 1 ? 'wird' : 'werden'} auf allen Knoten gelöscht. Das lässt sich nicht rückgängig machen:`,
  andMore: (number) => `und ${integer(number)} weitere`,
  removeChanged:
    'Diese Schlüssel haben sich geändert, daher wurde nichts gelöscht. Wenn Sie erneut bestätigen, werden auch bis dahin hinzugekommene gelöscht.',
  typeCount: (number) => `Geben Sie zur Bestätigung ${number} ein`,
  removeAll: (number) => `${keyCount(number)} löschen`,
  removed: (removed) => `${keyCount(removed)} gelöscht.`,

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
  removeConfirm: (key) => `${key} wirklich löschen`,
  removeImpact:
    'Löscht den Schlüssel auf allen Knoten. Das lässt sich rückgängig machen, bis der Schlüssel neu geschrieben wird.',
  removedMeanwhile: 'Inzwischen gelöscht oder abgelaufen.',
  expires: 'Läuft ab',
  expiry: { keep: 'wie bisher', never: 'nie', after: 'nach …' },
  ttl: 'Lebensdauer',
  unit: 'Einheit',
  units: { seconds: 'Sekunden', minutes: 'Minuten', hours: 'Stunden', days: 'Tagen' },
  within: (time) => `in ${time}`,
  due: 'jetzt',
  timeUnknown: 'zu unbekannter Zeit',

  tabs: { keys: 'Schlüssel', leases: 'Leases', locks: 'Sperren', states: 'Zustände' },
  groupHint: 'Jeder Schlüssel zählt mit Wert, Name, Ablauf und weiteren 48 Bytes.',
  stored: (used) => `${used} gespeichert`,
  quota: (used, limit, percent) => `Kontingent: ${used} von ${limit} (${percent} %)`,
  quotaHint: 'Ein voller Speicher nimmt keine weiteren Daten an.',

  olderNode:
    'Dieser Knoten kennt keine Leases und Sperren. Aktualisieren Sie ihn, oder wählen Sie einen anderen.',
  previous: 'Zurück',
  next: 'Weiter',
  leaseColumns: ['Lease', 'Schlüssel und Sperren', 'Läuft ab'],
  owner: (name) => `gehört ${name}`,
  noContents: 'unbekannt: Der Knoten ist älter',
  lockUse: (isHeld, holder) =>
    `Sperre, ${isHeld ? 'gehalten' : 'erwartet'}${holder && ` von ${holder}`}`,
  lease: (id) => `Lease ${id}`,
  noLeases: 'Kein Client hat eine Lease.',
  leasesHint:
    'Ein Client erneuert seine Lease, solange er läuft. Mit ihr enden ihre Schlüssel und Sperren. Wählen Sie eine Lease, um alle zu sehen oder sie zu widerrufen.',
  leaseEnded: 'Diese Lease ist beendet, oder es gab sie nie.',
  withoutRenewal: 'Ohne Erneuerung endet sie',
  leaseLocks: 'Sperren, die sie hält oder auf die sie wartet',
  revoke: 'Widerrufen',
  revokeName: (id) => `Lease ${id} widerrufen`,
  revokeImpact: (bound, locks) =>
    `Löscht ${keyCount(bound)} und gibt ${count(locks, 'Sperre', 'Sperren')} auf. Das lässt sich nicht rückgängig machen.`,
  lockPrefix: 'Name beginnt mit',
  lockColumns: ['Sperre', 'Inhaber', 'Fencing-Token', 'Wartende', 'Aktion'],
  noLocks: 'Keine Sperre wird gehalten. Eine Sperre erscheint hier, solange ein Client sie hält.',
  noSuchLocks: 'Keine solche Sperre wird gehalten.',
  release: 'Freigeben',
  releaseName: (name) => `${name} freigeben`,
  releaseImpact: (lease, token, waiters) =>
    `Nimmt Lease ${lease} die Sperre${waiters > 0 ? ' und gibt sie dem ersten Wartenden' : ''}. Der Inhaber arbeitet vielleicht noch: Nur Schreibvorgänge mit seinem Token ${token} werden abgelehnt.`,
  releasedAlready: (name) => `Dieser Inhaber hielt ${name} nicht mehr. Es wurde nichts geändert.`,

  stateTree: (node) => `Zustände auf ${node}`,
  noStates: 'Keine Zustände. Der Zustand einer Anwendung erscheint hier mit seiner ersten Aktion.',
  statesHint:
    'Nur die Aktionen der Anwendung ändern einen Zustand. Wählen Sie einen Wert, um mehr davon zu sehen.',
  page: (from, to, all) => `${integer(from)}–${integer(to)} von ${integer(all)}`,
  valueGone: 'Diesen Wert gibt es nicht mehr.',

  transfers: { import: 'Import …', export: 'Export …', backup: 'Backup …' },
  job: { running: 'Läuft …', done: 'Fertig.', stopped: 'Abgebrochen.', failed: 'Gescheitert.' },
  lastRequest: 'Die gescheiterte Anfrage:',
  ok: 'OK',
  importTitle: 'Schlüssel importieren',
  importFile: 'Eine Datei von quorate export, etcdctl get -w json oder consul kv export',
  importImpact:
    'Gleichnamige Schlüssel werden überschrieben. Das lässt sich nicht rückgängig machen.',
  importTooLarge: (limit) =>
    `Die Datei hat mehr als ${limit}. Verwenden Sie den Befehl quorate import.`,
  importCount: (number) => `${keyCount(number)} importieren`,
  imported: (some, all) => `Importierte Schlüssel: ${integer(some)} von ${integer(all)}.`,
  exportTitle: 'Schlüssel exportieren',
  exportHint:
    'Schlüssel, Werte und Restlaufzeiten als JSON Lines, für einen Import. Gleichzeitige Änderungen können teilweise enthalten sein.',
  exportPrefix: 'Schlüssel, die so beginnen',
  backupTitle: 'Backup herunterladen',
  backupHint:
    'Der ganze Speicher bei einem Log-Index. quorate verify prüft die Datei, quorate restore macht daraus einen Cluster.',
  localCopy: (node) =>
    `Das ist die lokale Kopie von ${node}. Die neuesten Änderungen können fehlen.`,
  download: 'Herunterladen',
  received: (amount) => `${amount} empfangen.`,
  notSaved: 'Es wurde keine Datei gespeichert.',
};
