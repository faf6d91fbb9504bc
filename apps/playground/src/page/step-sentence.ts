import type { NodeChange } from '../protocol.js';
import { barWords } from './words.js';

const words = barWords.changes;

/** What a step has done, in one sentence for each node. */
export function stepSentence(changes: readonly NodeChange[]): string {
  if (changes.length === 0) return words.nothing;
  const nodes = new Set(changes.map(({ node }) => node));
  return Array.from(nodes, (node) => {
    const own = changes.filter((change) => change.node === node);
    const phrases = new Set(own.map((change) => phrase(change, own)));
    return `${node} ${words.list(phrases)}.`;
  }).join(' ');
}

function phrase(change: NodeChange, all: readonly NodeChange[]): string {
  switch (change.type) {
    case 'started':
    case 'stopped':
      return words[change.type];
    case 'role':
      return words.role(words.roles[change.role], change.term);
    case 'appended':
    case 'stored':
    case 'committed':
      return words[change.type](change.index);
    case 'received':
    case 'sent': {
      const { type, message } = change;
      const peers = all.flatMap((one) =>
        one.type === type && one.message === message ? [one.peer] : [],
      );
      return words[type](words.messages[message], words.list(peers));
    }
  }
}
