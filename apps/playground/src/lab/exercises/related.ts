import type { Decision } from '../checker/decisions.js';

/** The ids of the lessons and puzzles about each rule. Kept apart, so that those pages do not load the exercises. */
const related: Record<Decision, readonly string[]> = {
  grantVote: ['split-vote', 'why-nothing-is-lost', 'the-last-copy', 'lose-a-write-unnoticed'],
  hasWon: ['two-of-four', 'make-n3-leader'],
  seeTerm: ['cut-off', 'pre-vote'],
  appendEntries: ['an-entry-is-removed', 'the-consistency-check'],
  matchIndex: ['without-a-majority'],
  leaderCommit: [
    'the-leader-fails',
    'an-entry-of-an-old-term',
    'figure-8-other-ending',
    'commit-without-n3',
  ],
  followerCommit: ['commit-a-write'],
  persist: ['elect-a-leader'],
};

/** Links to the exercise of the first id that has one. Topics outside figure 2 link to the start of the lab. */
export function exerciseLink(...ids: string[]): { href: string; label: string } {
  const [name] = ids.flatMap(
    (id) => Object.entries(related).find(([, all]) => all.includes(id))?.[0] ?? [],
  );
  return name ? { href: `?lab=${name}`, label: `Lab: ${name}` } : { href: '?lab', label: 'Lab' };
}
