import type { Lesson } from '../lesson.js';

export const twoOfFour: Lesson = {
  id: 'two-of-four',
  title: 'Why two of four are not enough',
  start: { page: 'cluster', voters: 4, seed: 8 },
  intro: [
    'This cluster has four nodes. The network will break in the middle: {leader} and {a} on one side, {b} and {c} on the other.',
  ],
  steps: [
    {
      question: {
        text: 'Which side can have a leader?',
        answers: ['Neither', 'The side of {leader}, because it leads now', 'Both'],
        because:
          'A majority is more than half. Of four nodes, that is three, and each side has only two.',
      },
      task: 'Under **Partition**, click {leader} and {a} in the ring, so that they are on the other side. Then click **Apply**, and confirm.',
      acts: [{ do: 'separate', nodes: ['leader', 'a'] }],
      goal: (scene) => scene.isCut('leader') && scene.isCut('a') && scene.leader === null,
      seen: 'No side has a leader, so no write is possible. If two of four were enough, each side could elect its own leader, and they could commit different entries.',
    },
    {
      task: 'Click **Heal all**, at the top of the page.',
      acts: [{ do: 'heal' }],
      goal: (scene) => scene.isHealthy,
      seen: 'The four nodes have a leader again.',
    },
  ],
  notice: [
    'Four nodes tolerate one failure. Three nodes do that as well, so the fourth makes the cluster no safer.',
    'This is why most clusters have three or five nodes. Five tolerate two failures.',
  ],
};
