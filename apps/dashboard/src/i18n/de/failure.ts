import type { Catalogue } from '../catalogue.js';

/** German texts that replace the server's English message, by error code. */
const failures: Readonly<Record<string, string>> = {
  'http-403': 'Das ist dieser Seite nicht erlaubt.',
  'http-401': 'Melden Sie sich dafür an.',
  unauthorized: 'Die Knoten verlangen ein gültiges Token.',
  'needs-writer': 'Ihr Token erlaubt nur das Lesen. Dafür brauchen Sie eines mit der Rolle writer.',
  'needs-operator': 'Ihr Token erlaubt das nicht. Dafür brauchen Sie eines mit der Rolle operator.',
  'no-leader': 'Es gibt zurzeit keinen Leader.',
  'no-member-up': 'Kein Mitglied läuft.',
  'no-address': 'Diese Seite kennt die Adresse des Knotens nicht.',
  unreadable:
    'Diese Seite kann die Antwort nicht lesen. Vielleicht stammt sie von einer anderen Version.',
  deadline: 'Kein Quorum hat rechtzeitig geantwortet.',
};

/** Texts for a server that did not answer at an address, by error code. */
const unansweredRequests: Readonly<Record<string, (origin: string) => string>> = {
  'no-answer': (origin) => `${origin} hat nicht rechtzeitig geantwortet.`,
  unreachable: (origin) => `${origin} ist nicht erreichbar.`,
};

export const failure: Catalogue['failure'] = {
  explain({ asked, code, message, outcome, retryable, leader, status, url }) {
    const origin = status === null && url !== null ? new URL(url).origin : null;
    const german =
      (origin === null ? undefined : unansweredRequests[code]?.(origin)) ?? failures[code];
    const parts = [german ?? (/[.!?]$/.test(message) ? message : `${message}.`)];
    if (asked === 'change' && code !== 'page') {
      parts.push(
        outcome === 'not-applied'
          ? 'Es wurde nichts geändert.'
          : 'Die Änderung ist vielleicht trotzdem erfolgt. Prüfen Sie das, bevor Sie sie wiederholen.',
      );
    }
    const needsCheck = asked === 'change' && outcome === 'unknown';
    if (retryable && !needsCheck) parts.push('Versuchen Sie es erneut.');
    if (leader !== null && !message.includes(leader.id)) parts.push(`${leader.id} ist der Leader.`);
    return parts.join(' ');
  },
};
