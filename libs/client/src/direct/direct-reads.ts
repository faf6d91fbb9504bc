import { noLeaderAdvice } from '../failures/advice.js';
import type { KeyCall, KeySender } from '../keys/key-call.js';
import type { OwnNode } from './direct-node.js';

/** Further ones go into a batch, which waits for the next turn. So a loop of reads does not hold up the node's heartbeats. */
const maxReadsInTurn = 256;

/**
 * Passes a plain get to the node in this process at once: there is no request to share, and no other node to choose.
 * Every other call goes into a batch. So does a get that has failed, which is repeated there or gets its error.
 */
export class DirectReads implements KeySender {
  #readsInTurn = 0;

  constructor(
    private readonly own: OwnNode,
    private readonly batches: KeySender,
  ) {}

  get delayCause(): string {
    return this.own.knowsLeader() ? '' : noLeaderAdvice(this.own.name);
  }

  send(call: KeyCall): void {
    const { own, batches } = this;
    const consistency = plainConsistency(call);
    const { operation } = call;
    // Only a batch refuses an empty key.
    const isPlain = consistency !== null && operation.type === 'get' && operation.key !== '';
    if (!isPlain || own.stopped.aborted || !this.#takeTurn()) return batches.send(call);
    call.url = own.name;
    call.sentBy = this;
    own.get(operation.key, consistency).then(
      (found) => call.resolve(found),
      () => batches.send(call),
    );
  }

  close(): Promise<void> {
    return this.batches.close();
  }

  #takeTurn(): boolean {
    if (this.#readsInTurn++ === 0) this.own.soon(() => (this.#readsInTurn = 0));
    return this.#readsInTurn <= maxReadsInTurn;
  }
}

/** null if the call has further parameters, which the node has to check. */
function plainConsistency({ query }: KeyCall): 'linearizable' | 'local' | null {
  if (query === undefined) return 'linearizable';
  const isPlain = query.minIndex === undefined && query.maxStaleMs === undefined;
  return isPlain && query.consistency === 'local' ? 'local' : null;
}
