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
    title: 'Quorum',
    none: 'Noch kein Cluster. Machen Sie einen Knoten zum ersten Mitglied; die anderen können dann hinzukommen.',
    rule: (voters, quorum) => `${voters} Voter: Jede Entscheidung braucht ${quorum} davon.`,
    joint: 'Zwei Konfigurationen sind aktiv: Jede Entscheidung braucht eine Mehrheit in beiden.',
    both: 'und',
    now: 'Voter',
    next: 'Neue Voter',
    old: 'Bisherige Voter',
    needs: (working, voters, quorum) => `${working} von ${voters} einsatzbereit, ${needed(quorum)}`,
    spare: (tolerance) =>
      tolerance < 0
        ? 'Kein Quorum: Entscheidungen sind nicht möglich.'
        : tolerance === 0
          ? 'Toleriert keinen Ausfall.'
          : `Toleriert ${count(tolerance, 'Ausfall', 'Ausfälle')}.`,
    works: 'einsatzbereit',
    missing: 'nicht einsatzbereit',
    committed: (index) => `Committet bei Index ${integer(index)}.`,
    uncommitted: (index) => `Bei Index ${integer(index)}, noch nicht committet.`,
    past: 'Stand zum angezeigten Zeitpunkt.',
  },
  roll: {
    title: 'Mitglieder',
    member: 'Mitglied',
    part: 'Rolle',
    state: 'Zustand',
    address: 'Peer-Adresse',
    way: 'Repliziert',
    actions: 'Aktionen',
    parts: { voter: 'Voter', learner: 'Learner', leaving: 'scheidet aus' },
    needed: 'nötig für das Quorum',
    leads: 'Leader',
    outsiders: 'Keine Mitglieder',
  },
  orders: {
    title: 'Ihre Änderungen',
    stages: { requested: 'angefordert', accepted: 'angenommen', committed: 'committet' },
    of: (order) => {
      switch (order.kind) {
        case 'change':
          return memberChanges(order.changes);
        case 'transfer':
          return `Führung an ${order.to} übergeben`;
        case 'bootstrap':
          return `${order.id} zum ersten Mitglied machen`;
      }
    },
    stage: (stage) => {
      switch (stage.at) {
        case 'requested':
          return 'noch nicht im Log des Leaders';
        case 'accepted':
          return `bei Index ${integer(stage.index)}, noch nicht committet`;
        case 'committed':
          return `bei Index ${integer(stage.index)}, ${stage.known} von ${stage.of} Knoten bekannt`;
        case 'handed-over':
          return 'erledigt';
        case 'failed':
          return failure.explain(stage.problem);
      }
    },
    asked: (via) => `an ${via} gesendet`,
    dismiss: 'Aus der Liste entfernen',
  },
  wizard: {
    title: 'Knoten hinzufügen',
    steps: {
      choose: 'Auswählen',
      look: 'Prüfen',
      learner: 'Learner',
      voter: 'Voter',
    },
    startNew: 'Neuen Knoten starten',
    startNewHint: 'Ein weiterer Prozess auf diesem Rechner.',
    or: 'oder',
    address: 'Adresse seines Peer-Ports',
    addressHint:
      'host:port, mit dem RAFT_SERVER_PORT dieses Knotens. Starten Sie den Knoten zuerst.',
    badAddress: 'Geben Sie host:port ein, zum Beispiel 10.0.0.4:9000.',
    look: 'Prüfen',
    starting: 'Ein Knoten wird gestartet …',
    looking: (via, address) => `${via} verbindet sich mit ${address} …`,
    seen: (via) => `Aus Sicht von ${via}`,
    identity: { id: 'ID', cluster: 'Cluster', incarnation: 'Inkarnation', url: 'HTTP' },
    noCluster: 'keiner',
    findings: {
      blank: (id) => `${id} antwortet. Er gehört zu keinem Cluster und kann hinzukommen.`,
      emptied: (id) =>
        `${id} ist Mitglied, antwortet aber mit leerem Datenverzeichnis: Seine Daten sind verloren. Er kommt als neuer Knoten hinzu.`,
      returning: (id) =>
        `${id} antwortet. Er war schon einmal Mitglied und kann wieder hinzukommen.`,
      moved: (id) =>
        `${id} antwortet. Er ist Mitglied mit einer anderen Adresse: Die Aufnahme aktualisiert sie.`,
      member: (id) => `${id} antwortet. Er ist schon Mitglied.`,
      namesake: (id) =>
        `Dieser neue Knoten hat die ID ${id}, die ein anderes Mitglied verwendet. Starten Sie ihn mit einer freien ID (RAFT_NODE_ID).`,
      foreign: (id) =>
        `${id} gehört zu einem anderen Cluster. Leeren Sie sein Datenverzeichnis, bevor er zu diesem hinzukommt.`,
    },
    advice: {
      'peer-unreachable':
        'Läuft der Knoten? Haben Sie seinen HTTP-Port statt des Peer-Ports eingegeben? Blockiert eine Firewall den Port? Jedes Mitglied muss ihn erreichen.',
    },
    stay: 'Learner bleiben',
    stayHint:
      'Er erhält jeden Eintrag, hat aber keine Stimme. Sie können ihn jederzeit zum Voter machen.',
    join: (id) => `${id} aufnehmen`,
    joining: (id) => `${id} wird als Learner aufgenommen.`,
    catchingUp: (id) => `${id} ist Learner und holt auf; danach wird er Voter.`,
    stays: (id) => `${id} ist Learner.`,
    done: (id) => `${id} ist Voter.`,
    again: 'Weiteren hinzufügen',
    back: 'Zurück',
    retry: 'Erneut prüfen',
  },
  draft: {
    title: 'Mehrere Änderungen auf einmal',
    hint: 'Entweder werden alle Änderungen wirksam oder keine.',
    node: 'Knoten',
    now: 'Jetzt',
    after: 'Danach',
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
    applying: 'Die Mitglieder werden geändert …',
    reset: 'Zurücksetzen',
    summary: memberChanges,
  },
};
