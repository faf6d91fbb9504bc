import type { Catalogue } from '../i18n/catalogue.js';

type ProcessWords = Catalogue['actions']['processes']['kill'];

function process(label: string, verb: string, doing: string): ProcessWords {
  return {
    label,
    name: (node) => `${node} ${verb}`,
    confirm: (node) => `${node} wirklich ${verb}`,
    busy: (node) => `${node} ${doing} …`,
  };
}

export const actions: Catalogue['actions'] = {
  needsRole: (role) => `Dafür ist ein Token mit der Rolle ${role} nötig.`,
  writesOnly: (prefixes) => `Ihr Token schreibt nur unter ${prefixes.join(', ')}`,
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
      label: 'Daten löschen',
      name: (node) => `Daten löschen auf ${node}`,
      confirm: (node) => `Daten wirklich löschen auf ${node}`,
      busy: (node) => `Daten von ${node} werden gelöscht …`,
    },
  },
  past: 'Die Seite zeigt die Vergangenheit. Gehen Sie dafür zurück zu Live.',
  recorded: 'Die Seite zeigt eine Aufzeichnung. Gehen Sie dafür zurück zum laufenden Cluster.',
  noSupervisor: 'Der Supervisor antwortet nicht.',
  bootstrap: {
    label: 'Zum ersten Mitglied machen',
    name: (node) => `${node} zum ersten Mitglied machen`,
    busy: (node) => `${node} erstellt einen Cluster …`,
  },
  join: {
    label: 'Aufnehmen',
    name: (node) => `${node} aufnehmen`,
    busy: (node) => `${node} wird aufgenommen …`,
  },
  members: {
    promote: process('Zum Voter machen', 'zum Voter machen', 'wird Voter'),
    demote: process('Zum Learner machen', 'zum Learner machen', 'wird Learner'),
    remove: process('Entfernen', 'entfernen', 'wird entfernt'),
    transfer: {
      label: 'Führung übergeben',
      name: (node) => `Führung übergeben an ${node}`,
      confirm: (node) => `Führung wirklich übergeben an ${node}`,
      busy: (node) => `Führung wird an ${node} übergeben …`,
    },
    noMemberUp: 'Kein Mitglied läuft.',
    noLeader: 'Es gibt keinen Leader: Die Mitglieder lassen sich nicht ändern.',
    onlyVoter: 'Ein Cluster braucht einen Voter.',
    underWay: 'Eine frühere Änderung der Mitglieder ist noch nicht committet.',
    notUp: (node) => `${node} läuft nicht.`,
  },
  nodes: {
    forget: process('Löschen', 'löschen', 'wird gelöscht'),
    election: {
      label: 'Wahl erzwingen',
      name: (node) => `Wahl erzwingen auf ${node}`,
      confirm: (node) => `Wahl wirklich erzwingen auf ${node}`,
      busy: (node) => `${node} startet eine Wahl …`,
    },
    snapshot: {
      label: 'Snapshot erstellen',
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
  adding: 'Knoten wird hinzugefügt …',
  addInSteps: 'Knoten schrittweise hinzufügen',
  more: (node) => `Weitere Aktionen für ${node}`,
  goTo: (place) => `Gehe zu ${place}`,
  confirm: {
    type: (word) => `Geben Sie zur Bestätigung ${word} ein`,
    cancel: 'Abbrechen',
    takeBack: 'Esc bricht ab.',
    on: (node) => `Aktionen für ${node}`,
  },
};
