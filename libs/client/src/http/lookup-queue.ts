import { nodeProcess } from '../runtime.js';
import { pause } from '../time/pause.js';

/** The application's own lookups may fill the queue permanently. */
const maxWaitMs = 60_000;
/** After this time in the queue, a slow lookup still ends within the connect timeout of `fetch`. */
const shortQueueMs = 1000;

/** Shared, so that waiting nodes do not mistake each other's measurements for pending lookups. */
let measurement: Promise<boolean> | undefined;

export function isAnyLookupPending(): boolean {
  return nodeProcess()?.getActiveResourcesInfo?.().includes('GetAddrInfoReqWrap') === true;
}

/** Waits only while other lookups are pending, which keep the process alive anyway. */
export async function untilLookupQueueIsShort(closed: AbortSignal): Promise<void> {
  const limit = pause(maxWaitMs, { signal: closed, unref: true }).then(() => true);
  while (!closed.aborted && isAnyLookupPending()) {
    measurement ??= isQueueShort().finally(() => (measurement = undefined));
    if (await Promise.race([limit, measurement])) break;
    // Node.js lists the measurement as pending until the next turn.
    await pause(0);
  }
}

/** Node.js starts lookups in order, and `localhost` needs no name server, so its lookup takes as long as the queue. */
async function isQueueShort(): Promise<boolean> {
  const began = performance.now();
  const dns = nodeProcess()?.getBuiltinModule?.('dns/promises');
  await dns?.lookup('localhost').catch(() => null);
  return performance.now() - began < shortQueueMs;
}
