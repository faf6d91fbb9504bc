import { join } from 'node:path';
import type * as Library from '@quorate/raft';
import { answerRequests } from './answer-requests.js';
import { ProposalLoad } from './proposal-load.js';
import type { MemberRequest, MemberResponse } from './protocol.js';

const { fileLog, fileSnapshots, RaftNode, replicate, Replicated, tcpTransport } = (await import(
  process.env.MEMBER_LIBRARY ?? '@quorate/raft'
)) as typeof Library;

const empty: Record<string, number> = {};

class Stock extends Replicated(empty, {
  fill(state, items: number) {
    for (let n = 0; n < items; n++) state[`sku-${n}`] = 0;
  },
  add: (state, sku: string, n: number) => (state[sku] = (state[sku] ?? 0) + n),
}) {}

/** One member of a cluster that uses the library without HTTP, in a process of its own with disk and TCP. */
const { MEMBER_ID = 'a', MEMBER_DIR = '', MEMBER_PORT = '0' } = process.env;
const items = Number(process.env.MEMBER_ITEMS ?? 0);
const stock = items > 0 ? new Stock() : null;
let applied = 0;
const options = {
  id: MEMBER_ID,
  log: fileLog({ dir: MEMBER_DIR }),
  transport: tcpTransport({ listen: { host: '127.0.0.1', port: Number(MEMBER_PORT) } }),
};
const node = await (stock === null
  ? RaftNode.open({ ...options, stateMachine: { apply: () => (applied += 1) } })
  : replicate(stock, {
      ...options,
      snapshots: fileSnapshots({ dir: join(MEMBER_DIR, 'snapshots') }),
    }));

answerRequests(node, execute);

async function execute(request: MemberRequest): Promise<MemberResponse> {
  switch (request.type) {
    case 'role':
      return { type: 'role', leads: node.status.role === 'leader' };
    case 'write':
      await propose(1);
      return { type: 'done' };
    case 'bootstrap':
      await node.bootstrap();
      await stock?.fill(items);
      return { type: 'done' };
    case 'add':
      await node.membership.add({ id: request.id, address: request.address });
      for await (const { configuration } of node.watch()) {
        if (configuration.members.find(({ id }) => id === request.id)?.role === 'voter') break;
      }
      return { type: 'done' };
    case 'propose': {
      const load = new ProposalLoad(() => propose(request.bytes), request.outstanding);
      return { type: 'proposed', ...(await load.run(request.until)) };
    }
    case 'read':
      return { type: 'read', applied: await node.read(() => applied) };
    default:
      throw new Error(`'${request.type}' needs an embedded node`);
  }
}

function propose(bytes: number): Promise<unknown> {
  if (stock !== null) return stock.add(`sku-${Math.floor(Math.random() * items)}`, 1);
  // Takes the memory from Node's buffer pool, as `Buffer.from` does for a string.
  return node.propose(Buffer.allocUnsafe(bytes));
}
