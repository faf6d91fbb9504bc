import { createReadStream, createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import {
  type Command,
  fileLog,
  fileSnapshots,
  planRecovery,
  RaftError,
  RaftNode,
  type RaftNodeOptions,
  recoverVolume,
  type Restoration,
  type StateMachine,
  type TcpTls,
  tcpTransport,
} from '@quorate/raft';
import { logStoreSuite } from '@quorate/raft/testing';

/*
 * The examples of docs/library/raft-node.md, one region each. tour.test.ts runs them and checks that the page has the same
 * code.
 */

// #region machine
/**
 * Counts words. A command is a word; its result is the new count of that word. An unexpected
 * exception in `apply` stops the node, and `node.closed` rejects with the reason.
 */
export class WordCount implements StateMachine<number> {
  #counts = new Map<string, number>();

  apply({ data }: Command): number {
    const word = new TextDecoder().decode(data);
    const count = this.count(word) + 1;
    this.#counts.set(word, count);
    return count;
  }

  count(word: string): number {
    return this.#counts.get(word) ?? 0;
  }

  *snapshot(): Iterable<Uint8Array> {
    // Copy before the first `yield`: after it, `apply` runs again.
    const entries = [...this.#counts];
    for (let from = 0; from < entries.length; from += 1000) {
      yield new TextEncoder().encode(JSON.stringify(entries.slice(from, from + 1000)));
    }
  }

  restore(): Restoration {
    const counts = new Map<string, number>();
    return {
      write: (chunk) => {
        const entries = JSON.parse(new TextDecoder().decode(chunk)) as [string, number][];
        for (const [word, count] of entries) counts.set(word, count);
      },
      finish: () => {
        this.#counts = counts;
      },
    };
  }
}
// #endregion

type Node = RaftNode<number>;

const word = (text: string) => new TextEncoder().encode(text);

export async function open(id: string, dir: string, port: number) {
  // #region open
  const words = new WordCount();
  const node = await RaftNode.open({
    id,
    stateMachine: words,
    log: fileLog({ dir }),
    snapshots: fileSnapshots({ dir: join(dir, 'snapshots') }),
    transport: tcpTransport({ listen: { host: '127.0.0.1', port } }),
  });
  // #endregion
  return { node, words };
}

export async function openInitialMember(
  options: RaftNodeOptions<number>,
  [host1, host2, host3]: readonly [string, string, string],
) {
  // #region initial-members
  const initialMembers = [
    { id: 'n1', address: host1 },
    { id: 'n2', address: host2 },
    { id: 'n3', address: host3 },
  ];
  const node = await RaftNode.open({ ...options, initialMembers });
  // #endregion
  return node;
}

export async function bootstrap(node: Node) {
  // #region bootstrap
  await node.bootstrap();
  // #endregion
}

export async function addMember(node: Node, address: string) {
  // #region add
  await node.membership.add({ id: 'n2', address });
  // #endregion
}

export async function write(node: Node) {
  // #region propose
  const { index, term, result } = await node.propose(word('quorum'));
  // #endregion
  return { index, term, result };
}

export async function writeOrExplain(node: Node): Promise<string> {
  // #region errors
  try {
    const { result } = await node.propose(word('quorum'), { timeoutMs: 1000 });
    return `counted: ${result}`;
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    if (error.outcome === 'unknown') return 'may have been applied: check before you retry';
    return error.retryable ? 'try again' : error.message;
  }
  // #endregion
}

export async function exactlyOnce(node: Node) {
  // #region session
  await using session = await node.openSession({ ttlMs: 60_000 });
  const { result } = await session.propose(word('once'));
  // #endregion
  return result;
}

export async function underKey(node: Node, requestId: string) {
  // #region key
  const first = await node.propose(word('order'), { key: requestId });
  const again = await node.propose(word('order'), { key: requestId }); // same index and result
  // #endregion
  return [first, again] as const;
}

export async function read(node: Node, words: WordCount, index: number) {
  // #region read
  const count = await node.read(() => words.count('quorum'));
  const mine = await node.read(() => words.count('quorum'), {
    consistency: 'bounded',
    maxStaleMs: 200,
    minIndex: index,
  });
  // #endregion
  return [count, mine] as const;
}

export async function change(node: Node) {
  // #region membership
  const { configuration } = node.status;
  await node.membership.change(
    { demote: ['n3'], promote: ['n4'] },
    { expectedIndex: configuration.index },
  );
  await node.membership.remove('n3');
  // #endregion
}

export function openWithAutopilot(options: Parameters<typeof RaftNode.open<number>>[0]) {
  // #region autopilot
  return RaftNode.open({
    ...options,
    autopilot: { removeDeadAfterMs: 60_000, minVoters: 3, dryRun: true },
  });
  // #endregion
}

export async function transferAndClose(node: Node) {
  // #region transfer
  await node.transferLeadership('n2');
  await node.close(); // a leader also transfers its leadership here
  // #endregion
}

export async function campaign(node: Node) {
  // #region campaign
  const term = await node.campaign();
  // #endregion
  return term;
}

export async function backUp(node: Node, path: string) {
  // #region export
  await node.snapshot();
  await pipeline(node.exportSnapshot(), createWriteStream(path));
  // #endregion
}

export async function restore(path: string, dir: string, address: string) {
  // #region restore
  await RaftNode.restore({
    id: 'n1',
    address,
    log: fileLog({ dir }),
    snapshots: fileSnapshots({ dir: join(dir, 'snapshots') }),
    source: createReadStream(path),
  });
  // #endregion
}

export async function recover(dir: string, address: string) {
  const snapshots = fileSnapshots({ dir: join(dir, 'snapshots') });
  // #region recover
  const plan = await planRecovery({ id: 'n1', dir, snapshots });
  const record = await recoverVolume({
    id: 'n1',
    dir,
    snapshots,
    address,
    reason: 'the machines of n2 and n3 are gone',
  });
  // #endregion
  return { plan, record };
}

export async function follow(node: Node, signal: AbortSignal) {
  const seen: string[] = [];
  // #region watch
  for await (const { role, term, commitIndex } of node.watch({ signal })) {
    seen.push(`${role} in term ${term}, committed up to ${commitIndex}`);
  }
  for await (const event of node.events({ since: 1, signal })) {
    seen.push(event.type);
  }
  // #endregion
  return seen;
}

export function tap(node: Node) {
  const seen: string[] = [];
  // #region tap
  let messages = 0;
  const end = node.tap({
    sent: (to, { type }) => {
      seen.push(`${type} to ${to}`);
      return ++messages; // the trace id of the message, also at the receiver
    },
    received: ({ from, message, traceId }) => seen.push(`${message.type} ${traceId} from ${from}`),
    lost: ({ peer, reason }) => seen.push(`message from or to ${peer} lost: ${reason}`),
    changed: () => seen.push(`${node.marks.last} entries, ${node.marks.commit} committed`),
  });
  // #endregion
  return { seen, end };
}

export function tune(node: Node) {
  // #region reconfigure
  node.reconfigure({ limits: { trailingEntries: 50_000 }, timing: { electionMs: [800, 1600] } });
  // #endregion
}

export function withTls(tls: TcpTls) {
  // #region tls
  const transport = tcpTransport({
    listen: { host: '0.0.0.0', port: 9000 },
    advertise: 'n1:9000',
    tls,
  });
  transport.setTls(tls); // replaces the certificates without a restart
  // #endregion
  return transport;
}

export function trySuite(test: (name: string, run: () => Promise<void>) => void, dir: string) {
  let stores = 0;
  // #region suite
  const newVolume = () => {
    const storeDir = join(dir, `store-${++stores}`);
    return Promise.resolve(() => fileLog({ dir: storeDir }));
  };
  for (const each of logStoreSuite) test(each.name, () => each.run(newVolume));
  // #endregion
}
