import type { Impact } from './what-if/impact.js';
import type { Availability } from '../history/cluster/availability.js';
import type { Catalogue } from '../i18n/catalogue.js';
import { shareOfVoters, needed } from '../i18n/de/phrases.js';

export const impact: Catalogue['impact'] = {
  ofNode(impact: Impact): string {
    const { act, node, leads, votes, whatIf } = impact;
    const parts = leads && act !== 'wipe' ? [newLeaderNeeded(node)] : [];
    if (act === 'wipe') {
      parts.push(
        `Alle Daten von ${node} auf diesem Rechner werden gelöscht. Beim nächsten Start kopiert der Knoten sie aus dem Cluster.`,
      );
    }
    if (votes) parts.push(remaining(whatIf.after));
    else if (act !== 'wipe') parts.push(`${node} ist kein Voter: Das Quorum ändert sich nicht.`);
    return parts.join(' ');
  },
  remaining,
  forget: (node) =>
    `${node} ist kein Mitglied. Sein Datenverzeichnis wird gelöscht, und der Knoten verschwindet von dieser Seite.`,
  leaderGoes: newLeaderNeeded,
  election: (node, leader) =>
    leader === null
      ? `${node} startet eine Wahl in einem neuen Term.`
      : `${node} startet eine Wahl in einem neuen Term. Jetzt ist ${leader} der Leader; bis die Wahl vorbei ist, warten Schreibvorgänge.`,
  table: {
    caption: 'Der Cluster vorher und nachher',
    before: 'Jetzt',
    after: 'Danach',
    voters: 'Voter',
    working: 'Davon einsatzbereit',
    quorum: 'Nötig für ein Quorum',
    tolerance: 'Tolerierte Ausfälle',
    leader: 'Leader',
    noLeader: 'keiner',
    noFailures: 'keine',
    noQuorum: 'kein Quorum',
    elected: 'wird gewählt',
  },
};

function newLeaderNeeded(leader: string): string {
  return `${leader} ist der Leader; ein anderer muss gewählt werden.`;
}

function remaining({ voters, working, quorum, tolerance }: Availability): string {
  const start = `Danach ${working.length === 1 ? 'läuft' : 'laufen'} ${shareOfVoters({ voters, working, quorum })}, ${needed(quorum)}.`;
  if (tolerance < 0) return `${start} Das Quorum ist verloren, und Schreiben ist nicht möglich.`;
  if (tolerance === 0) {
    return `${start} Schreiben bleibt möglich; jeder weitere Ausfall verhindert es.`;
  }
  return `${start} Schreiben bleibt möglich.`;
}
