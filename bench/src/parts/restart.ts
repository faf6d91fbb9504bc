import { LibraryCluster, startLibraryMember } from '../clusters/in-process.js';
import { type Row, type Run, whole } from '../part.js';

const maxMs = 3000;
const entries = 1_000_000;

/** Measures the time from the start of a process with a long log to its first linearizable read. */
export async function restart({ dir, progress }: Run): Promise<Row[]> {
  progress(`restart with ${entries} entries`);
  await using cluster = await LibraryCluster.start(dir, { size: 1 });
  const leader = await cluster.leader();
  await leader.call('measure', { bytes: 64, outstanding: 4096, until: { commands: entries } });
  await cluster.killAll();
  const startedAt = performance.now();
  const restarted = await startLibraryMember(cluster.dir, leader.id);
  const applied = await restarted.call('read');
  const ms = performance.now() - startedAt;
  await restarted.program.end('SIGKILL');
  if (applied < entries) {
    throw new Error(`only ${applied} of ${entries} commands were applied after the restart`);
  }
  const target = { text: `first read after ${maxMs} ms`, passed: ms <= maxMs };
  return [{ name: `restart with ${entries} entries`, value: `${whole(ms)} ms`, target }];
}
