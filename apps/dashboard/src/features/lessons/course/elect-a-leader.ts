import type { Lesson } from '../lesson.js';

export const electALeader: Lesson = {
  id: 'elect-a-leader',
  title: 'Elect a leader',
  start: { page: 'cluster', voters: 3, seed: 1 },
  intro: [
    'Three computers, called *nodes*, keep the same data. One of them is the leader, with the crown: every change goes through it. The other two are followers.',
    'The dots between the nodes are messages. With them the leader shows that it is alive. Each follower has a timer, drawn as a ring around it. Every message of the leader restarts the timer.',
  ],
  steps: [
    {
      question: {
        text: '{leader} is the leader, and will stop in a moment. Who will be the next leader?',
        answers: [
          'The follower whose timer ends first',
          'Always {a}, because it comes first',
          'No node, until {leader} is back',
        ],
        because:
          'The follower whose timer ends first votes for itself and asks the others for their votes. With one more vote it has two of three, and is the leader.',
      },
      task: 'Click {leader} in the ring. In the panel that opens, click **Pause**, then **Confirm pause {leader}**. Close the panel, so that you see the whole ring.',
      acts: [{ do: 'pause', node: 'leader' }],
      goal: (scene) => scene.hasNewLeader,
      seen: 'There is a new leader. The election has begun a new *term*. Terms are numbered 1, 2, 3, …, and the number is on the edge of each node.',
    },
    {
      question: {
        text: '{leader} was paused during the election, and still believes that it is the leader. What happens when it continues?',
        answers: [
          '{leader} becomes a follower',
          '{leader} is the leader again',
          'There are two leaders from now on',
        ],
        because:
          'Every message contains the term of its sender. A leader that hears of a higher term becomes a follower.',
      },
      task: 'Click {leader} in the ring again, then **Resume**.',
      acts: [{ do: 'resume', node: 'leader' }],
      goal: (scene) => scene.isUp('leader') && scene.isHealthy,
      seen: 'All three nodes have the same leader and the same term again.',
    },
  ],
  notice: [
    'A leader needs the votes of a *majority*, which is more than half: two of three nodes.',
    'Each node has one vote in each term. Two candidates cannot both get two of three votes, so a term never has two leaders.',
  ],
};
