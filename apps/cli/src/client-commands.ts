import { Consistency } from '@quorate/contract';
import { type JobState, jobStates } from '@quorate/job-admin';
import { Argument, type Command, Option } from 'commander';
import { snapshot } from './commands/backup.js';
import { health, status, transfer } from './commands/cluster.js';
import { exportKeys, importKeys } from './commands/import-export.js';
import { get, list, remove, set, watch } from './commands/keys.js';
import {
  grantLease,
  listLeases,
  listLocks,
  lock,
  renewLease,
  revokeLease,
  showLease,
  unlock,
} from './commands/leases-and-locks.js';
import { limitExample, listLimits, removeLimit, setLimit } from './commands/limits.js';
import {
  addMember,
  demoteMember,
  listMembers,
  promoteMember,
  removeMember,
} from './commands/members.js';
import { changeFailedJobs, changeJob, listJobs, listQueues } from './commands/queues.js';
import { increment, txn } from './commands/transactions.js';
import { usage } from './commands/usage.js';
import type { Context } from './context.js';
import {
  fenceIn,
  indexIn,
  keepIn,
  limitIn,
  topIn,
  ttlIn,
  waitIn,
  wholeNumberIn,
} from './option-values.js';

/** Makes an action that runs a command with a client. The command gets its arguments, and then its options. */
export type WithClient = <Args extends unknown[], Result>(
  command: (context: Context, ...args: Args) => Promise<Result>,
  defaultTimeoutMs?: number,
) => (...args: Args) => Promise<Result>;

/** A monitor wants its answer soon. An election takes less than this. */
const healthTimeoutMs = 5000;
/** A node sends nothing while it takes the snapshot. */
const snapshotTimeoutMs = 60_000;

const importHelp = `
The input is the output of \`quorate export\`, \`consul kv export\` or \`etcdctl get --prefix '' -w json\`, or lines such as:

  {"key":"greeting","value":"hello"}
  {"key":"logo","value":"AP8K","encoding":"base64"}

All of it is checked before the first write. Existing keys are overwritten.`;

const txnHelp = `
The input is JSON. If a condition is false, "else" runs and the exit code is 4.

  {"if": [{"key":"owner","exists":false}],
   "then": [{"type":"set","key":"owner","value":"ann"}, {"type":"increment","key":"owners"}],
   "else": [{"type":"get","key":"owner"}]}`;

const lockHelp = `
The lock is held until the command and its child processes have ended. The exit code is that of the command, or 4 if
--wait has passed. If the lock is lost, these processes get SIGTERM and soon SIGKILL, and the exit code is 5. The command
receives QUORATE_FENCING_TOKEN, and QUORATE_FENCE for the option --fence of writes.`;

const limitHelp = `
A size is written like 40MiB, 40MB or 60%. A percentage is a share of the quota. A number alone means bytes.
Writes that would take the keys above the limit are refused. No key is removed.`;

const ttlOption = new Option(
  '--ttl <time>',
  'remove the key after this time, such as 30s or 7d',
).argParser(ttlIn);

const leaseOption = new Option('--lease <id>', 'remove the key when this lease ends')
  .argParser(wholeNumberIn)
  .conflicts('ttl');

const fenceOption = new Option(
  '--fence <lock:token>',
  'only if this grant still holds its lock',
).argParser(fenceIn);

/** Adds the commands that send requests to a cluster. */
export function addClientCommands(program: Command, withClient: WithClient): void {
  addKeyCommands(program, withClient);
  addLimitCommands(program, withClient);
  addMemberCommands(program, withClient);
  program
    .command('status')
    .description('print the status of each member')
    .action(withClient(status));
  program
    .command('health')
    .description('exit with 0 if the cluster has a quorum, otherwise with 1')
    .action(withClient(health, healthTimeoutMs));
  program
    .command('transfer [node]')
    .description('transfer leadership to a node, or to the one with the most up-to-date log')
    .action(withClient(transfer));
  program
    .command('snapshot <file>')
    .description(
      'save a backup with every write that was acknowledged until now; - is standard output',
    )
    .option(
      '--keep <number>',
      '<file> is a folder: add a dated backup, and keep this many; quick runs do not use up older ones',
      keepIn,
    )
    .option('--record', 'write its time into the cluster, for the alert; needs the role writer')
    .addOption(
      new Option('--stale', 'save what a node has, also without a quorum').conflicts([
        'keep',
        'record',
      ]),
    )
    .action(withClient(snapshot, snapshotTimeoutMs));
  addCoordinationCommands(program, withClient);
  addQueueCommands(program, withClient);
}

