import type { Liveness } from '../../history/cluster/observation.js';
import type { KvAnswer } from './logic/kv-exchange.js';
import { integer } from '../../i18n/notation.js';
import { count } from '../../i18n/phrases.js';
import { cluster } from '../../i18n/en/cluster.js';

/** Setting, reading and removing one key. */
export const keys = {
  title: 'Keys',
  form: 'One key',
  ask: 'Read from',
  reads: 'Consistency',
  levels: {
    linearizable: 'linearizable: always current',
    lease: 'lease: current, faster',
    bounded: 'bounded: at most 1 s old',
    local: 'local: may be stale',
  },
  node: (id: string, leads: boolean, liveness: Liveness) =>
    leads ? `${id} (leader)` : liveness === 'live' ? id : `${id} (${cluster.liveness[liveness]})`,
  all: 'All keys',
  key: 'Key',
  value: 'Value',
  noKey: 'Enter a key first.',
  noQuorum: 'The quorum is lost: nothing can be written. Local reads still work.',
  noLeader: 'There is no leader: a write waits until one is elected. Local reads still work.',
  exchanges: 'Requests and answers, newest first',
  promise: 'A write is answered when a quorum has committed it and the node has applied it.',
  at: (node: string) => `at ${node}`,
  pending: 'Sent, no answer yet…',
  noText: (bytes: number) => `${count(bytes, 'byte')}, not text`,
  curl: 'Copy as curl',
  removeConfirm: (key: string) => `Confirm delete ${key}`,
  removeImpact: 'Deletes the key on every node. You can undo it until someone writes the key.',
  undo: 'Undo',
  undoName: (key: string) => `Undo the change of ${key}`,
  verbs: { set: 'Set', get: 'Get', remove: 'Remove' },
  answer(answer: KvAnswer): string {
    switch (answer.verb) {
      case 'set':
        return `Written at index ${integer(answer.index)}, term ${answer.term}.`;
      case 'remove':
        return answer.existed
          ? `Removed at index ${integer(answer.index)}, term ${answer.term}.`
          : `There was no such key (decided at index ${integer(answer.index)}, term ${answer.term}).`;
      case 'get':
        if (!answer.found) return 'There is no such key.';
        return `Written by index ${integer(answer.found.index)}.`;
    }
  },
};
