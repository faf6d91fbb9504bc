import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { hasEtcdLoad, hasWaitAof, versions } from './clusters/peers.js';
import { hasWrk } from './load/wrk.js';
import { describeMachine, processorTime, withheldSince } from './machine.js';
import { installOtherVersion } from './other-version.js';
import type { Part, Run } from './part.js';
import { bullmq, bullmqStores } from './parts/bullmq.js';
import { bullmqBursts } from './parts/bullmq-bursts.js';
import { bullmqSize } from './parts/bullmq-size.js';
import { delay } from './parts/delay.js';
import { failover } from './parts/failover.js';
import { fanout } from './parts/fanout.js';
import { first } from './parts/first.js';
import { fleet } from './parts/fleet.js';
import { history } from './parts/history.js';
import { http } from './parts/http.js';
import { idle } from './parts/idle.js';
import { large } from './parts/large.js';
import { library } from './parts/library.js';
import { limits } from './parts/limits.js';
import { locks } from './parts/locks.js';
import { log } from './parts/log.js';
import { million } from './parts/million.js';
import { queue } from './parts/queue.js';
import { quiet } from './parts/quiet.js';
import { restart } from './parts/restart.js';
import { sockets } from './parts/sockets.js';
import { streams } from './parts/streams.js';
import { ttl } from './parts/ttl.js';
import { typed } from './parts/typed.js';
import { versions as besideVersion } from './parts/versions.js';
import { type PartResult, report } from './report.js';

/** In the order of their execution. */
const parts: Record<string, Part> = {
  first,
  log,
  library,
  typed,
  http,
  versions: besideVersion,
  delay,
  quiet,
  failover,
  fanout,
  locks,
  fleet,
  queue,
  bullmq,
  'bullmq-bursts': bullmqBursts,
  'bullmq-stores': bullmqStores,
  'bullmq-size': bullmqSize,
  sockets,
  idle,
  streams,
  ttl,
  limits,
  history,
  restart,
  million,
  large,
};
const partNames = Object.keys(parts);
const quickParts = ['http', 'library', 'log', 'failover'];

const help = `Measures Quorate on this machine. Compares it with etcd, NATS KV and a service on hashicorp/raft, if they are at hand.

  npm run bench                 all parts; more than an hour
  npm run bench -- --quick      the main parts with less accuracy; about 3 minutes
  npm run bench -- --only http  the comparison with the other systems, and the README's table; about 15 minutes
  npm run bench -- --only delay the same for one caller, with 1 ms of delay on each link
  npm run bench -- --rounds 10  ten rounds instead of three, and ten failovers instead of five
  npm run bench -- --dir /mnt/disk     volumes on another disk (default: ${tmpdir()})
  npm run bench -- --beside previous   versions, typed and the add-ons' parts measure the previous release
  npm run bench -- --beside ../old     the same for another checkout, after its npm run prepare
  npm run bench -- --loads 'wrk|keys'  in http, delay and versions, only the rows that match
  npm run bench -- --json figures.json

Parts: ${partNames.join(', ')}.
bench/README.md describes those with published figures. The others measure:

  versions       the throughput and CPU time of Quorate's rows in http, as multiples of those of --beside
  library        the throughput of propose
  log            the log store, compared with a plain file
  typed          actions on typed state; replicas take turns, so at low concurrency the round-trip time dominates
  ttl            how late keys and leases expire, and the pauses while many keys with a TTL are rewritten
  idle           the memory of 10,000 idle watches; each has a connection, so ulimit -Hn must be above 10,100
  streams        the time until many streams have caught up
  restart        the startup time of a node with a long log
  large          writes to a store of 2,000,000 keys, compared with etcd
  bullmq-stores  BullMQ, compared with a default Redis and PostgreSQL
  bullmq-size    a BullMQ queue with 500,000 jobs

Single HTTP requests are sent by wrk (apt-get install wrk). The add-ons' parts compare with the redis-server in the PATH.
For WAITAOF, it must be 7.2 or later (micromamba create -p DIR -c conda-forge redis-server).
The part bullmq-stores also compares with PostgreSQL (apt-get install postgresql).
To build etcd, its Go client, NATS and the service, once: npm run bench:peers, which needs Go. Without Go: apt-get install etcd-server.
Run no other programs on the machine meanwhile.
`;

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.once(signal, () => process.exit(130));
}
const { values: options } = parseArgs({
  options: {
    help: { type: 'boolean', short: 'h' },
    quick: { type: 'boolean', default: false },
    dir: { type: 'string', default: tmpdir() },
    json: { type: 'string' },
    beside: { type: 'string' },
    loads: { type: 'string', default: '' },
    only: { type: 'string' },
    rounds: { type: 'string' },
  },
});
const selected = options.only?.split(',') ?? (options.quick ? quickParts : partNames);
for (const name of selected) {
  if (!partNames.includes(name)) {
    throw new Error(`--only ${name}: no such part. Parts: ${partNames.join(', ')}.`);
  }
}
if (options.rounds !== undefined && !/^[1-9]\d?$/.test(options.rounds)) {
  throw new Error(`--rounds ${options.rounds}: use a whole number from 1 to 99.`);
}
process.stdout.write(options.help ? help : `\n${await measure(await prepareRun())}\n`);

async function prepareRun(): Promise<Run> {
  const startedAt = Date.now();
  const dir = mkdtempSync(join(options.dir, 'quorate-bench-'));
  process.once('exit', () => rmSync(dir, { recursive: true, force: true, maxRetries: 3 }));
  const { quick, beside, rounds } = options;
  return {
    dir,
    quick,
    beside: beside === undefined ? undefined : await installOtherVersion(beside, dir),
    rounds: Number(rounds ?? (quick ? 1 : 3)),
    loads: new RegExp(options.loads),
    failovers: Number(rounds ?? (quick ? 1 : 5)),
    seconds: quick ? 1 : 2,
    keys: quick ? 10_000 : 100_000,
    progress(text) {
      const seconds = Math.round((Date.now() - startedAt) / 1000);
      process.stderr.write(`${String(seconds).padStart(5)} s  ${text}\n`);
    },
  };
}

/** Runs the selected parts, and returns the report. */
async function measure(run: Run): Promise<string> {
  run.progress('the machine and its disk');
  const machine = describeMachine(run.dir);
  for (const [name, version] of Object.entries(versions)) {
    if (version === null) run.progress(`without ${name}; --help says how to get it`);
  }
  if (!hasEtcdLoad) run.progress(`without etcd's Go client; --help says how to get it`);
  if (!hasWaitAof) run.progress('without WAITAOF; --help says how to get it');
  if (!hasWrk) run.progress('without wrk; --help says how to get it');

  const results: PartResult[] = [];
  for (const [name, part] of Object.entries(parts)) {
    if (!selected.includes(name)) continue;
    const before = processorTime();
    const rows = await part({ ...run, progress: (text) => run.progress(`${name}: ${text}`) });
    results.push({ part: name, withheld: withheldSince(before), rows });
    // After each part, because a long run may be interrupted.
    if (options.json !== undefined) {
      writeFileSync(options.json, JSON.stringify({ machine, options, results }, null, 2));
    }
  }
  return report(machine, results);
}
