import type { Recovery } from '@quorate/contract';
import type { DataDirectory, RecoveryPlan } from '../data/data-directory.js';
import { messageOf, SupervisorError } from '../errors.js';
import type { Fleet } from '../fleet/fleet.js';
import type { NodeProcess } from '../fleet/node-process.js';
import { checkQuorumIsLost, LogReport, planRecovery, refusal } from './plan.js';

export interface RecovererInit {
  fleet: Fleet;
  data: DataDirectory;
  /** Prints a line about the progress. */
  say: (line: string) => void;
  /** Interrupts the recovery when the supervisor stops. */
  signal: AbortSignal;
}

/** Recorded in the survivor's `recoveries.jsonl`. */
const reason = 'a majority of the local voters has lost its volumes';

/**
 * Recovers a local cluster from a permanent loss of quorum. It may be interrupted at any point. Before the plan is stored,
 * no volume has changed. While it is stored, no node starts, so each of its steps can be repeated. After that,
 * `cluster.json` lists the nodes that still have to join, and `completeMembership` joins them.
 */
export class Recoverer {
  readonly #init: RecovererInit;
  #isRunning = false;

  constructor(init: RecovererInit) {
    this.#init = init;
  }

  /** Finishes the stored plan, if there is one. Call this before any node starts. */
  async resume(): Promise<void> {
    const plan = this.#init.data.loadPlan();
    if (plan === null) return;
    this.#init.say('Finishing an interrupted recovery.');
    await this.#rebuild(plan);
  }

  /** Resolves when the survivor's volume is a new cluster. The nodes start and join afterwards. */
  async recover(): Promise<Recovery> {
    if (this.#isRunning) throw new SupervisorError('conflict', 'A recovery is already running.');
    this.#isRunning = true;
    try {
      const { fleet, data } = this.#init;
      const plan = data.loadPlan() ?? (await this.#decide());
      const done = await this.#rebuild(plan);
      const members = fleet.nodes.filter(({ id, place }) => id === plan.survivor || place.toJoin);
      // The fleet reports a node that ends.
      void Promise.allSettled(members.map(async (node) => node.start()));
      return done;
    } finally {
      this.#isRunning = false;
    }
  }

  /** Stops all nodes, compares their logs and stores the plan. If it fails, the nodes run as before. */
  async #decide(): Promise<RecoveryPlan> {
    const { fleet, data } = this.#init;
    await fleet.pollMembership();
    // The comparison stops the nodes, which must not happen to a cluster that works.
    if (fleet.configuration) checkQuorumIsLost(fleet.configuration, fleet.nodes);
    else if (fleet.nodes.some(({ state, clusterId }) => state !== 'exited' && clusterId !== null)) {
      throw refusal('The nodes have not reported their members yet. Try again, or stop them.');
    }
    const earlier = fleet.recovery;
    const wereUp = fleet.nodes.filter(({ state }) => state !== 'exited' && state !== 'stopping');
    fleet.setRecovery({ step: 'comparing' });
    try {
      await Promise.all(fleet.nodes.map((node) => node.stop()));
      const holders = fleet.nodes.filter(
        ({ clusterId, removed }) => clusterId !== null && !removed,
      );
      const logs = await this.#logsOf(holders);
      const choice = planRecovery(logs, fleet.nodes, fleet.configuration);
      const folder = new Date().toISOString().replaceAll(':', '-');
      const plan = { version: 1, ...choice, folder } as const;
      data.savePlan(plan);
      return plan;
    } catch (error) {
      fleet.setRecovery(earlier);
      // The fleet reports a node that ends.
      await Promise.allSettled(wereUp.map((node) => node.start()));
      throw error instanceof SupervisorError ? error : refusal(`${messageOf(error)}.`);
    }
  }

  /** One at a time, so that no command still locks a volume after another one has failed. */
  async #logsOf(nodes: readonly NodeProcess[]): Promise<LogReport[]> {
    const logs: LogReport[] = [];
    for (const node of nodes) {
      try {
        logs.push(LogReport.parse(await node.runOffline(['recover'], this.#init.signal)));
      } catch (error) {
        if (this.#init.signal.aborted) throw refusal('The supervisor is stopping.');
        throw refusal(
          `The log of ${node.id} may be the newest, but cannot be read: ${messageOf(error)}\n` +
            `To recover without it, move ${this.#init.data.volumeOf(node.id)} elsewhere.`,
        );
      }
    }
    return logs;
  }

  async #rebuild(plan: RecoveryPlan): Promise<Recovery> {
    const { fleet, data, say, signal } = this.#init;
    const { survivor } = plan;
    const keptIn = data.oldVolumesOf(plan);
    const facts = { survivor, keptIn };
    fleet.setRecovery({ step: 'rebuilding', ...facts });
    const rejoining = fleet.nodes
      .filter(({ id, removed }) => id !== survivor && !removed)
      .filter(({ id, place }) => place.toJoin || plan.rejoin.includes(id))
      .map(({ id }) => id);
    try {
      const node = this.#survivorOf(plan);
      const others = fleet.nodes.filter((other) => other !== node);
      for (const { id } of others) data.moveAside(id, plan);
      await node.runOffline(['recover', '--reason', reason], signal);
      fleet.setPlan(rejoining, plan.learners);
      data.removePlan();
    } catch (error) {
      const problem = signal.aborted
        ? `The supervisor has stopped during the recovery from ${survivor}. Its next start finishes the recovery.`
        : `The recovery from ${survivor} is unfinished: ${messageOf(error)}\n` +
          `No volume was deleted. Remove the cause, and recover again or restart the supervisor. To abandon the recovery, ` +
          `stop the supervisor, delete ${data.planFile}, and move any volumes in ${keptIn} back.`;
      fleet.setRecovery({ step: 'rebuilding', ...facts, problem });
      throw new SupervisorError('conflict', problem, { outcome: 'unknown' });
    }
    say(`Recovered the cluster from ${survivor}. Any other volumes are now in ${keptIn}.`);
    const done = { step: 'done', ...facts, rejoining } as const;
    fleet.setRecovery(done);
    return done;
  }

  #survivorOf({ survivor }: RecoveryPlan): NodeProcess {
    const node = this.#init.fleet.nodes.find(({ id }) => id === survivor);
    if (node) return node;
    throw new SupervisorError('not-found', `There is no node '${survivor}' here.`);
  }
}
