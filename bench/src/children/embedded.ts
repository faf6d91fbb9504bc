import { setImmediate } from 'node:timers/promises';
import { embed } from '@quorate/embed';
import { type KeyClient, type Load, measureCalls, value, writeEachKey } from '../load/load.js';
import { entriesOf } from '../other-version.js';
import { answerCalls } from './answer-calls.js';

const quorate = await entriesOf(process.env.OTHER_VERSION, ['embed'], { embed });
/** An application that embeds a whole node, and calls it with its own client. */
const { db, node } = await quorate.embed();

const calls = {
  leads: () => Promise.resolve(node.status.role === 'leader'),
  write: () => db.set('once', value),
  fill: (keys: number) =>
    writeEachKey((group) => Promise.all(group.map((key) => db.set(key, value))), keys),
  measure: (load: Load) => measureCalls(db, load),
  measureLocalReads: (load: Load) => measureCalls(localReader(), load),
};
export type EmbeddedCalls = typeof calls;
answerCalls(node.status.address, calls);

/** A local read may need no turn of the event loop. Without pauses, the node could send no heartbeats. */
function localReader(): KeyClient {
  let reads = 0;
  return {
    set: (key, text) => db.set(key, text),
    async get(key) {
      if (++reads % 1000 === 0) await setImmediate();
      return db.get(key, { consistency: 'local' });
    },
  };
}
