import type { Core } from '../driver-parts.js';
import type { SteadyClock } from '../options.js';
import type { Calls } from './calls.js';

/** How long a closing node waits for its calls in flight, in milliseconds. */
const finishMs = 1000;
const lookMs = 5;

/** Resolves when all calls have ended, when there is no leader to complete them, or after one second. */
export async function finishCalls(
  calls: Pick<Calls<unknown>, 'size'>,
  core: Pick<Core, 'leader'>,
  clock: SteadyClock,
): Promise<void> {
  const deadline = clock.now() + finishMs;
  while (calls.size > 0 && core.leader !== null && clock.now() < deadline) {
    await new Promise<void>((resolve) => void clock.setTimer(lookMs, resolve));
  }
}
