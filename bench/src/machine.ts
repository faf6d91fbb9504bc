import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { cpus, totalmem } from 'node:os';
import { valueBytes } from './clusters/cluster.js';
import { etcdVersion, hashicorpVersion, natsVersion } from './clusters/peer-programs.js';
import { rawSyncs } from './measures/disk.js';

/** These versions are exact. */
const { dependencies } = createRequire(import.meta.url)('../package.json') as {
  dependencies: Record<'etcd3' | '@nats-io/kv', string>;
};

export interface Machine {
  readonly cpu: string;
  readonly cores: number;
  readonly memoryGiB: number;
  readonly node: string;
  /** Versions of the other systems. null for one that is not at hand. */
  readonly etcd: string | null;
  readonly hashicorp: string | null;
  readonly nats: string | null;
  readonly etcd3: string;
  readonly natsClient: string;
  /** Durable writes of one value per second to a plain file. */
  readonly fdatasyncs: number;
}

export function machine(dir: string): Machine {
  return {
    cpu: cpus()[0]?.model ?? 'unknown',
    cores: cpus().length,
    memoryGiB: Math.round(totalmem() / 2 ** 30),
    node: process.version,
    etcd: etcdVersion(),
    hashicorp: hashicorpVersion(),
    nats: natsVersion(),
    etcd3: dependencies.etcd3,
    natsClient: dependencies['@nats-io/kv'],
    fdatasyncs: Math.round(rawSyncs(dir, valueBytes, 2)),
  };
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
