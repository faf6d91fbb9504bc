import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { replayed } from '../../test/replayed.js';
import { readLink } from '../links/link.js';
import links from './released-links.json' with { type: 'json' };

/** The result of a link, and a hash of the nodes, messages and confirmations after each move. Wording is no part of it. */
async function outcomeOf(query: string): Promise<string> {
  const link = await readLink(new URLSearchParams(query));
  if (!('moment' in link)) return link.type;
  const hash = createHash('sha256');
  const { board: end } = await replayed(link.moment, undefined, ({ machines, board }) => {
    const nodes = machines.map(({ node }) => {
      if (node === null) return null;
      const { role, term, votedFor, commitIndex } = node.raft.status;
      return [role, term, votedFor, commitIndex, node.raft.marks.last, node.raft.marks.lastTerm];
    });
    const messages = board?.messages.map(({ move }) => move);
    const calls = board?.calls.map(({ value, state }) => [value, state === 'confirmed']);
    hash.update(JSON.stringify([nodes, messages, calls]));
  });
  return `${end?.isWon ? 'won' : 'open'} after ${end?.count} moves, ${hash.digest('hex').slice(0, 16)}`;
}

// Learners have handed such links in, so never record them again.
test.each(links)(
  'a link of an earlier release replays as it did: $name',
  async ({ query, outcome }) => {
    expect(await outcomeOf(query)).toBe(outcome);
  },
);
