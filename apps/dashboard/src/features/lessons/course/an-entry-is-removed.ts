import type { Lesson } from '../lesson.js';

export const anEntryIsRemoved: Lesson = {
  id: 'an-entry-is-removed',
  title: 'An entry that is not committed',
  start: { page: 'cluster', voters: 3, seed: 7 },
  intro: [
    'A committed entry cannot be lost. What about an entry that only the leader has stored?',
    'A leader that is cut off gives up after one second. Until then it still accepts writes, but cannot send them to other nodes.',
  ],
  steps: [
    {
      task: 'One second is short, so this button does both for you: it isolates {leader}, and then sets “lessons/colour” to “red” there.',
      acts: [
        { do: 'separate', nodes: ['leader'] },
        { do: 'write', at: 'leader', value: 'red' },
      ],
      isAtOnce: true,
      goal: (scene) => scene.hasNewLeader && scene.hasUncommitted('leader'),
      seen: '{leader} has stored “red”, and could not send it to the others. They have elected a new leader, which knows nothing of it. Look at **Logs** on the [Stage](stage): the last entry of {leader} differs from the others.',
    },
    {
      question: {
        text: 'What happens to this entry when the network works again?',
        answers: [
          '{leader} removes it from its log',
          'It is committed, but later',
          'Only {leader} keeps it',
        ],
        because:
          'A follower makes its log equal to the log of the leader. The leader has another entry at this position.',
      },
      task: 'Click **Heal all**, at the top of the page.',
      acts: [{ do: 'heal' }],
      goal: (scene) =>
        scene.isHealthy && scene.isCurrent('leader') && !scene.hasUncommitted('leader'),
      seen: 'All logs are equal. “red” is gone.',
    },
  ],
  notice: [
    'An entry that is not committed may be lost. This breaks no promise, because a write is answered with success only when its entry is committed.',
  ],
};
