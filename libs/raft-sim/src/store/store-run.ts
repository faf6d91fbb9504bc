import { encodeCommand } from '@quorate/kv';
import type { SimulationOptions } from '../simulate.js';
import { BatchClient } from './batch-client.js';
import { Commands } from './commands.js';
import { SimStore } from './sim-store.js';
import { StoreInspector } from './store-inspector.js';

/** The options for one run of the key-value store. */
export function storeRun(
  Store = SimStore,
): Pick<SimulationOptions<SimStore>, 'workload' | 'durationMs' | 'weather'> {
  let commands: Commands;
  return {
    durationMs: 10_000,
    // The cluster forms at once, so that nearly all of the time tests the store.
    weather: { hasInitialMembers: false, faultsFromMs: 500 },
    workload: {
      create: () => new Store(),
      command: (random) => encodeCommand(commands.next(), random.chance(0.5)),
      clients: (cluster, caller, random) => [
        new BatchClient(cluster, caller, random, () => commands.nextOfBatch()),
      ],
      inspect: (cluster, machine, random) => {
        commands = new Commands(random, machine);
        return new StoreInspector(cluster, machine);
      },
    },
  };
}
