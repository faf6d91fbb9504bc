import type { MemberChange } from '@quorate/contract';
import type { Catalogue } from '../../i18n/catalogue.js';
import { failure } from '../../i18n/de/failure.js';
import { list, needed } from '../../i18n/de/phrases.js';
import { integer } from '../../i18n/notation.js';
import { count } from '../../i18n/phrases.js';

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

export const members: Catalogue['members'] = {
  quorum: {
    none: 'Noch kein Cluster. Machen Sie einen Knoten zum ersten Mitglied; die anderen können dann hinzukommen.',
    next: 'Neue Konfiguration',
    old: 'Bisherige Konfiguration',
    working: (working, voters, quorum) =>
      `${working} von ${count(voters, 'Voter', 'Votern')} einsatzbereit, ${needed(quorum)}.`,
    tolerance: (tolerance) =>
      tolerance < 0
        ? 'Kein Quorum: Entscheidungen sind nicht möglich.'
        : tolerance === 0
          ? 'Toleriert keinen Ausfall.'
          : `Toleriert ${count(tolerance, 'Ausfall', 'Ausfälle')}.`,
  },
  requests: {
    title: 'Ihre Änderungen',
    of: (request) => {
      switch (request.kind) {
        case 'change':
          return memberChanges(request.changes);
        case 'transfer':
          return `Führung an ${request.to} übergeben`;
        case 'bootstrap':
          return `${request.id} zum ersten Mitglied machen`;
      }
    },
    progress: (progress) => {
      switch (progress.at) {
        case 'requested':
          return 'noch nicht im Log des Leaders';
        case 'accepted':
          return `bei Index ${integer(progress.index)}, noch nicht committet`;
        case 'committed':
          return `committet bei Index ${integer(progress.index)}${progress.known < progress.of ? `, ${progress.known} von ${progress.of} Knoten bekannt` : ''}`;
        case 'handed-over':
          return 'erledigt';
        case 'failed':
          return failure.explain(progress.problem);
      }
    },
    dismiss: 'Aus der Liste entfernen',
  },
  wizard: {
    open: 'Knoten hinzufügen …',
    title: 'Knoten hinzufügen',
    startNew: 'Neuen Knoten starten',
    startNewHint: 'Ein weiterer Prozess auf diesem Rechner.',
    address: 'Peer-Adresse eines Knotens, der anderswo läuft',
    addressHint:
      'host:port, mit dem RAFT_SERVER_PORT dieses Knotens. Starten Sie den Knoten zuerst.',
    badAddress: 'Geben Sie host:port ein, zum Beispiel 10.0.0.4:9000.',
    check: 'Prüfen',
    starting: 'Ein Knoten wird gestartet …',
    checking: (via, address) => `${via} verbindet sich mit ${address} …`,
    findings: {
      blank: (id) => `${id} antwortet. Er gehört zu keinem Cluster und kann hinzukommen.`,
      emptied: (id) =>
        `${id} ist Mitglied, antwortet aber mit leerem Datenverzeichnis: Seine Daten sind verloren. Er kommt als neuer Knoten hinzu.`,
      returning: (id) =>
        `${id} antwortet. Er war schon einmal Mitglied und kann wieder hinzukommen.`,
      moved: (id) =>
        `${id} antwortet. Er ist Mitglied mit einer anderen Adresse: Die Aufnahme aktualisiert sie.`,
      member: (id) => `${id} antwortet. Er ist schon Mitglied.`,
      'duplicate-id': (id) =>
        `Dieser neue Knoten hat die ID ${id}, die ein anderes Mitglied verwendet. Starten Sie ihn mit einer freien ID (RAFT_NODE_ID).`,
      foreign: (id) =>
        `${id} gehört zu einem anderen Cluster. Leeren Sie sein Datenverzeichnis, bevor er zu diesem hinzukommt.`,
    },
    unreachable:
      'Läuft der Knoten? Haben Sie seinen HTTP-Port statt des Peer-Ports eingegeben? Blockiert eine Firewall den Port? Jedes Mitglied muss ihn erreichen.',
    stay: 'Learner bleiben',
    stayHint:
      'Er erhält jeden Eintrag, hat aber keine Stimme. Sie können ihn jederzeit zum Voter machen.',
  },
  draft: {
    open: 'Mitglieder ändern …',
    title: 'Mehrere Änderungen auf einmal',
    hint: 'Entweder werden alle Änderungen wirksam oder keine.',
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
    summary: memberChanges,
  },
};
