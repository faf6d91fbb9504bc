import { join } from 'node:path';
import type * as Library from '@quorate/raft';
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

process.on('message', (request: MemberRequest) => {
  void execute(request).then(send, (error: unknown) =>
    send({ type: 'failed', error: String(error) }),
  );
});
process.on('disconnect', () => void node.close().then(() => process.exit(0)));
send({ type: 'open', address: node.status.address });

async function execute(request: MemberRequest): Promise<MemberResponse> {
  switch (request.type) {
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
  }
}

function propose(bytes: number): Promise<unknown> {
  if (stock !== null) return stock.add(`sku-${Math.floor(Math.random() * items)}`, 1);
  // Takes the memory from Node's buffer pool, as `Buffer.from` does for a string.
  return node.propose(Buffer.allocUnsafe(bytes));
}

function send(response: MemberResponse): void {
  process.send?.(response);
}
