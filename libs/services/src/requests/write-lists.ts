import { maxTxnOperations } from '@quorate/contract';
import { type Proposed, type ProposeOptions, RaftError, type RaftNode } from '@quorate/raft';
import type { ProposalChain } from '@quorate/raft/internals';

// A list is no larger than a transaction. So it stays within the same limits of entries and of watch events.
const MAX_KEYS = maxTxnOperations;
const MAX_BYTES = 256 * 1024;

interface Listed<Result> {
  readonly sequence: number;
  readonly data: Uint8Array;
  readonly resolve: (proposed: Proposed<Result>) => void;
  readonly reject: (error: unknown) => void;
}

/** The commands of one log entry. */
interface List<Result> {
  readonly session: ProposeOptions['session'];
  readonly commands: Listed<Result>[];
  keys: number;
  bytes: number;
}

/**
 * Puts the writes of one batch into few log entries. Each write joins the first entry that has space
 * and follows all entries with its keys, so the writes of a key keep their order.
 *
 * No two commands of an entry name the same key, not even to read it. So an index still identifies
 * one value of a key, and a watch after a command's index misses no later change of its keys.
 */
export class WriteLists<Result> {
  readonly #lists: List<Result>[] = [];
  /** For each key, the position after the last list that names it. */
  readonly #ends = new Map<string, number>();

  /** @param chain keeps the order of the entries through all faults */
  constructor(
    private readonly node: Pick<RaftNode<Result>, 'propose' | 'proposeList'>,
    private readonly forward: boolean,
    private readonly chain?: ProposalChain,
  ) {}

  /** Like `RaftNode.propose`. All writes of a session must have the same `acknowledgedBelow`. */
  propose(
    data: Uint8Array,
    keys: readonly string[],
    { key, keyOwner, session }: Pick<ProposeOptions, 'key' | 'keyOwner' | 'session'>,
  ): Promise<Proposed<Result>> {
    if (key !== undefined) {
      this.#sendAll();
      const { forward, chain } = this;
      return this.node.propose(data, { forward, chain, key, keyOwner, session });
    }
    if (this.#lists.length === 0) void Promise.resolve().then(() => this.#sendAll());
    const list = this.#place(data.length, keys, session);
    return new Promise((resolve, reject) => {
      list.commands.push({ sequence: session?.sequence ?? 0, data, resolve, reject });
    });
  }

  #place(bytes: number, keys: readonly string[], session: ProposeOptions['session']): List<Result> {
    let at = 0;
    for (const name of keys) at = Math.max(at, this.#ends.get(name) ?? 0);
    const fits = (list: List<Result>) =>
      list.session?.id === session?.id &&
      list.keys + keys.length <= MAX_KEYS &&
      list.bytes + bytes <= MAX_BYTES;
    let list = this.#lists[at];
    while (list !== undefined && !fits(list)) list = this.#lists[++at];
    list ??= this.#lists[at] = { session, commands: [], keys: 0, bytes: 0 };
    list.keys += keys.length;
    list.bytes += bytes;
    for (const name of keys) this.#ends.set(name, at + 1);
    return list;
  }

  #sendAll(): void {
    this.#ends.clear();
    for (const list of this.#lists.splice(0)) this.#send(list);
  }

  #send({ session, commands }: List<Result>): void {
    const { node, forward, chain } = this;
    const [first] = commands;
    if (first !== undefined && commands.length === 1) {
      node.propose(first.data, { forward, chain, session }).then(first.resolve, first.reject);
      return;
    }
    const { id = 0, acknowledgedBelow = 0 } = session ?? {};
    node.proposeList({ session: id, acknowledgedBelow, commands }, { forward, chain }).then(
      (outcomes) => {
        for (const [at, outcome] of outcomes.entries()) {
          if (outcome instanceof RaftError) commands[at]?.reject(outcome);
          else commands[at]?.resolve(outcome);
        }
      },
      (error: unknown) => {
        for (const { reject } of commands) reject(error);
      },
    );
  }
}
