import type { Catalogue } from '../catalogue.js';
import { faultCount } from './phrases.js';
import { verdict } from './verdict.js';
import { duration } from '../notation.js';
import { say } from '../phrases.js';

const ago = (ms: number) => (ms < 1_000 ? 'gerade eben' : `vor ${duration(ms)}`);

export const cluster: Catalogue['cluster'] = {
  states: {
    leader: 'Leader',
    candidate: 'Kandidat',
    'pre-candidate': 'Pre-Kandidat',
    follower: 'Follower',
    learner: 'Learner',
    blank: 'Ohne Cluster',
    outsider: 'Kein Mitglied',
    dead: 'Läuft nicht',
    paused: 'Angehalten',
    starting: 'Startet',
    silent: 'Meldet nichts',
    stopping: 'Wird beendet',
    unreachable: 'Nicht erreichbar',
    unknown: 'Unbekannt',
  },
  liveness: {
    live: 'läuft',
    silent: 'meldet nichts',
    paused: 'angehalten',
    stopping: 'wird beendet',
    dead: 'läuft nicht',
    starting: 'startet',
    unreachable: 'nicht erreichbar',
  },
  membership: { voter: 'Voter', learner: 'Learner' },
  announcements: {
    liveness: ({ node, liveness, how }) =>
      say(verdict.reasons, { kind: 'away', node, liveness, how }),
    leader: ({ leader, term }) => `${leader} ist Leader in Term ${term}.`,
    verdict: ({ headline }) => say(verdict.headlines, headline),
    faults: ({ count: number }) =>
      number === 0 ? 'Alle Störungen sind behoben.' : `${faultCount(number)} aktiv.`,
  },
  ago,
};
