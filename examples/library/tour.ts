// The samples of docs/library/state-machine.md and docs/library/raft-node.md.
import { createReadStream, createWriteStream } from 'node:fs';
import { rename } from 'node:fs/promises';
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
} from 'quorate/raft';
import { logStoreSuite } from 'quorate/raft/testing';

/** A command is a word. Its result is the new count of that word. */
export class WordCount implements StateMachine<number> {
  readonly hasStableSnapshots = true;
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

type Node = RaftNode<number>;

export const word = (text: string) => new TextEncoder().encode(text);

export async function open(id: string, dir: string, port: number) {
  const words = new WordCount();
  const node = await RaftNode.open({
    id,
    stateMachine: words,
    log: fileLog({ dir }),
    snapshots: fileSnapshots({ dir: join(dir, 'snapshots') }),
    transport: tcpTransport({ listen: { host: '127.0.0.1', port } }),
  });
  return { node, words };
}

export async function openInitialMember(
  options: RaftNodeOptions<number>,
  [host1, host2, host3]: readonly [string, string, string],
) {
  const initialMembers = [
    { id: 'n1', address: host1 },
    { id: 'n2', address: host2 },
    { id: 'n3', address: host3 },
  ];
  const node = await RaftNode.open({ ...options, initialMembers });
  return node;
}

export async function addMember(node: Node, address: string) {
  await node.membership.add({ id: 'n2', address });
}

export async function writeOrExplain(node: Node): Promise<string> {
  try {
    const { result } = await node.propose(word('quorum'), { timeoutMs: 1000 });
    return `counted: ${result}`;
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    if (error.outcome === 'unknown') return 'may have been applied: check before you retry';
    return error.retryable ? 'try again' : error.message;
  }
}

export async function exactlyOnce(node: Node) {
  await using session = await node.openSession({ ttlMs: 60_000 });
  const { result } = await session.propose(word('once'));
  return result;
}

export async function underKey(node: Node, requestId: string) {
  const first = await node.propose(word('order'), { key: requestId });
  const again = await node.propose(word('order'), { key: requestId }); // same index and result
  return [first, again] as const;
}

export async function read(node: Node, words: WordCount, index: number) {
  const count = await node.read(() => words.count('quorum'));
  const mine = await node.read(() => words.count('quorum'), {
    consistency: 'bounded',
    maxStaleMs: 200,
    minIndex: index,
  });
  return [count, mine] as const;
}

export async function change(node: Node) {
  const { configuration } = node.status;
  await node.membership.change(
    { demote: ['n3'], promote: ['n4'] },
    { expectedIndex: configuration.index },
  );
  await node.membership.remove('n3');
}

export async function backUp(node: Node, path: string) {
  await node.snapshot();
  const partial = createWriteStream(`${path}.partial`, { mode: 0o600, flush: true });
  await pipeline(node.exportSnapshot(), partial);
  await rename(`${path}.partial`, path);
}

export async function restore(path: string, dir: string, address: string) {
  await RaftNode.restore({
    id: 'n1',
    address,
    log: fileLog({ dir }),
    snapshots: fileSnapshots({ dir: join(dir, 'snapshots') }),
    source: createReadStream(path),
  });
}

export async function recover(dir: string, address: string) {
  const snapshots = fileSnapshots({ dir: join(dir, 'snapshots') });
  const plan = await planRecovery({ id: 'n1', dir, snapshots });
  const record = await recoverVolume({
    id: 'n1',
    dir,
    snapshots,
    address,
    reason: 'the machines of n2 and n3 are gone',
  });
  return { plan, record };
}

export async function follow(node: Node, signal: AbortSignal) {
  const seen: string[] = [];
  for await (const { role, term, commitIndex } of node.watch({ signal })) {
    seen.push(`${role} in term ${term}, committed up to ${commitIndex}`);
  }
  for await (const event of node.events({ since: 1, signal })) {
    seen.push(event.type);
  }
  return seen;
}

export function tune(node: Node) {
  node.reconfigure({ limits: { trailingEntries: 50_000 }, timing: { electionMs: [800, 1600] } });
}

export function withTls(host: string, port: number, tls: TcpTls) {
  const transport = tcpTransport({ listen: { host, port }, tls });
  transport.setTls(tls); // replaces the certificates without a restart
  return transport;
}

export function trySuite(test: (name: string, run: () => Promise<void>) => void, dir: string) {
  let stores = 0;
  const newVolume = () => {
    const storeDir = join(dir, `store-${++stores}`);
    return Promise.resolve(() => fileLog({ dir: storeDir }));
  };
  for (const each of logStoreSuite) test(each.name, () => each.run(newVolume));
}
