import type { Catalogue } from '../../i18n/catalogue.js';
import { count } from '../../i18n/phrases.js';

export const events: Catalogue['events'] = {
  details: 'Details',
  nodes: (nodes) => `${nodes} Knoten`,
  title: 'Ereignisse',
  hold: 'Liste anhalten',
  follow: 'Liste fortsetzen',
  followNew: (newer) => `Liste fortsetzen (${newer} neu)`,
  of: 'Ereignisse von',
  list: 'Ereignisse, neueste zuerst',
  missing: (events) =>
    `Hier ${events === 1 ? 'fehlt' : 'fehlen'} ${count(events, 'Ereignis', 'Ereignisse')}`,
  none: 'Noch keine Ereignisse.',
};
