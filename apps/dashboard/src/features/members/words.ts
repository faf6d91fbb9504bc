import type { MemberChange } from '@quorate/contract';
import type { Finding } from './logic/finding.js';
import type { MembershipRequest, Progress } from './logic/request.js';
import type { PlannedRole } from './logic/draft.js';
import { integer } from '../../text/notation.js';
import { count, list } from '../../text/phrases.js';
import { failureWords } from '../../text/failure.js';

const findings: Record<Finding, (id: string) => string> = {
  blank: (id) => `${id} answers. It belongs to no cluster and can join.`,
  emptied: (id) =>
    `${id} is a member but answers with an empty volume: its data is lost. It joins again as a new node.`,
  returning: (id) => `${id} answers. It was a member before and can join again.`,
  moved: (id) =>
    `${id} answers. It is a member under another address: joining updates the address.`,
  member: (id) => `${id} answers. It is already a member.`,
  'duplicate-id': (id) =>
    `This new node has the id ${id}, which another member uses. Start it with an unused id (RAFT_NODE_ID).`,
  foreign: (id) => `${id} belongs to another cluster. Empty its volume before it joins this one.`,
};

const targets: Record<PlannedRole, string> = {
  voter: 'voter',
  'voter-now': 'voter at once',
  learner: 'learner',
  out: 'not a member',
};

function change({ type, id }: MemberChange): string {
  switch (type) {
    case 'add':
      return `add ${id}`;
    case 'promote':
      return `promote ${id}`;
    case 'demote':
      return `demote ${id}`;
    case 'remove':
      return `remove ${id}`;
  }
}

/** Who is in the cluster, and how that changes. */
export const memberWords = {
  quorum: {
    tolerance: (tolerance: number) =>
      tolerance < 0
        ? 'No quorum: nothing can be decided.'
        : tolerance === 0
          ? 'No failures tolerated.'
          : `Tolerates ${count(tolerance, 'failure')}.`,
  },
  requests: {
    of: (request: MembershipRequest) => {
      switch (request.kind) {
        case 'change':
          return sentence(list(request.changes.map(change)));
        case 'transfer':
          return `Hand leadership over to ${request.to}`;
        case 'bootstrap':
          return `Make ${request.id} the first member`;
      }
    },
    progress: (progress: Progress) => {
      switch (progress.at) {
        case 'requested':
          return 'not in the leader’s log yet';
        case 'accepted':
          return `at index ${integer(progress.index)}, not committed yet`;
        case 'committed':
          return `committed at index ${integer(progress.index)}${progress.known < progress.of ? `, known to ${progress.known} of ${count(progress.of, 'node')}` : ''}`;
        case 'handed-over':
          return 'done';
        case 'failed':
          return failureWords.explain(progress.problem);
      }
    },
  },
  wizard: {
    findings,
  },
  draft: {
    targets,
    summary: (changes: readonly MemberChange[]) => sentence(list(changes.map(change))),
  },
};

/** A list as a sentence. */
function sentence(words: string): string {
  return words.charAt(0).toUpperCase() + words.slice(1);
}
