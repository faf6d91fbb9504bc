/** The id in the address of the page that ends the course. */
export const rulesId = 'rules';

export const rulesTitle = 'Figure 2: all the rules';

/** The paper's figure 2 in our words. Each rule is listed under the id of the lesson that shows it. */
export const rules: Record<string, Record<string, string>> = {
  'Every node': {
    'elect-a-leader':
      'It writes *currentTerm*, *votedFor* and its log to its disk before it responds to a request. It starts as a follower.',
    'cut-off':
      'When it sees a higher term, it adopts that term and becomes a follower. It rejects a request of a lower term.',
    'pre-vote':
      'One exception, from §6 of the paper: while it leads or hears from a leader, it ignores requests for votes.',
    'commit-a-write': 'It applies the entries up to *commitIndex* to its state machine, in order.',
  },
  Elections: {
    'elect-a-leader':
      'A follower whose timer expires raises its term, votes for itself and asks the others. A request of the leader, or a vote that it grants, restarts the timer.',
    'split-vote':
      'A node has one vote in each term. A candidate whose timer expires tries again in the next term.',
    'why-nothing-is-lost': 'A node votes only for a log that is at least as new as its own.',
    'two-of-four':
      'A candidate leads once a majority has voted for it. If it hears from a leader of its term, it follows.',
  },
  'A follower that gets entries': {
    'the-consistency-check':
      'It rejects them unless its log has the previous entry, with the same index and term.',
    'an-entry-is-removed':
      'If one of its entries has another term than the new one at that index, it removes that entry and all after it. Then it appends what it lacks.',
    'commit-a-write':
      'It raises *commitIndex* to that of the leader, but not beyond the last entry of the request.',
  },
  'The leader': {
    'elect-a-leader': 'It sends heartbeats, so that no follower starts an election.',
    'commit-a-write':
      'It appends each write to its log, and responds after it has applied the entry.',
    'the-consistency-check':
      'It sends each follower the entries from *nextIndex* on. After a yes, it raises nextIndex and *matchIndex*. After a failed consistency check, it lowers nextIndex and tries again.',
    'an-entry-of-an-old-term':
      'It raises *commitIndex* to an entry that a majority stores, but only to one of its own term.',
  },
};
