import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { onTestFinished } from 'vitest';

/**
 * A launcher that runs a command in a new cgroup, below that of this process. null if the machine does not allow this,
 * which takes root and the memory controller of cgroup v1.
 */
export function withMemoryLimit(bytes: number): string[] | null {
  try {
    const own = /:memory:(.*)/.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1];
    if (own === undefined) return null;
    const group = `/sys/fs/cgroup/memory${own}/quorate-${randomUUID()}`;
    mkdirSync(group);
    onTestFinished(() => rmdirSync(group));
    writeFileSync(`${group}/memory.limit_in_bytes`, String(bytes));
    return ['sh', '-c', 'echo $$ > "$0" && exec "$@"', `${group}/cgroup.procs`];
  } catch {
    return null;
  }
}

/** What a node finds in a container of 512 MiB. */
export const likeContainer = {
  NODE_OPTIONS: `--max-old-space-size=256 --max-semi-space-size=1 --import=data:text/javascript,process.constrainedMemory=()=>${512 * 2 ** 20}`,
};
