import type { Random } from '../time/random.js';
import type { Weather } from '../weather.js';
import type { Workload } from '../workload/workload.js';
import type { Cluster } from '../world/cluster.js';
import type { Process } from '../world/process.js';
import type { Caller, Ended } from './caller.js';
import { Clients } from './clients.js';
import type { Load } from './load.js';
import { SessionClients } from './session-clients.js';

const options = { timeoutMs: 2500, forward: true };
const needs = { consistency: 'linearizable', maxStaleMs: 1000, minIndex: 0 } as const;

/** Clients that write and read the keys of the ledger, with and without sessions. */
export class KeyLoad implements Load {
  private readonly groups: readonly Pick<Load, 'start' | 'stop'>[];

  constructor(
    cluster: Cluster,
    private readonly caller: Caller,
    random: Random,
    weather: Weather,
    workload: Workload | undefined,
  ) {
    const { history } = cluster.world.oracles;
    this.groups = [
      new Clients(cluster, caller, random.fork(), weather.clients),
      new SessionClients(cluster, caller, history, random.fork(), weather.sessionClients),
      ...(workload?.clients?.(cluster, caller, random.fork()) ?? []),
    ];
  }

  start(): void {
    for (const group of this.groups) group.start();
  }

  stop(): void {
    for (const group of this.groups) group.stop();
  }

  write(process: Process, ended: Ended): void {
    this.caller.write(process, options, { key: 1, type: 'set', bytes: 0 }, ended);
  }

  read(process: Process, ended: Ended): void {
    this.caller.read(process, options, { key: 1, needs }, ended);
  }
}
