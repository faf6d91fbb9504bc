import type { NodeId } from '@quorate/raft';
import { type Action, changeAction } from './actions.js';
import type { Change } from './scope.js';
import { item, type Model } from './model.js';

/** Prepares the first state of a model. Its actions count against no limit, and it delivers each message once. */
export class Script {
  constructor(private readonly model: Model) {}

  act(node: NodeId, name: string): void {
    const action = this.stateOf(node).enabled.find((one) => one.name === name);
    if (action === undefined) throw new Error(`The action ${name} is not enabled at ${node}.`);
    this.take(node, action);
  }

  change(node: NodeId, change: Change): void {
    this.take(node, changeAction(change));
  }

  /** In each round, the peers get the node's messages, and the node gets theirs. Default: enough rounds to commit. */
  exchange(node: NodeId, peers: readonly NodeId[], rounds = 6): void {
    for (let round = 0; round < rounds; round++) {
      for (const peer of peers) this.deliver(node, peer);
      for (const peer of peers) this.deliver(peer, node);
    }
  }

  loseMessages(): void {
    this.model.start.inboxes.fill(this.model.inboxes.of([]));
  }

  private deliver(from: NodeId, to: NodeId): void {
    const { start, inboxes } = this.model;
    const { at } = this.stateOf(to);
    const { deliveries } = item(start.inboxes, at);
    start.inboxes[at] = inboxes.of(deliveries.filter((one) => one.from !== from));
    for (const delivery of deliveries) if (delivery.from === from) this.take(to, delivery);
  }

  private take(node: NodeId, action: Action): void {
    const step = this.model.nodeStates.step(this.stateOf(node), action);
    if (step === null) throw new Error(`${node} ${action.text}, and leaves the scope's terms.`);
    const { model } = this;
    model.take(model.start, step);
    model.start.past = model.pastOf(model.start.past.history, {});
  }

  private stateOf(node: NodeId) {
    return item(this.model.start.nodes, Number(node.slice(1)) - 1);
  }
}
