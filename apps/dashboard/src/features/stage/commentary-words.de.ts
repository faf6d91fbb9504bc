import { timeline } from '../timeline/words.de.js';
import type { ProcessEvent } from '../../history/timeline/process-events.js';
import type { Catalogue } from '../../i18n/catalogue.js';
import { effectInWords, list } from '../../i18n/de/phrases.js';
import { integer } from '../../i18n/notation.js';

const tenths = (ms: number): string =>
  `${(ms / 1_000).toLocaleString('de', { minimumFractionDigits: 1, maximumFractionDigits: 1 })} s`;

const processEvents: Record<ProcessEvent['what'], string> = {
  started: 'ist gestartet',
  stopped: 'wurde beendet',
  killed: 'wurde hart beendet',
  crashed: 'ist abgestürzt',
  paused: 'wurde angehalten',
  resumed: 'wurde fortgesetzt',
};

export const commentary: Catalogue['commentary'] = {
  title: 'Was geschieht',
  remarks: {
    process: ({ node, what }) => `${node} ${processEvents[what]}.`,
    asks({ node, leader, cause, silentMs }) {
      const asks = `${node} fragt die anderen, ob er eine Wahl gewinnen könnte.`;
      if (cause === 'transfer') return `${leader ?? 'Der Leader'} übergibt die Führung an ${node}.`;
      if (cause === 'asked') return `${node} wurde aufgefordert, eine Wahl zu starten.`;
      if (leader === null) return `${node} kennt keinen Leader. ${asks}`;
      if (cause === 'disconnected') return `Die Verbindung zu ${leader} wurde geschlossen. ${asks}`;
      const silence =
        silentMs === null
          ? `${leader} sendet nichts mehr.`
          : `${leader} hat seit ${tenths(silentMs)} nichts gesendet.`;
      return `${silence} ${asks}`;
    },
    campaigns: ({ node, term }) =>
      `Eine Mehrheit antwortet mit Ja. ${node} beginnt Term ${term} und bittet um Stimmen.`,
    refused: ({ voter, candidate, refusal }) =>
      `${voter} lehnt ${candidate} ab: ${timeline.elections.refusals[refusal] ?? refusal}.`,
    won: ({ node, term, votes, voters }) =>
      `${node} hat ${votes} von ${voters} Stimmen und ist Leader in Term ${term}.`,
    'not-elected': ({ node }) => `${node} wird nicht Leader.`,
    'stepped-down': ({ node, reason }) =>
      `${node} ist nicht mehr Leader: ${timeline.happenings.ends[reason] ?? reason}.`,
    follows: ({ node, leader }) => `${node} folgt ${leader}.`,
    committed: ({ leader, from, to }) =>
      from === to
        ? `Eine Mehrheit hat Eintrag ${integer(from)} gespeichert: ${leader} committet ihn.`
        : `Eine Mehrheit hat die Einträge ${integer(from)} bis ${integer(to)} gespeichert: ${leader} committet sie.`,
    fault({ node, peer, direction, effect, healed }) {
      const arrow = { out: '→', in: '←', both: '↔' }[direction];
      const link = `Die Verbindung ${node} ${arrow} ${peer}`;
      return healed
        ? `${link} ist wieder in Ordnung.`
        : `${link} hat eine Störung: ${effectInWords(effect)}.`;
    },
    members({ joined, removed, promoted, demoted }) {
      const changes = [
        [joined, 'wurde aufgenommen', 'wurden aufgenommen'],
        [removed, 'wurde entfernt', 'wurden entfernt'],
        [promoted, 'ist jetzt Voter', 'sind jetzt Voter'],
        [demoted, 'ist jetzt Learner', 'sind jetzt Learner'],
      ] as const;
      const told = changes.flatMap(([ids, one, many]) =>
        ids.length === 0 ? [] : [`${list(ids)} ${ids.length === 1 ? one : many}`],
      );
      return `${told.join(', ')}.`;
    },
  },
  now: {
    steady: (leader, followers) =>
      followers.length === 0
        ? `${leader} ist der einzige Voter und der Leader.`
        : `${leader} ist der Leader. Seine Heartbeats verhindern, dass ${list(followers)} eine Wahl ${followers.length === 1 ? 'startet' : 'starten'}.`,
    electing: 'Es gibt keinen Leader. Eine Wahl läuft.',
    leaderless:
      'Es gibt keinen Leader. Die nächste Wahl beginnt, wenn ein Election-Timeout abläuft.',
    quorumLost: 'Zu wenige Knoten laufen, um einen Leader zu wählen. Schreiben ist nicht möglich.',
    empty: 'Es gibt noch keinen Cluster.',
  },
  none: 'Noch ist nichts geschehen. Halten Sie den Leader an oder schreiben Sie einen Schlüssel, und lesen Sie hier, was folgt.',
  message: 'Nachricht',
  entry: (index) => `Eintrag ${index}`,
  goTo: (time) => `Gehe zu ${time}`,
};
