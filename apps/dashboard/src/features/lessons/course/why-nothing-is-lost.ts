import type { Lesson } from '../lesson.js';

export const whyNothingIsLost: Lesson = {
  id: 'why-nothing-is-lost',
  title: 'Why a committed entry cannot be lost',
  start: { page: 'cluster', voters: 3, seed: 5 },
  intro: [
    'A committed entry is on at least two of three nodes. The third node may not have it. All nodes copy the log of their leader. So if the third node became the leader, the entry would be lost.',
    'Try to make this happen. In this lesson {b} misses an entry, and then has the chance to become the leader.',
  ],
  steps: [
    {
      task: 'Under **Nodes**, click **···** in the row of {b}, then **Kill**, and confirm. After that, set the key “lessons/colour” to “black” under **Keys**.',
      acts: [
        { do: 'kill', node: 'b' },
        { do: 'write', at: 'leader', value: 'black' },
      ],
      goal: (scene) => scene.isDown('b') && scene.hasCommitted,
      seen: 'The entry is committed. {leader} and {a} have it. {b} does not.',
    },
    {
      task: 'Now kill {leader} in the same way. The page asks you to type its name, because the cluster will stop.',
      acts: [{ do: 'kill', node: 'leader' }],
      goal: (scene) => scene.isDown('leader', 'b') && scene.leader === null,
      seen: 'Only {a} works. It has the entry, but it cannot be the leader: it has one vote of three.',
    },
    {
      question: {
        text: 'Now {b} comes back. {a} and {b} are a majority, so they can elect a leader. Who will it be?',
        answers: ['{a}, which has the entry', '{b}, which does not have it', 'Chance decides'],
        because:
          'A node votes only for a candidate whose log is at least as new as its own. {b} misses an entry that {a} has. So {a} does not vote for {b}, but {b} votes for {a}.',
      },
      task: 'Click **···** in the row of {b}, then **Start**.',
      acts: [{ do: 'start', node: 'b' }],
      goal: (scene) => scene.leader === scene.cast.a && scene.isCurrent('b'),
      seen: '{a} is the leader, and has sent the entry to {b}. You can repeat this as often as you like: {b} never wins.',
    },
  ],
  notice: [
    'Two nodes stored the entry: {leader} and {a}. Two nodes must vote for a new leader. There are only three nodes, so at least one that votes has the entry. Here it was {a}.',
    'This node votes for no candidate that misses the entry. So every new leader has it, and sends it to the others.',
    'In short: a majority has stored the entry, a majority elects the leader, and two majorities always have a node in common. That is why a committed entry cannot be lost.',
  ],
};
