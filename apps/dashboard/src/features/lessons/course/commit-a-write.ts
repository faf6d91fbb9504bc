import type { Lesson } from '../lesson.js';

export const commitAWrite: Lesson = {
  id: 'commit-a-write',
  title: 'Commit a write',
  start: { page: 'cluster', voters: 3, seed: 2 },
  intro: [
    'Each node has a *log* on its disk: a list of all changes, in their order. A change in this list is called an *entry*.',
    'When you write something, the leader adds an entry to its log and sends it to the followers. They store it in their logs too.',
  ],
  steps: [
    {
      question: {
        text: 'How many of the three nodes must have stored your entry before the leader may answer “done”?',
        answers: ['Two', 'One: the leader itself', 'All three'],
        because:
          'Two of three are a majority. One would be too few: its disk could fail. With three, a single broken node would stop all writes.',
      },
      task: 'Under **Keys**, enter “lessons/colour” as **Key** and “blue” as **Value**. Then click **Set**.',
      acts: [{ do: 'write', at: 'leader', value: 'blue' }],
      goal: (scene) => scene.hasCommitted,
      seen: 'A majority has stored the entry. Such an entry is called *committed*. Under **Nodes**, the column **Commit** counts the committed entries. The first ones are from the start of the cluster.',
    },
    {
      question: {
        text: 'Now {a} fails. Can you still write?',
        answers: [
          'Yes, the other two are enough',
          'No, one copy would be missing',
          'Yes, but {a} will never get the new entry',
        ],
        because: '{leader} and {b} are still a majority.',
      },
      task: 'Under **Nodes**, click **···** in the row of {a}, then **Kill**, then **Confirm kill {a}**. After that, set “lessons/colour” to “red”.',
      acts: [
        { do: 'kill', node: 'a' },
        { do: 'write', at: 'leader', value: 'red' },
      ],
      goal: (scene) => scene.isDown('a') && scene.hasCommitted,
      seen: 'The entry is committed, although {a} does not have it.',
    },
    {
      task: 'Click **···** in the row of {a}, then **Start**. Watch its column **Commit**.',
      acts: [{ do: 'start', node: 'a' }],
      goal: (scene) => scene.isCurrent('a') && scene.isHealthy,
      seen: 'The leader has sent {a} the entry that it had missed.',
    },
  ],
  notice: [
    'Committed means: stored by a majority of the nodes. Not necessarily by all of them.',
    'A write is answered only when its entry is committed.',
  ],
};
