import { parseCommandLine, UsageError } from './usage.js';

export const help = `npm run sim -- [options]

Runs clusters of the real library with virtual time, disks and networks, under load and with faults, and checks
the rules of Raft after each step. The same seed always leads to the same run.

  --seeds N      how many seeds to run (default 1000)
  --from N       the first seed (default 1)
  --nodes N      nodes of each cluster; with A..B the seed determines the number (default 3..7)
  --steps N      ends the faults after this many steps of all nodes together
                 (default: after 20 virtual seconds)
  --store        the nodes run the key-value store, for 10 virtual seconds: checks transactions, watches,
                 expiry, locks and limits
  --no-faults    all runs have planned changes instead of faults, and nothing may wait for a timeout
                 (default: every eighth seed, and none with --store)
  --careless     a minority fails permanently, an operator changes members and leaders at random, and the
                 cluster must remain available
  --distant      links have a delay of up to 120 ms and little bandwidth: limits the terms of a failover, the bytes
                 sent to a lagging follower, the log entries of a retried write, and the time to a promotion
  --seed N       one seed only
  --trace        with --seed: prints all events of the run, one line each
  --planted      tests the simulator: builds each known bug into the library and searches for a seed that finds it
  --record       with --planted: records a new seed for each bug that its recorded seed no longer finds.
                 test:all uses these seeds
  --workers N    threads (default: one for each core)
  --help         this text

Exit code: 0 if no rule was broken, 1 if one was broken or a planted bug was not found, 2 for wrong options.
`;

/** The kinds of run other than the default. */
const modes = ['distant', 'careless', 'no-faults', 'store'] as const;

export type NodeCount = readonly [least: number, most: number];

export type Options = ReturnType<typeof readOptions>;

/** @throws UsageError */
export function readOptions(args: readonly string[], cores: number) {
  const values = parse(args);
  const seed = integer('--seed', values.seed);
  if (values.trace === true && seed === undefined) {
    throw new UsageError('--trace prints one run: choose it with --seed N.');
  }
  if (values.record === true && values.planted !== true) {
    throw new UsageError('--record only works together with --planted.');
  }
  const [mode, otherMode] = modes.filter((name) => values[name] === true);
  if (otherMode !== undefined) {
    throw new UsageError(`--${mode} does not work together with --${otherMode}.`);
  }
  return {
    seeds: seed === undefined ? (integer('--seeds', values.seeds) ?? 1000) : 1,
    from: seed ?? integer('--from', values.from) ?? 1,
    nodes: nodeCount(values.nodes),
    steps: integer('--steps', values.steps),
    mode,
    trace: values.trace ?? false,
    planted: values.planted ?? false,
    record: values.record ?? false,
    workers: integer('--workers', values.workers) ?? cores,
    help: values.help ?? false,
  };
}

/** Depends only on the seed and the range, so the same seed always leads to the same run. */
export function nodesOf(seed: number, [least, most]: NodeCount): number {
  return least + (seed % (most - least + 1));
}

function parse(args: readonly string[]) {
  return parseCommandLine({
    args: [...args],
    options: {
      seeds: { type: 'string' },
      from: { type: 'string' },
      nodes: { type: 'string' },
      steps: { type: 'string' },
      seed: { type: 'string' },
      store: { type: 'boolean' },
      'no-faults': { type: 'boolean' },
      careless: { type: 'boolean' },
      distant: { type: 'boolean' },
      trace: { type: 'boolean' },
      planted: { type: 'boolean' },
      record: { type: 'boolean' },
      workers: { type: 'string' },
      help: { type: 'boolean', short: 'h' },
    },
  }).values;
}

function integer(option: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= 1 && value < 2 ** 31) return value;
  throw new UsageError(`${option} needs a whole number above 0, not '${text}'.`);
}

function nodeCount(text = '3..7'): NodeCount {
  const match = /^([1-9])(?:\.\.([1-9]))?$/.exec(text);
  const least = Number(match?.[1]);
  const most = Number(match?.[2] ?? match?.[1]);
  if (match !== null && least <= most) return [least, most];
  throw new UsageError(
    `--nodes needs a number from 1 to 9, or a span such as 3..7, not '${text}'.`,
  );
}
