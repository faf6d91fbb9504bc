import type { Message, NodeId } from '@quorate/raft';
import type { Journal } from '../journal.js';
import type { Checkpoint } from '../world/ledger.js';
import type { Volume } from '../world/volume.js';
import { Commits } from './commits.js';
import { Configurations } from './configurations.js';
import { Delays } from './delays.js';
import { Elections } from './elections.js';
import { Features } from './features.js';
import { Bootstrap } from './bootstrap.js';
import { History, type WorkloadCommands } from './history.js';
import { Logs } from './logs.js';
import type { Step, Subject } from './subject.js';

/**
 * All checks of a run. They are called after every step, before every message is sent, and for every response
 * to a client.
 */
export class Oracles {
  readonly commits: Commits;
  readonly history: History;
  readonly bootstrap: Bootstrap;
  readonly features: Features;
  readonly delays: Delays;
  private readonly elections: Elections;
  private readonly logs: Logs;
  private readonly configurations: Configurations;

  /** @param hasLedger false if the commands in the log are those of typed state */
  constructor(
    journal: Journal,
    workload?: WorkloadCommands,
    private readonly hasLedger = true,
  ) {
    this.commits = new Commits(journal);
    this.history = new History(journal, workload);
    this.bootstrap = new Bootstrap(journal);
    this.features = new Features(journal);
    this.delays = new Delays(journal);
    this.elections = new Elections(journal);
    this.logs = new Logs(journal);
    this.configurations = new Configurations(journal);
  }

  addVolume(volume: Volume): void {
    this.commits.addVolume(volume);
    this.logs.addVolume(volume);
  }

  started(subject: Subject): void {
    this.elections.started(subject);
  }

  stepped(step: Step): void {
    this.bootstrap.stepped(step);
    this.elections.stepped(step);
    this.logs.stepped(step);
    this.configurations.stepped(step);
    this.features.stepped(step);
    this.delays.stepped(step);
    const committed = this.commits.stepped(step);
    if (this.hasLedger) this.history.committed(committed);
  }

  sent(subject: Subject, to: NodeId, message: Message): void {
    this.elections.sent(subject, to, message);
    this.logs.sent(subject, message);
  }

  applied({ id }: Pick<Subject, 'id'>, checkpoint: Checkpoint): void {
    this.history.applied(id, checkpoint);
  }
}
