import type { Catalogue } from '../../i18n/catalogue.js';
import { integer } from '../../i18n/notation.js';

export const write: Catalogue['write'] = {
  title: 'Fortschritt dieses Schreibvorgangs',
  requested: 'angefordert',
  toAccept: 'noch nicht im Log',
  accepted: ({ index, term }) => `angenommen bei ${integer(index)}, Term ${term}`,
  toCommit: 'noch nicht committet',
  committed: 'committet',
  applied: (some, all) => `angewendet auf ${some} von ${all}`,
};
