import type { Lesson } from '../lesson.js';

/**
 * Figure 8 of the Raft paper. Its last part, where another leader removes the entry, is explained and not shown: that leader
 * must win an election, and then fail before its first entry reaches any other node. Both happen within a millisecond.
 */
export const anEntryOfAnOldTerm: Lesson = {
  id: 'an-entry-of-an-old-term',
  title: 'Two copies, and not committed',
  start: { page: 'cluster', voters: 3, seed: 10 },
  intro: [
    'An entry is committed when a majority has stored it. This rule has one exception: a new leader must not count the copies of an entry from an earlier term.',
    'To see why, you need an entry that two of three nodes have, but that is not committed.',
  ],
  steps: [
    {
      task: 'This button does three things directly after each other: it kills {b}, cuts the way from {a} back to {leader}, and sets “lessons/colour” to “red” at {leader}.',
      acts: [
        { do: 'kill', node: 'b' },
        { do: 'silence', from: 'a', to: 'leader' },
        { do: 'write', at: 'leader', value: 'red' },
      ],
      isAtOnce: true,
      goal: (scene) =>
        scene.leader === null && scene.hasUncommitted('leader') && scene.hasUncommitted('a'),
      seen: '{leader} and {a} have both stored “red”. But {leader} never heard that {a} has it, and has given up its role as the leader. Look under **Nodes**: **Last entry** is one higher than **Commit**.',
    },
    {
      question: {
        text: 'When the network works again, there is a new leader in a new term. Two of three nodes have “red”. When can the new leader commit it?',
        answers: [
          'When two nodes have also stored an entry of the new term',
          'At once, because two of three are a majority',
          'Never, because the term of “red” is over',
        ],
        because:
          'Two copies of an old entry are not safe. Imagine that {b} had been the leader for a moment, and had stored another entry that no other node has. Its log would be newer than “red”. So {b} could win the next election, and remove “red” from both nodes. When two nodes have an entry of the newest term, {b} cannot win any more.',
      },
      task: 'Click **Heal all**, at the top of the page.',
      acts: [{ do: 'heal' }],
      goal: (scene) => scene.leader !== null && scene.hasCommitted,
      seen: 'The new leader has added an empty entry of its own term. When two nodes had it, both entries were committed together. On the [Stage](stage), under **Logs**, the empty entry has the sign ∅.',
    },
  ],
  notice: [
    'A leader counts copies only for entries of its own term. Everything before such an entry is committed with it.',
    'That is why every new leader begins with an empty entry. In the Raft paper, figure 8 shows what could happen without this rule.',
  ],
};
