import { Member, startMembers } from '../clusters/members.js';

/** Time from the start of a process with `entries` in its log to its first linearizable read. */
export async function restartMs(parent: string, entries: number): Promise<number> {
  const cluster = await startMembers(parent, 1);
  try {
    const until = { commands: entries };
    const load = { type: 'propose', bytes: 64, outstanding: 4096, until } as const;
    await cluster.leader.request(load, 'proposed');
    await cluster.leader.end();
    const startedAt = performance.now();
    const restarted = await Member.start('a', cluster.dir);
    const { applied } = await restarted.request({ type: 'read' }, 'read');
    const durationMs = performance.now() - startedAt;
    await restarted.end();
    if (applied < entries) {
      throw new Error(`only ${applied} of ${entries} commands were applied after the restart`);
    }
    return durationMs;
  } finally {
    await cluster.stop();
  }
}
