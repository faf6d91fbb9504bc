import type { Lesson } from '../lesson.js';

export const theLeaderFails: Lesson = {
  id: 'the-leader-fails',
  title: 'The leader fails after a write',
  start: { page: 'cluster', voters: 3, seed: 4 },
  intro: [
    'Every write goes through the leader. So is a write lost when the leader fails directly after it?',
  ],
  steps: [
    {
      task: 'Under **Keys**, enter “lessons/colour” as **Key** and “green” as **Value**. Then click **Set**.',
      acts: [{ do: 'write', at: 'leader', value: 'green' }],
      goal: (scene) => scene.hasCommitted,
      seen: 'The entry is committed: at least two nodes have stored it.',
    },
    {
      question: {
        text: 'Now the leader, {leader}, fails. What happens to “lessons/colour”?',
        answers: ['It is still there', 'It is lost', 'It is missing until {leader} is back'],
        because: 'At least two nodes have stored the entry. So {a} or {b} has it, or both.',
      },
      task: 'Under **Nodes**, click **···** in the row of {leader}, then **Kill**, then **Confirm kill {leader}**.',
      acts: [{ do: 'kill', node: 'leader' }],
      goal: (scene) => scene.isDown('leader') && scene.hasNewLeader,
      seen: 'There is a new leader. Ask it: under **Keys**, enter “lessons/colour” as **Key** and click **Get**. The answer is “green”.',
    },
  ],
  notice: [
    'A committed entry is still there when the leader that received it has failed.',
    'One question is open. Perhaps only one of the two followers had the entry. What if the other one had become the leader? The next lesson tries exactly that.',
  ],
};