function addKeyCommands(program: Command, withClient: WithClient): void {
  program
    .command('get <key>')
    .description('print a value')
    .addOption(
      new Option('--consistency <level>', 'how up to date the value must be')
        .choices(Consistency.options)
        .default('linearizable'),
    )
    .action(withClient(get));
  program
    .command('set <key> [value]')
    .description('write a value, or standard input if none is given')
    .option('--if-index <index>', 'only if this log entry has written the present value', indexIn)
    .addOption(new Option('--if-absent', 'only if the key does not exist').conflicts('ifIndex'))
    .addOption(ttlOption)
    .addOption(leaseOption)
    .option('--keep-ttl', 'a key that exists keeps its TTL or lease')
    .addOption(fenceOption)
    .action(withClient(set));
  program
    .command('remove <key>')
    .description('remove a key')
    .option('--prefix', 'remove all keys that begin with <key>')
    .addOption(fenceOption)
    .action(withClient(remove));
  program
    .command('list [prefix]')
    .description('print all keys with the prefix, and their values')
    .action(withClient(list));
  program
    .command('usage [prefix]')
    .description('print what fills the store: the largest folders and keys, and the limits')
    .option('--top <number>', 'how many of each, up to 100 (default: 10)', topIn)
    .action(withClient(usage));
  program
    .command('watch [prefix...]')
    .description('print all keys with the prefixes, and then each change')
    .option('--key', 'the arguments are whole keys')
    .addOption(new Option('--lock', 'the arguments are names of locks').conflicts('key'))
    .option('--after <cursor>', 'print only the changes after this cursor or log index')
    .action(withClient(watch));
  program
    .command('export [prefix]')
    .description('print all keys with the prefix as JSON Lines, for import')
    .action(withClient(exportKeys));
  program
    .command('import [file]')
    .description(
      'write the keys that Quorate, Consul or etcd has exported, from a file or standard input',
    )
    .addHelpText('after', importHelp)
    .action(withClient(importKeys));
}

function addLimitCommands(program: Command, withClient: WithClient): void {
  const limit = program
    .command('limit')
    .description('set, list or remove the limits on the size of prefixes')
    .showHelpAfterError('`quorate limit --help` explains set, list and remove.');
  limit
    // A shell passes `40 MiB` as two arguments.
    .command('set <prefix> <size...>')
    .description('limit the keys with a prefix, or change their limit; needs the role operator')
    .addHelpText('after', limitHelp)
    .showHelpAfterError(limitExample)
    .action(withClient(setLimit));
  limit
    .command('list [prefix]')
    .description('print the limits and their use: all, or those above, at and below a prefix')
    .action(withClient(listLimits));
  limit
    .command('remove <prefix>')
    .description('remove a limit, and keep its keys; needs the role operator')
    .action(withClient(removeLimit));
}

function addMemberCommands(program: Command, withClient: WithClient): void {
  const members = program
    .command('members')
    .description('print the members of the cluster, or add, remove or promote one')
    .showHelpAfterError('`quorate members --help` explains add, remove and promote.')
    .action(withClient(listMembers));
  members
    .command('add <node> <address>')
    .description('add a running node by its id and peer address (host:port)')
    .option('--learner', 'do not make it a voter when it has caught up')
    .action(withClient(addMember));
  members.command('remove <node>').description('remove a member').action(withClient(removeMember));
  members
    .command('promote <node>')
    .description('make a learner a voter')
    .action(withClient(promoteMember));
  members
    .command('demote <node>')
    .description('make a voter a learner')
    .action(withClient(demoteMember));
}

