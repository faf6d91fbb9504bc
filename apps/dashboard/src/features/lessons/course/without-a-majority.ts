import type { Lesson } from '../lesson.js';

export const withoutAMajority: Lesson = {
  id: 'without-a-majority',
  title: 'Without a majority',
  start: { page: 'cluster', voters: 3, seed: 3 },
  intro: ['One of three nodes may fail, and the cluster continues. Now two of them will fail.'],
  steps: [
    {
      question: {
        text: '{a} and {b} will fail. {leader}, the leader, still works. Can it commit a write alone?',
        answers: ['No', 'Yes, because it is the leader', 'Yes, but only one'],
        because:
          'An entry is committed when two of three nodes have stored it, and {leader} is only one.',
      },
      task: 'Under **Nodes**, click **···** in the row of {a}, then **Kill**, and confirm. Do the same with {b}. This time the page asks you to type its name, because the cluster will stop.',
      acts: [
        { do: 'kill', node: 'a' },
        { do: 'kill', node: 'b' },
      ],
      goal: (scene) => scene.isDown('a', 'b') && scene.leader === null,
      seen: 'The cluster accepts no writes now: under **Keys**, a note says so. After a moment, {leader} also gives up its role as the leader. Nothing that was committed is lost. The cluster only waits.',
    },
    {
      question: {
        text: 'How many nodes must come back before you can write again?',
        answers: ['One', 'Two'],
        because: 'With one more node, two of three work. That is a majority.',
      },
      task: 'Click **···** in the row of {a}, then **Start**.',
      acts: [{ do: 'start', node: 'a' }],
      goal: (scene) => scene.isUp('a') && scene.leader !== null,
      seen: 'There is a leader again, and you can write, although {b} is still down.',
    },
  ],
  notice: [
    'Without a majority there is no leader, and nothing can be committed.',
    'Raft prefers to wait. If single nodes accepted writes, two of them could accept different ones, and one would have to be thrown away later.',
  ],
};
