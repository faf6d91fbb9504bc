import type { Lesson } from '../lesson.js';

export const cutOff: Lesson = {
  id: 'cut-off',
  title: 'A leader that is cut off',
  start: { page: 'cluster', voters: 3, seed: 6 },
  intro: [
    'Sometimes all nodes work, but the network between them does not. Then some nodes cannot reach the others. This is called a *partition*.',
  ],
  steps: [
    {
      question: {
        text: '{leader}, the leader, will be cut off from {a} and {b}. All three continue to run. Where can something be committed then?',
        answers: ['Only at {a} and {b}', 'Only at {leader}', 'On both sides'],
        because:
          '{a} and {b} are a majority, so they elect a new leader. {leader} is alone: it can commit nothing, and soon gives up its role as the leader.',
      },
      task: 'Under **Nodes**, click **···** in the row of {leader}, then **Isolate**, then **Confirm isolate {leader}**.',
      acts: [{ do: 'separate', nodes: ['leader'] }],
      goal: (scene) => scene.isCut('leader') && scene.hasNewLeader,
      seen: '{a} and {b} have a new leader.',
    },
    {
      question: {
        text: 'You will write a key at the new leader, and then repair the network. What will {leader} do?',
        answers: [
          'Follow the new leader and receive the key',
          'Lead again and remove the key',
          'Stay alone until it is restarted',
        ],
        because:
          'The new leader has a higher term, so {leader} follows it. It receives every entry that it has missed.',
      },
      task: 'Under **Keys**, set “lessons/colour” to “blue”. Then click **Heal all**, at the top of the page.',
      acts: [{ do: 'write', at: 'a', value: 'blue' }, { do: 'heal' }],
      goal: (scene) => scene.hasCommitted && scene.isHealthy && scene.isCurrent('leader'),
      seen: 'All three nodes have the same entries again.',
    },
  ],
  notice: [
    'In a partition, at most one side has a majority. Only this side can commit, so the two sides can never decide different things.',
  ],
};
