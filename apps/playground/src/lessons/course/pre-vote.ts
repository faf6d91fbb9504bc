import { all, follows, is, leads } from '../../scripts/conditions.js';
import {
  fastUntil,
  founded,
  heal,
  paperCluster,
  split,
  timers,
  wait,
} from '../../scripts/moves.js';
import { atNode, atTimer, type Lesson, no, right, t, yes } from '../lesson.js';

export const preVote: Lesson = {
  id: 'pre-vote',
  title: t('Ask before an election', 'Vor der Wahl fragen'),
  setup: paperCluster(3, { elections: { preVote: true } }),
  shows: ['roles', 'terms', 'timers', 'votes'],
  steps: [
    {
      moves: [founded, split('n3'), timers({ n3: 520 }), wait(300)],
      goal: all(leads('n1', 2), is('n3', { role: 'follower' })),
      seen: t(
        'n3 is cut off. Each election would raise its term, which would later make n1 step down. But here a node first asks whether it could win: a *pre-vote*.',
        'n3 ist abgeschnitten. Jede Wahl würde seinen Term erhöhen, und n1 müsste später zurücktreten. Hier fragt ein Knoten aber zuerst, ob er gewinnen könnte: ein *Pre-Vote*.',
      ),
      pointers: [atTimer('n3', t('hears no heartbeat', 'hört keinen Heartbeat'))],
    },
    {
      question: t(
        'n3 is in term 2. What is its term after two timeouts?',
        'n3 ist in Term 2. In welchem ist er nach zwei Timeouts?',
      ),
      answers: [right(t('Term 2', 'Term 2')), t('Term 3', 'Term 3'), t('Term 4', 'Term 4')],
      moves: [
        fastUntil(
          ({ eventsOfStep }) =>
            eventsOfStep.filter(({ type }) => type === 'election-timeout').length === 2,
        ),
        wait(20),
      ],
      goal: is('n3', { role: 'pre-candidate', term: 2 }),
      seen: t(
        'No majority says yes, so n3 starts no election and keeps its term.',
        'Keine Mehrheit sagt Ja. Also beginnt n3 keine Wahl und behält seinen Term.',
      ),
      pointers: [atNode('n3', t('only asks: still term 2', 'fragt nur: weiter Term 2'), 'good')],
    },
    {
      question: t(
        'The network is repaired. Must n1 step down?',
        'Das Netz wird repariert. Muss n1 zurücktreten?',
      ),
      answers: [yes, right(no)],
      moves: [heal],
      goal: all(leads('n1', 2), follows('n3', 'n1')),
      seen: t(
        'n3 hears a heartbeat of its own term, and follows n1 again.',
        'n3 hört einen Heartbeat seines eigenen Terms und folgt wieder n1.',
      ),
      pointers: [atNode('n1', t('still leads term 2', 'führt weiter Term 2'), 'good')],
    },
  ],
  remember: t(
    'With pre-vote, a node that returns does not disturb a working leader. Quorate uses it by default; the other lessons switch it off.',
    'Mit Pre-Vote stört ein zurückkehrender Knoten keinen funktionierenden Leader. Quorate nutzt es standardmäßig; die anderen Lektionen schalten es ab.',
  ),
  source: { thesis: '§9.6' },
};
