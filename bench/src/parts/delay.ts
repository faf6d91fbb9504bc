import { delayedNetwork } from '../clusters/network.js';
import { nats, quorateAndEtcd } from '../clusters/side-by-side.js';
import type { Row, Run } from '../part.js';
import { loadRow, measureRounds, roundsOfEachLoad } from './http.js';

/** Measures a single caller with 1 ms of delay on each link, as between real machines. */
export async function delay(run: Run): Promise<Row[]> {
  if (process.platform !== 'linux') return [{ name: 'skipped', value: 'the relay needs Linux' }];
  const network = delayedNetwork(1);
  const starts = [...nats, ...quorateAndEtcd].map((system) => () => system.start(run.dir, network));
  return roundsOfEachLoad(await measureRounds(run, starts, [1])).map(loadRow);
}
