import { setImmediate } from 'node:timers/promises';
import { embed } from '@quorate/embed';
import { value } from '../clusters/cluster.js';
import { type KeyClient, measureCalls, writeEachKey } from '../load/calls.js';
import { answerRequests } from './answer-requests.js';
import type { MemberRequest, MemberResponse } from './protocol.js';

/** An application that embeds a whole node, and calls it with its own client. */
const { db, node } = await embed();
answerRequests(node, execute);

async function execute(request: MemberRequest): Promise<MemberResponse> {
  switch (request.type) {
    case 'role':
      return { type: 'role', leads: node.status.role === 'leader' };
    case 'write':
      await db.set('once', value);
      return { type: 'done' };
    case 'fill':
      await writeEachKey(
        (keys) => Promise.all(keys.map((key) => db.set(key, value))),
        request.keys,
      );
      return { type: 'done' };
    case 'load': {
      const client = request.readsLocally ? localReader() : db;
      return { type: 'measured', outcome: await measureCalls(client, request.load) };
    }
    default:
      throw new Error(`'${request.type}' is not for an embedded node`);
  }
}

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
