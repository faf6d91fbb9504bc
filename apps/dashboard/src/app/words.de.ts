import type { Catalogue } from '../i18n/catalogue.js';
import { list } from '../i18n/de/phrases.js';
import { failure } from '../i18n/de/failure.js';
import { duration, integer } from '../i18n/notation.js';
import { count } from '../i18n/phrases.js';

export const shell: Catalogue['shell'] = {
  skip: 'Zum Inhalt springen',
  pages: {
    cluster: 'Cluster',
    nodes: 'Knoten',
    data: 'Daten',
    timeline: 'Zeitleiste',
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
    toCluster: 'Zur Seite Cluster',
  },
  close: 'Schließen',
  copy: { copy: 'Kopieren', copied: 'Kopiert', forbidden: 'Nicht erlaubt' },
  inspector: {
    titles: {
      why: 'Warum',
      message: 'Nachricht',
      entry: 'Eintrag',
      between: 'Verbindung',
      messages: 'Nachrichten',
    },
    width: 'Breite dieser Spalte',
  },
  bar: {
    cluster: (id) => `Cluster ${id}`,
    simulation: 'Simulation',
    back: 'Zu Ihrem Cluster',
    why: (health) => `${health}: warum?`,
    term: 'Term',
    leader: 'Leader',
    none: 'keiner',
    tolerates: 'toleriert',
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
    enterToken: 'Token eingeben',
    unprotected: (who) =>
      `Jeder im Netzwerk kann alle Daten von ${list(who)} ändern und löschen und Mitglieder entfernen. Um das zu verhindern, setzen Sie QUORATE_TOKENS_FILE. Wenn es so gewollt ist, setzen Sie QUORATE_INSECURE=on.`,
    openPeerPort: (who) =>
      `Der Peer-Port von ${list(who)} hat kein TLS. Wer ihn erreicht, kann ohne Token alle Daten lesen und ändern. Der Befehl quorate init erstellt die Zertifikate.`,
    warnings: 'Warnungen',
    notices: 'Hinweise',
    dismiss: 'Ausblenden',
  },
  notices: {
    failed: ({ problem }) => failure.explain(problem),
    replaced: () => 'Dies ist ein neuer Cluster. Der Verlauf des alten wurde gelöscht.',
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
    replaces: 'Die Seite verwendet dieses Token anstelle des jetzigen.',
    role: (role) => `Rolle: ${role}`,
    allows: {
      reader: 'Dieses Token darf nur lesen.',
      writer: 'Dieses Token darf Schlüssel lesen und schreiben, aber den Cluster nicht ändern.',
      operator: 'Dieses Token darf Schlüssel und den Cluster ändern.',
    },
    reads: 'Dieses Token liest nur',
    writes: 'Es schreibt nur',
    limited:
      'Ein auf Präfixe beschränktes Token erhält keine Nachrichten, Log-Einträge und Backups.',
    own: 'Ihr Token',
    another: 'Anderes Token verwenden',
    forget: 'Token vergessen',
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
      language: { system: 'Wie der Browser', en: 'English', de: 'Deutsch' },
      shortcuts: { on: 'Ein', off: 'Aus' },
    },
    choiceTitles: {
      theme: 'Farben',
      motion: 'Bewegung',
      density: 'Abstände',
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
