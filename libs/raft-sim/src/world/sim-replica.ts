import type { Command } from '@quorate/raft';
import { Replica } from '@quorate/raft/internals';
import { Ledger, type Checkpoint, type Observation } from './ledger.js';

/** The replicated state of a simulated node: the product's sessions, with a `Ledger` as the state machine. */
export class SimReplica extends Replica<Observation> {
  readonly ledger: Ledger;

  /** @param seen is called with each new state */
  constructor(seen: (checkpoint: Checkpoint) => void, ledger = new Ledger()) {
    const apply = (command: Command) => {
      const observation = ledger.apply(command);
      seen(observation.checkpoint);
      return observation;
    };
    super({ stateMachine: { raftExtensions: ledger.hooks, apply }, tell: () => undefined });
    this.ledger = ledger;
  }
}
