import { exitInWords } from '../../history/cluster/observation.js';
import type { Catalogue } from '../../i18n/catalogue.js';
import { duration } from '../../i18n/notation.js';

const processStates = {
  starting: 'startet',
  running: 'läuft',
  paused: 'angehalten',
  stopping: 'wird beendet',
  exited: 'beendet',
};

export const overview: Catalogue['overview'] = {
  since: (ms) => `seit ${duration(ms)}`,
  writes: 'Schreibvorgänge pro Sekunde',
  latency: 'Schreiblatenz, p99',
  highest: (figure, ms) => `höchstens ${figure} in ${ms / 60_000} min`,
  commit: 'Commit',
  nodes: 'Knoten',
  compare: 'Vergleichen',
  members: 'Hinzufügen oder entfernen',
  node: 'Knoten',
  role: 'Rolle',
  applied: 'Angewendet',
  last: 'Letzter Eintrag',
  contact: 'Letzter Kontakt',
  process: 'Prozess',
  actions: 'Aktionen',
  noNodes: 'Noch kein Knoten bekannt.',
  believes: (leader) => `folgt ${leader}`,
  believesNobody: 'kennt keinen Leader',
  foreign: 'anderswo gestartet',
  processOf(process, told, now) {
    const { state, startedAt } = process;
    const said = processStates[state];
    if (!told) return `zuletzt bekannt: ${said}`;
    const how = exitInWords(process);
    if (state === 'exited') return how === null ? said : `${said} (${how})`;
    return startedAt === null ? said : `${said} seit ${duration(now - startedAt)}`;
  },
};
