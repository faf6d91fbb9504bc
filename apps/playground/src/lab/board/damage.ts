import type { Damage, EntryName } from '../checker/damage.js';
import { atEntry, atNode, type Pointer } from '../../lessons/lesson.js';
import { values } from '../../puzzles/board.js';
import type { DeletedEntry } from './playback.js';

export interface Ending {
  readonly title: string;
  readonly detail: string;
  /** The violated safety property of figure 3. */
  readonly property?: string;
  /** Where the picture shows it. */
  readonly pointers: readonly Pointer[];
}

const names = new Intl.ListFormat('en');
const atNodes = (...nodes: string[]) => nodes.map((node) => atNode(node, undefined, 'bad'));
const atEntries = (nodes: string[], index: number) => atEntry(nodes, index, undefined, 'bad');

function contentOf({ type, index, term, write }: EntryName): string {
  if (type !== 'command') return `the ${type === 'noop' ? 'no-op' : type} of term ${term}`;
  return `“${write === null ? `x=${index}` : values[write]}”`;
}

/** Says in plain words what has gone wrong at the end of a run. */
export function endingOf(damage: Damage, deleted: readonly DeletedEntry[]): Ending {
  /** A deleted entry is drawn below its log, so its replacement must not be highlighted in its place. */
  const ifStoring = (node: string, { index, term }: EntryName) =>
    deleted.some((one) => one.node === node && one.index === index && one.term === term)
      ? []
      : [node];
  switch (damage.type) {
    case 'lost-write': {
      const { entry, confirmedBy, leader, term } = damage;
      return {
        property: 'Leader Completeness',
        title: `The acknowledged write ${contentOf(entry)} is lost`,
        detail: `${confirmedBy} committed it at index ${entry.index}, and acknowledged it to the client. Now ${leader} leads term ${term}, and has committed a log without it.`,
        pointers: atEntries([leader, ...ifStoring(confirmedBy, entry)], entry.index),
      };
    }
    case 'two-leaders':
      return {
        property: 'Election Safety',
        title: `Term ${damage.term} has two leaders`,
        detail: `${names.format(damage.nodes)} have both won the election, so they can commit different entries at the same index.`,
        pointers: atNodes(...damage.nodes),
      };
    case 'different-entries': {
      const { nodes, entries } = damage;
      return {
        property: 'State Machine Safety',
        title: `Two different entries are committed at index ${entries[0].index}`,
        detail: `${nodes[0]} has applied ${contentOf(entries[0])} there, and ${nodes[1]} has applied ${contentOf(entries[1])}. A committed entry must never change.`,
        pointers: atEntries([...ifStoring(nodes[0], entries[0]), nodes[1]], entries[0].index),
      };
    }
    case 'incomplete-leader': {
      const { leader, term, entry } = damage;
      return {
        property: 'Leader Completeness',
        title: `The leader lacks the committed entry ${entry.index}`,
        detail: `${leader} leads term ${term} without ${contentOf(entry)}. It will delete that entry from the other logs.`,
        pointers: [...atNodes(leader), ...atEntries([leader], entry.index)],
      };
    }
    case 'logs-differ':
      return {
        property: 'Log Matching',
        title: 'Two logs seem to match, but do not',
        detail: `${names.format(damage.nodes)} have stored an entry ${damage.index} of term ${damage.term}, but their logs differ up to there. No leader can notice that.`,
        pointers: atEntries(damage.nodes, damage.index),
      };
    case 'leader-deletes':
      return {
        property: 'Leader Append-Only',
        title: 'A leader has deleted its own entries',
        detail: `${damage.leader} leads term ${damage.term}, and has lost its entry ${damage.index}. A leader may only append.`,
        pointers: atNodes(damage.leader),
      };
    case 'no-leader':
      return {
        title: 'No leader is elected',
        detail:
          'A majority is up, and every message arrives. Still no election succeeds, so no client can write.',
        pointers: [],
      };
    case 'endless-messages':
      return {
        title: 'The same messages repeat forever',
        detail:
          'A majority is up, and every message arrives. Still the nodes never come to an agreement.',
        pointers: [],
      };
    case 'not-committed':
      return {
        title: `Entry ${damage.index} is never committed on ${names.format(damage.nodes)}`,
        detail: `${damage.leader} leads, a majority is up, and every message arrives. Still the entry is not applied there.`,
        pointers: atEntries(damage.nodes, damage.index),
      };
  }
}
