import { maxTxnOperations } from '@quorate/contract';
import { type Proposed, type ProposeOptions, RaftError, type RaftNode } from '@quorate/raft';
import type { ProposalChain } from '@quorate/raft/internals';

// A list is no larger than a transaction. So it stays within the same limits of entries and of watch events.
const MAX_KEYS = maxTxnOperations;
const MAX_BYTES = 256 * 1024;

interface Listed<Result> {
  readonly sequence: number;
  readonly data: Uint8Array;
  readonly session: ProposeOptions['session'];
  readonly resolve: (proposed: Proposed<Result>) => void;
  readonly reject: (error: unknown) => void;
}

/**
 * Puts the writes of one batch into few log entries, in their order. No two commands of an entry name the same key, not
 * even to read it. So an index still identifies one value of a key, and a watch after a command's index misses no later
 * change of its keys.
 */
export class WriteLists<Result> {
  #list: Listed<Result>[] = [];
  readonly #keys = new Set<string>();
  #keyCount = 0;
  #bytes = 0;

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
      this.#send();
      const { forward, chain } = this;
      return this.node.propose(data, { forward, chain, key, keyOwner, session });
    }
    if (!this.#takes(data, keys, session)) this.#send();
    if (this.#list.length === 0) void Promise.resolve().then(() => this.#send());
    for (const name of keys) this.#keys.add(name);
    this.#keyCount += keys.length;
    this.#bytes += data.length;
    return new Promise((resolve, reject) => {
      this.#list.push({ sequence: session?.sequence ?? 0, data, session, resolve, reject });
    });
  }

  #takes(data: Uint8Array, keys: readonly string[], session: ProposeOptions['session']): boolean {
    return (
      session?.id === this.#list[0]?.session?.id &&
      this.#keyCount + keys.length <= MAX_KEYS &&
      this.#bytes + data.length <= MAX_BYTES &&
      !keys.some((name) => this.#keys.has(name))
    );
  }

  #send(): void {
    const { node, forward, chain } = this;
    const commands = this.#list;
    const [first] = commands;
    if (first === undefined) return;
    this.#list = [];
    this.#keys.clear();
    this.#keyCount = 0;
    this.#bytes = 0;
    const { data, session } = first;
    if (commands.length === 1) {
      node.propose(data, { forward, chain, session }).then(first.resolve, first.reject);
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
