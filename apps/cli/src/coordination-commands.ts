import { Argument, type Command, Option } from 'commander';
import type { WithClient } from './client-commands.js';
import { grantLease, listLeases, renewLease, revokeLease, showLease } from './commands/leases.js';
import { listLocks, lock, unlock } from './commands/locks.js';
import { increment, txn } from './commands/transactions.js';
import { ttlIn, waitIn, wholeNumberIn } from './option-values.js';
import { fenceOption, leaseOption, ttlOption } from './write-options.js';

const txnHelp = `
The input is JSON. If a condition is false, "else" runs and the exit code is 4.

  {"if": [{"key":"owner","exists":false}],
   "then": [{"type":"set","key":"owner","value":"ann"}, {"type":"increment","key":"owners"}],
   "else": [{"type":"get","key":"owner"}]}`;

const lockHelp = `
The lock is held until the command and its child processes have ended. The exit code is that of the command, or 4 if
--wait has passed. If the lock is lost, these processes get SIGTERM and soon SIGKILL, and the exit code is 5. The command
receives QUORATE_FENCING_TOKEN, and QUORATE_FENCE for the option --fence of writes.`;

/** Adds the commands for transactions, leases and locks. */
export function addCoordinationCommands(program: Command, withClient: WithClient): void {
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
