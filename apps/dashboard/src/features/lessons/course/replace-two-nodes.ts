import type { Lesson } from '../lesson.js';

export const replaceTwoNodes: Lesson = {
  id: 'replace-two-nodes',
  title: 'Replace two of three nodes at once',
  start: { page: 'nodes', voters: 3, learners: 2, seed: 9 },
  intro: [
    'The nodes that vote can be changed while the cluster works. {new} and {other} are *learners*: they receive all entries, but have no vote yet. They will replace {a} and {b}.',
    'This is dangerous. {a} and {b} are a majority of the old nodes, {new} and {other} of the new ones. If each pair decided alone, there could be two leaders in one term.',
  ],
  steps: [
    {
      question: {
        text: 'Who has to agree while the change is not finished?',
        answers: [
          'A majority of the old nodes and a majority of the new ones',
          'A majority of the old nodes',
          'A majority of the new nodes',
        ],
        because:
          'For a short time both majorities are needed for every decision, so neither pair can decide alone. This is called *joint consensus*.',
      },
      task: 'Under **Several changes at once**, choose **not a member** for {a} and {b}, and **voter** for {new} and {other}. Then click **Change the membership**, and confirm.',
      acts: [{ do: 'replace', nodes: ['a', 'b'] }],
      goal: ({ view, cast }) => {
        const { voters, leaving } = view.configuration;
        const wanted = [cast.leader, cast.new, cast.other];
        return (
          leaving.length === 0 &&
          voters.length === 3 &&
          wanted.every((id) => id !== undefined && voters.includes(id))
        );
      },
      seen: '{leader}, {new} and {other} are the voters now. Look at **Logs** on the [Stage](stage): the last two entries with a ⚙ are the change. The first one says that both majorities are needed, the second one that only the new one is.',
    },
  ],
  notice: [
    'The members of a cluster are an entry in the log, like any other change.',
    'With joint consensus, the old and the new majority never decide separately. So there is never a second leader in a term, not even during the change.',
  ],
};
