import { join } from 'node:path';
import { createHistogram } from 'node:perf_hooks';
import * as raft from '@quorate/raft';
import * as typed from '@quorate/typed';
import type { Outcome } from '../load/load.js';
import { answerCalls } from './answer-calls.js';

interface ProposalLoad {
  readonly bytes: number;
  /** Number of concurrent proposals. */
  readonly outstanding: number;
  readonly until: { readonly seconds: number } | { readonly commands: number };
}

const own = { ...raft, ...typed };
const { MEMBER_LIBRARY } = process.env;
const { fileLog, fileSnapshots, RaftNode, replicate, Replicated, tcpTransport } =
  MEMBER_LIBRARY === undefined ? own : ((await import(MEMBER_LIBRARY)) as typeof own);

const empty: Record<string, number> = {};

class Stock extends Replicated(empty, {
  fill(state, items: number) {
    for (let n = 0; n < items; n++) state[`sku-${n}`] = 0;
  },
  add: (state, sku: string, n: number) => (state[sku] = (state[sku] ?? 0) + n),
}) {}

/** One member of a cluster that uses the library without HTTP, in a process of its own with disk and TCP. */
const { MEMBER_ID = 'a', MEMBER_DIR = '' } = process.env;
const items = Number(process.env.MEMBER_ITEMS ?? 0);
const stock = items > 0 ? new Stock() : null;
let applied = 0;
const options = {
  id: MEMBER_ID,
  log: fileLog({ dir: MEMBER_DIR }),
  transport: tcpTransport({ listen: { host: '127.0.0.1', port: 0 } }),
};
const node = await (stock === null
  ? RaftNode.open({ ...options, stateMachine: { apply: () => (applied += 1) } })
  : replicate(stock, {
      ...options,
      snapshots: fileSnapshots({ dir: join(MEMBER_DIR, 'snapshots') }),
    }));

const calls = {
  leads: () => Promise.resolve(node.status.role === 'leader'),
  write: () => propose(1),
  read: () => node.read(() => applied),
  measure,
  async bootstrap() {
    await node.bootstrap();
    await stock?.fill(items);
  },
  async addVoter(member: { id: string; address: string }) {
    await node.membership.add(member);
    for await (const { configuration } of node.watch()) {
      if (configuration.members.find(({ id }) => id === member.id)?.role === 'voter') break;
    }
  },
};
export type LibraryCalls = typeof calls;
answerCalls(node.status.address, calls);

/** Keeps a constant number of proposals outstanding, and counts the proposals that were committed and applied. */
async function measure({ bytes, outstanding, until }: ProposalLoad): Promise<Outcome> {
  const microseconds = createHistogram();
  let done = 0;
  const startedAt = performance.now();
  const isOver =
    'seconds' in until
      ? (now: number) => now - startedAt >= until.seconds * 1000
      : () => done >= until.commands;
  // A caller must do little work of its own, because it runs in the leader's thread.
  const caller = async () => {
    for (let sentAt = performance.now(); !isOver(sentAt);) {
      await propose(bytes);
      const endedAt = performance.now();
      done += 1;
      microseconds.record(Math.ceil((endedAt - sentAt) * 1000));
      sentAt = endedAt;
    }
  };
  await Promise.all(Array.from({ length: outstanding }, caller));
  return {
    rate: (done * 1000) / (performance.now() - startedAt),
    p50: microseconds.percentile(50) / 1000,
    p99: microseconds.percentile(99) / 1000,
    errors: 0,
  };
}

function propose(bytes: number): Promise<unknown> {
  if (stock !== null) return stock.add(`sku-${Math.floor(Math.random() * items)}`, 1);
  // Takes the memory from Node's buffer pool, as `Buffer.from` does for a string.
  return node.propose(Buffer.allocUnsafe(bytes));
}