/** Adds the commands for transactions, leases and locks. */
function addCoordinationCommands(program: Command, withClient: WithClient): void {
  program
    .command('increment <key>')
    .description('add to a number and print the sum; --ttl and --lease apply only to a new key')
    .option('--by <number>', 'a whole number, also below 0 (default: 1)', wholeNumberIn)
    .addOption(ttlOption)
    .addOption(leaseOption)
    .addOption(fenceOption)
    .action(withClient(increment));
  program
    .command('txn [file]')
    .description('run a transaction from a file or standard input')
    .addHelpText('after', txnHelp)
    .action(withClient(txn));
  addLeaseCommands(program, withClient);
  addLockCommands(program, withClient);
}

function addLeaseCommands(program: Command, withClient: WithClient): void {
  const id = new Argument('<id>').argParser(wholeNumberIn);
  const leases = program
    .command('leases')
    .description('print the leases, or grant, renew, revoke or show one')
    .action(withClient(listLeases));
  leases
    .command('grant')
    .description('create a lease and print its id')
    .argument('<ttl>', 'how long it lasts without a renewal, such as 30s', ttlIn)
    .action(withClient(grantLease));
  leases
    .command('renew')
    .description('start the TTL of a lease again')
    .addArgument(id)
    .action(withClient(renewLease));
  leases
    .command('revoke')
    .description('end a lease with its keys and locks')
    .addArgument(id)
    .action(withClient(revokeLease));
  leases
    .command('show')
    .description('print the time left, the keys and the locks of a lease')
    .addArgument(id)
    .action(withClient(showLease));
}

function addLockCommands(program: Command, withClient: WithClient): void {
  program
    .command('lock <name> <command...>')
    .usage('[options] <name> -- <command...>')
    .description('wait for a lock, and hold it while a command runs')
    .addOption(
      new Option('--ttl <time>', 'how long the lock outlives this process if it dies')
        .argParser(ttlIn)
        .default(10_000, '10s'),
    )
    .option('--wait <time>', 'give up after this time; 0 takes only a free lock', waitIn)
    .option('--value <text>', 'what others see as the value of the lock')
    .addHelpText('after', lockHelp)
    .action(withClient(lock));
  program
    .command('locks [prefix]')
    .description('print the locks that are held')
    .action(withClient(listLocks));
  program
    .command('unlock <name>')
    .description('take a lock from its holder, which may still be working')
    .option('--if-token <token>', 'only from the holder with this fencing token', wholeNumberIn)
    .action(withClient(unlock));
}

function addQueueCommands(program: Command, withClient: WithClient): void {
  const queues = program
    .command('queues')
    .description('print the queues, or list, retry, remove, cancel or run their jobs')
    .option('--prefix <prefix>', "the prefix of the queue's client")
    .showHelpAfterError('`quorate queues --help` explains list, retry, remove, cancel and run.')
    .action(withClient(listQueues));
  // A name has no slash, so `shop/mail` is the queue `mail` under the prefix `shop/`.
  const named = (path: string) => {
    const { prefix = '' } = queues.opts<{ prefix?: string }>();
    const start = path.lastIndexOf('/') + 1;
    return { prefix: prefix + path.slice(0, start), name: path.slice(start) };
  };
  queues
    .command('list <queue>')
    .description('print the jobs in one state')
    .addArgument(new Argument('<state>').choices(jobStates))
    .option('--limit <number>', 'the most jobs to print', limitIn, 100)
    .action(
      withClient((context, name: string, state: JobState, { limit }: { limit: number }) =>
        listJobs(context, named(name), state, limit),
      ),
    );
  for (const [change, description] of [
    ['retry', 'give a failed job all its attempts again'],
    ['remove', 'remove a failed job'],
  ] as const) {
    queues
      .command(`${change} <queue> [id]`)
      .description(description)
      .option('--all', 'all jobs that have failed until now')
      .action(
        withClient((context, name: string, id: string | undefined, options: { all?: true }) =>
          changeFailedJobs(context, named(name), change, { id, ...options }),
        ),
      );
  }
  for (const [change, description] of [
    ['cancel', 'remove a waiting or delayed job'],
    ['run', 'make a delayed job due now'],
  ] as const) {
    queues
      .command(`${change} <queue> <id>`)
      .description(description)
      .action(
        withClient((context, name: string, id: string) =>
          changeJob(context, named(name), change, id),
        ),
      );
  }
}
