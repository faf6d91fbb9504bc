import type { ReadOptions } from '@quorate/raft';
import { outsideOfOverrides, plainOptions, readOptions } from '@quorate/raft/typed-support';
import type { Header } from './commands.js';
import { ActionSender } from './sending/action-sender.js';
import { ChangeSender } from './sending/change-sender.js';
import type { Proposer } from './sending/proposer.js';
import type { MachineOwner, TypedMachine } from './typed-machine.js';
import { Upgrader } from './upgrades/upgrader.js';

const notMigrated = Symbol('not migrated');

/** Typed state on an open node: connects its machine with the parts that send, and serves its reads. */
export class TypedReplica implements MachineOwner {
  readonly actions: ActionSender;
  private readonly changes: ChangeSender;
  readonly upgrader: Upgrader;

  constructor(
    private readonly proposer: Proposer,
    private readonly machine: TypedMachine,
  ) {
    const isBusy = () => this.actions.isBusy || this.upgrader.isBusy;
    const changes = new ChangeSender(proposer, machine, isBusy);
    const upgrader = new Upgrader(machine, proposer, changes);
    this.changes = changes;
    this.upgrader = upgrader;
    this.actions = new ActionSender({ machine, proposer, changes, upgrader });
    machine.owner = this;
    upgrader.look();
  }

  get unreadiness(): string | null {
    return this.upgrader.unreadiness;
  }

  applied(header: Header, isAccepted: boolean): void {
    this.changes.applied(header, isAccepted);
  }

  changed(): void {
    this.upgrader.look();
  }

  /** A query never sees a state that lacks a migration or the initial values of its program. */
  async read<T>(query: (state: unknown) => T, given?: ReadOptions): Promise<T> {
    const { machine, upgrader, proposer } = this;
    const { node, clock } = proposer;
    const options = plainOptions(given, readOptions);
    const { timeoutMs = proposer.timeoutMs } = options;
    const deadline = clock.now() + timeoutMs;
    let needsLog = true;
    const serve = () => {
      upgrader.mustServe();
      const waits = machine.needsMigration || (needsLog && machine.needsInitial);
      return waits ? notMigrated : machine.query(query);
    };
    let result: T | typeof notMigrated = await node.read(serve, { ...options, timeoutMs });
    while (result === notMigrated) {
      needsLog = await upgrader.prepareForRead(deadline, options);
      // The state is now at least as recent as the one that the read has asked for.
      result = outsideOfOverrides(serve);
    }
    return result;
  }
}
