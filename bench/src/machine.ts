import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { cpus, totalmem } from 'node:os';
import { versions } from './clusters/peers.js';
import { rawSyncs } from './disk.js';
import { valueBytes } from './load/load.js';
import { whole } from './part.js';

/** These versions are exact. */
const { dependencies } = createRequire(import.meta.url)('../package.json') as {
  dependencies: Record<string, string>;
};

/** The hardware, the versions of all programs, and the durable writes of one value per second to a plain file. */
export function describeMachine(dir: string): string {
  const facts = [
    `${cpus().length} cores (${cpus()[0]?.model ?? 'unknown'})`,
    `${whole(totalmem() / 2 ** 30)} GiB`,
    `Node ${process.version}`,
    ...Object.entries(versions).map(([name, version]) =>
      version === null ? `no ${name}` : `${name} ${version}`,
    ),
    ...['etcd3', '@nats-io/kv', 'bullmq'].map((name) => `${name} ${dependencies[name]}`),
  ];
  return `${facts.join(', ')}. Disk: ${whole(rawSyncs(dir, valueBytes, 2))} fdatasync/s.`;
}

interface ProcessorTime {
  readonly all: number;
  readonly withheld: number;
}

/** Processor time of all cores since the machine started, in units of proc(5). null on systems without it. */
export function processorTime(): ProcessorTime | null {
  if (process.platform !== 'linux') return null;
  const [line = ''] = readFileSync('/proc/stat', 'latin1').split('\n');
  // user, nice, system, idle, iowait, irq, softirq, steal. The guest times after them are included in user.
  const spent = line.trim().split(/\s+/).slice(1, 9).map(Number);
  return { all: spent.reduce((sum, part) => sum + part, 0), withheld: spent[7] ?? 0 };
}

/** The share of processor time that the host of this virtual machine has used for others since `before`. */
export function withheldSince(before: ProcessorTime | null): number | null {
  const now = processorTime();
  if (before === null || now === null) return null;
  return (now.withheld - before.withheld) / Math.max(1, now.all - before.all);
}
