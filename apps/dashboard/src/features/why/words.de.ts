import type { Catalogue } from '../../i18n/catalogue.js';
import { integer } from '../../i18n/notation.js';

const questions: Catalogue['why']['questions'] = {
  'no-leader': () => 'Warum gibt es keinen Leader?',
  'at-risk': () => 'Wie sicher ist der Cluster, und warum?',
  change: () => 'Warum hat der Leader gewechselt?',
  behind: ({ node }) => `Warum liegt ${node} zurück?`,
  pending: ({ index }) =>
    index === null ? 'Warum wartet ein Schreibvorgang?' : `Warum wartet Eintrag ${integer(index)}?`,
  refused: ({ node }) =>
    node === null
      ? 'Warum wurde die Änderung der Mitglieder abgelehnt?'
      : `Warum wurde die Änderung von ${node} abgelehnt?`,
};

export const why: Catalogue['why'] = {
  ask: 'Warum?',
  questions,
};
