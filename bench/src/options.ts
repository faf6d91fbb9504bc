import { tmpdir } from 'node:os';
import { parseArgs } from 'node:util';

/** The parts of the benchmark, in the order of their execution. */
export const parts = [
  'log',
  'library',
  'typed',
  'http',
  'quiet',
  'failover',
  'outage',
  'fanout',
  'locks',
  'idle',
  'streams',
  'expiry',
  'ttl',
  'watched',
  'restart',
  'million',
  'large',
  'soak',
] as const;
export type Part = (typeof parts)[number];

export interface Options {
  readonly help: boolean;
  /** Measures fewer parts with fewer, shorter rounds. */
  readonly quick: boolean;
  /** Directory of the volumes, on the disk that is to be measured. */
  readonly dir: string;
  /** Output file for all results in JSON. */
  readonly json: string | null;
  /** A built checkout of another version, with which the part `typed` compares. */
  readonly beside: string | null;
  readonly only: readonly Part[];
  /** How often each load of the part `http`, and each failover, is measured. null: as usual. */
  readonly rounds: number | null;
}

export const help = `Measures Quorate on this machine. Compares it with etcd, NATS KV and a service on hashicorp/raft, if they are at hand.

  npm run bench                 all parts; about an hour
  npm run bench -- --quick      the main parts with less accuracy; about 3 minutes
  npm run bench -- --only http,quiet     the comparison with the other systems; about 9 minutes
  npm run bench -- --rounds 10  each load of the part http, and each failover, ten times
  npm run bench -- --dir /mnt/disk     volumes on another disk (default: ${tmpdir()})
  npm run bench -- --only typed --beside ../old     typed state beside that of another built checkout
  npm run bench -- --json figures.json

Parts: ${parts.join(', ')}.
Single HTTP requests are sent by wrk (apt-get install wrk).
To build etcd, its Go client, NATS and the service, once: npm run bench:peers, which needs Go. Without Go: apt-get install etcd-server.
Run no other programs on the machine meanwhile.
`;

const quickParts: readonly Part[] = ['http', 'library', 'log', 'failover'];

/** @throws Error with the name of the invalid option */
export function readOptions(args: readonly string[]): Options {
  const { values } = parseArgs({
    args: [...args],
    options: {
      help: { type: 'boolean', short: 'h' },
      quick: { type: 'boolean' },
      dir: { type: 'string' },
      json: { type: 'string' },
      beside: { type: 'string' },
      only: { type: 'string' },
      rounds: { type: 'string' },
    },
  });
  const quick = values.quick ?? false;
  const selected = values.only?.split(',').map((name) => {
    const part = parts.find((candidate) => candidate === name);
    if (part === undefined) {
      throw new Error(`--only ${name}: no such part. Parts: ${parts.join(', ')}.`);
    }
    return part;
  });
  if (values.rounds !== undefined && !/^[1-9]\d?$/.test(values.rounds)) {
    throw new Error(`--rounds ${values.rounds}: use a whole number from 1 to 99.`);
  }
  return {
    help: values.help ?? false,
    quick,
    dir: values.dir ?? tmpdir(),
    json: values.json ?? null,
    beside: values.beside ?? null,
    only: selected ?? (quick ? quickParts : parts),
    rounds: values.rounds === undefined ? null : Number(values.rounds),
  };
}
