/** Node.js optimizes a function only after thousands of calls, in Quorate's nodes and in the clients of all systems. */
const warmUpCalls = 15_000;
/** The load runs in steps, because wrk and etcd's Go client take only a duration. */
const seconds = 3;

/** Runs a load until the same number of calls has succeeded, however fast the system is. */
export async function warmUp(
  run: (limits: { calls: number; seconds: number }) => Promise<{ readonly rate: number }>,
): Promise<void> {
  for (let calls = warmUpCalls, failedSteps = 0; calls > 0;) {
    const { rate } = await run({ calls, seconds });
    if (rate === 0 && ++failedSteps === 10) throw new Error('No call of the warm-up succeeds.');
    calls -= Math.ceil(rate * seconds);
  }
}
