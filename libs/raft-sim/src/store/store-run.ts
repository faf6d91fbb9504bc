import { encodeCommand } from '@quorate/kv';
import type { SimulationOptions } from '../simulate.js';
import { Commands } from './commands.js';
import { SimStore } from './sim-store.js';
import { StoreInspector } from './store-inspector.js';

/** The options for one run of the key-value store. */
export function storeRun(
  Store = SimStore,
): Pick<SimulationOptions<SimStore>, 'workload' | 'durationMs' | 'weather'> {
  let commands: Commands | undefined;
  return {
    durationMs: 10_000,
    // The cluster forms at once, so that nearly all of the time tests the store.
    weather: { hasInitialMembers: false, faultsFromMs: 500 },
    workload: {
      create: () => new Store(),
      command: (random, machine) =>
        encodeCommand((commands ??= new Commands(random, machine)).next()),
      inspect: (cluster, machine) => new StoreInspector(cluster, machine),
    },
  };
}
