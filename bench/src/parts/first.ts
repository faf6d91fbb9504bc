import { EmbeddedCluster } from '../clusters/in-process.js';
import { nats, quorateAndEtcd } from '../clusters/side-by-side.js';
import { operations } from '../load/load.js';
import { clientLoad } from '../load/npm-clients.js';
import { type Row, type Run, whole } from '../part.js';

/** With so few keys, the writes reach each key that the reads will ask for. */
const firstCalls = { callers: 1, calls: 1000, seconds: 60, keys: 50 };

/** Measures one caller's first writes, and then its first reads, on a new cluster. There is one round, because a client is new only once. */
export async function first({ dir, progress }: Run): Promise<Row[]> {
  const rows: Row[] = [];
  for (const system of [...quorateAndEtcd, ...nats, EmbeddedCluster]) {
    await using cluster = await system.start(dir);
    progress(cluster.name);
    for (const operation of operations) {
      const load = { ...firstCalls, operation };
      const { rate, p50, p99, errors } =
        cluster.name === 'embedded'
          ? await (await cluster.leader()).call('measure', load)
          : await clientLoad(cluster, load);
      rows.push({
        name: `the first ${load.calls} ${operation} of one caller: ${cluster.name}`,
        value: `${whole(rate)}/s, p50 ${p50.toFixed(2)} ms, p99 ${p99.toFixed(2)} ms, ${errors} errors`,
      });
    }
  }
  return rows;
}
