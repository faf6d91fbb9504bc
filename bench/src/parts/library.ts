import { LibraryCluster } from '../clusters/in-process.js';
import { type Outcome, valueBytes } from '../load/load.js';
import { type Row, type Run, whole } from '../part.js';
import { medianOutcome } from '../stats.js';

const minCommandsPerSecond = 60_000;

/** Measures proposals at the leader of three processes with durable logs. Each round runs all loads. */
export async function library({ dir, quick, progress }: Run): Promise<Row[]> {
  progress('the library without HTTP');
  const [rounds, seconds] = quick ? [1, 1] : [5, 2];
  const loads = [16, valueBytes].flatMap((bytes) =>
    [1, 64, 1024].map((outstanding) => ({ bytes, outstanding, outcomes: [] as Outcome[] })),
  );
  await using cluster = await LibraryCluster.start(dir);
  const leader = await cluster.leader();
  for (let round = 1; round <= rounds; round++) {
    for (const { outcomes, ...load } of loads) {
      // Warms up.
      await leader.call('measure', { ...load, until: { seconds: 0.5 } });
      outcomes.push(await leader.call('measure', { ...load, until: { seconds } }));
    }
  }
  return loads.map(({ bytes, outstanding, outcomes }) => {
    const { rate, p50, p99 } = medianOutcome(outcomes);
    const target = {
      text: `${minCommandsPerSecond} commands/s`,
      passed: rate >= minCommandsPerSecond,
    };
    return {
      name: `${bytes} bytes, ${outstanding} outstanding`,
      value: `${whole(rate)} commands/s, p50 ${p50.toFixed(2)} ms, p99 ${p99.toFixed(2)} ms`,
      ...(bytes === valueBytes && outstanding === 1024 && { target }),
    };
  });
}
