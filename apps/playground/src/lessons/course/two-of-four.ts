import { all, campaigns, happened, leads, noLeader } from '../../scripts/conditions.js';
import {
  fastUntil,
  founded,
  halfway,
  heal,
  paperCluster,
  split,
  timers,
  until,
} from '../../scripts/moves.js';
import { atNode, type Lesson, right, t } from '../lesson.js';

const hasTwoVotes = (node: string) =>
  happened({ type: 'vote-received', node, tally: 2, votesNeeded: 3 });

const twoVotes = t('2 votes, needs 3', '2 Stimmen, braucht 3');

export const twoOfFour: Lesson = {
  id: 'two-of-four',
  title: t('Why two of four are not enough', 'Warum zwei von vier nicht reichen'),
  setup: paperCluster(4),
  shows: ['roles', 'terms', 'votes'],
  steps: [
    {
      moves: [founded, split('n1', 'n2'), timers({ n1: 990, n2: 560, n3: 680, n4: 950 }), halfway],
      goal: leads('n1', 2),
      seen: t(
        'This cluster has four nodes. Its network has just broken in the middle.',
        'Dieser Cluster hat vier Knoten. Sein Netz ist gerade in der Mitte gerissen.',
      ),
      pointers: [atNode('n1', t('reaches only n2', 'erreicht nur n2'))],
    },
    {
      question: t('Which side will have a leader?', 'Welche Seite wird einen Leader haben?'),
      answers: [t('That of n1', 'Die von n1'), t('Both', 'Beide'), right(t('Neither', 'Keine'))],
      moves: [fastUntil(campaigns('n2', 3))],
      goal: all(noLeader, hasTwoVotes('n2'), hasTwoVotes('n3')),
      seen: t(
        'n1 has stepped down, and each candidate gets two votes. A majority of four is three. If half were enough, both sides could commit different entries.',
        'n1 ist zurückgetreten, und jeder Kandidat bekommt zwei Stimmen. Die Mehrheit von vier ist drei. Wäre die Hälfte genug, könnten beide Seiten Verschiedenes committen.',
      ),
      pointers: [atNode('n2', twoVotes, 'bad'), atNode('n3', twoVotes, 'bad')],
    },
    {
      button: t('Repair the network', 'Netz reparieren'),
      moves: [heal, fastUntil(campaigns('n3', 5)), until(leads('n3', 5)), halfway],
      goal: happened({ type: 'election-won', node: 'n3', tally: 3 }),
      seen: t(
        'In its next election, n3 wins with the third vote. It does not wait for the fourth.',
        'Bei seiner nächsten Wahl gewinnt n3 mit der dritten Stimme. Auf die vierte wartet er nicht.',
      ),
      pointers: [atNode('n3', t('3 votes were enough', '3 Stimmen genügten'), 'good')],
    },
  ],
  remember: t(
    'Four nodes tolerate one failure, just like three. Five tolerate two. So most clusters have an odd size.',
    'Vier Knoten verkraften einen Ausfall, genau wie drei. Fünf verkraften zwei. Deshalb haben die meisten Cluster eine ungerade Größe.',
  ),
  source: { paper: '§5.1, §5.2' },
};
