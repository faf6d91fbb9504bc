import type { Run } from '../part.js';
import { directNetwork, type Network } from './network.js';
import { hasWaitAof, versions } from './peers.js';
import { QuorateCluster } from './quorate.js';
import { startRedis } from './redis.js';

/** How a process reaches a store on which the add-ons or their originals run. */
export interface Store {
  /** Its scheme is `redis`, `postgres`, or `http` for Quorate. */
  readonly url: string;
  /** The built package of the other version of Quorate, whose client and add-ons use this store. */
  readonly checkout?: string | undefined;
  /** Whether the clients of this Redis wait until a replica has synced each write. */
  readonly waitsForReplica?: boolean;
}

export const storeNames = {
  own: 'Quorate',
  other: 'the other version',
  synced: 'synced Redis',
  durable: 'Redis with WAITAOF',
} as const;

/** Starts a store, which ends with the stack. */
type Start = (stack: AsyncDisposableStack) => Promise<Store>;

/** Quorate, and those of the compared stores that are available, by their names. */
export function comparedStores({ dir, beside }: Run, network: Network = directNetwork) {
  const quorate =
    (checkout?: string): Start =>
    async (stack) => {
      const cluster = stack.use(await QuorateCluster.start(dir, network, { checkout }));
      return { url: await cluster.leaderUrl(), checkout };
    };
  const redis =
    (waitsForReplica: boolean): Start =>
    async (stack) => ({ url: stack.use(await startRedis(dir, network)).url, waitsForReplica });
  const starts = new Map<string, Start>([[storeNames.own, quorate()]]);
  if (beside !== undefined) starts.set(storeNames.other, quorate(beside));
  if (versions.Redis !== null) starts.set(storeNames.synced, redis(false));
  if (hasWaitAof) starts.set(storeNames.durable, redis(true));
  return starts;
}

/**
 * All compared stores keep running until the stack ends, because an idle store uses next to no
 * time.
 */
export async function startStores(stack: AsyncDisposableStack, run: Run, network?: Network) {
  const stores = new Map<string, Store>();
  for (const [name, start] of comparedStores(run, network)) stores.set(name, await start(stack));
  return stores;
}

/**
 * Every second round has the reverse order, so that no store always follows the same one, and
 * meets the work that it has left to the disk.
 */
export function orderInRound<T>(round: number, stores: Iterable<T>): T[] {
  return round % 2 === 0 ? [...stores] : [...stores].toReversed();
}

export function ownStore(stores: ReadonlyMap<string, Store>): Store {
  const store = stores.get(storeNames.own);
  if (store === undefined) throw new Error('Quorate was not started');
  return store;
}
