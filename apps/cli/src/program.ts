import { connect } from '@quorate/client';
import { followedToken } from '@quorate/http';
import { Command, CommanderError, Option } from 'commander';
import manifest from '../../../package.json' with { type: 'json' };
import { addClientCommands, type WithClient } from './client-commands.js';
import { verify } from './commands/backup.js';
import { addCompletionCommand } from './completion/completion-command.js';
import type { Context } from './context.js';
import { addCoordinationCommands } from './coordination-commands.js';
import { escaped, exitCodeOf, exitCodes, messageOf } from './errors.js';
import { refuseUsedInput } from './input.js';
import { addInitCommand } from './init/init-command.js';
import { addLocalCommands, type LocalProgram } from './local-commands.js';
import { checkSeparator } from './lock/check-separator.js';
import { urlsOfOneCluster } from './one-cluster.js';
import { millisecondsIn, urlsIn } from './option-values.js';
import { handleRepeatedOptions } from './repeated-options.js';

/** Everything that the commands need from the process. Tests replace it. */
export interface ProcessIo extends Omit<Context, 'client' | 'json'> {
  /** Runs another program of Quorate with these arguments, and returns its exit code. */
  run(program: LocalProgram, args: readonly string[]): Promise<number>;
}

const exitCodesHelp = `
Without a command, quorate starts a local cluster with its dashboard, and takes the options of \`start\`.

Exit codes: 0 done, 1 failed and nothing was changed, 2 invalid arguments, 3 key, lease or member not found,
4 condition failed or lock held, 5 the change, or a part of it, may have been applied.`;

interface GlobalOptions {
  readonly url: readonly string[];
  /** Those of the last `--url` on the command line. */
  readonly lastUrls?: readonly string[];
  readonly tokenFile?: string;
  /** In milliseconds. */
  readonly timeout?: number;
  readonly json?: true;
}

/** Runs the command `quorate ARGS` and returns its exit code. */
export async function execute(args: readonly string[], rawIo: ProcessIo): Promise<number> {
  const printError = (text: string) => rawIo.printError(text.split('\n').map(escaped).join('\n'));
  const io = { ...rawIo, printError };
  try {
    return await run(args, io);
  } catch (error) {
    const code = exitCodeOf(error);
    const message = messageOf(error);
    if (code !== exitCodes.done && message !== '') io.printError(`quorate: ${message}\n`);
    return code;
  }
}

async function run(args: readonly string[], io: ProcessIo): Promise<number> {
  let code: number = exitCodes.done;
  // Commander cannot wait for a write, so its help is printed afterwards.
  let help = '';
  const program = rootCommand().configureOutput({
    writeOut: (text) => (help += text),
    writeErr: (text) => io.printError(text),
  });
  program.on('option:url', (list: string) => program.setOptionValue('lastUrls', urlsIn(list)));
  const warn = (text: string) => io.printError(`quorate: warning: ${text}\n`);
  const withClient = withClientOf(program, io, warn);
  addClientCommands(program, withClient);
  addCoordinationCommands(program, withClient);
  const printer = () => ({ ...io, json: program.opts<GlobalOptions>().json ?? false });
  addInitCommand(program, printer, withClient);
  program
    .command('verify <file>')
    .description('check a backup, and print its index and number of keys; - is standard input')
    .action((file: string) => verify(printer(), file));
  // A word that is not a command is a mistake, and not an argument of `start`.
  const startsByDefault = args[0]?.startsWith('-') ?? true;
  addLocalCommands(program, startsByDefault, async (which, itsArgs) => {
    code = await io.run(which, itsArgs);
  });
  addCompletionCommand(program, (text) => io.print(text));
  handleRepeatedOptions(program, warn);

  checkSeparator(program, args, (text) => io.printError(text));
  try {
    await program.parseAsync(args, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode !== 0) return exitCodes.usage;
    await io.print(help);
  }
  return code;
}

/** Commands inherit its settings only if they are added afterwards. */
function rootCommand(): Command {
  return new Command('quorate')
    .exitOverride()
    .configureHelp({ showGlobalOptions: true })
    .description('Reads, writes and manages a Quorate cluster.')
    .version(manifest.version, '--version', 'print the version')
    .addOption(
      new Option('--url <urls>', 'HTTP addresses of one or more nodes, separated by commas')
        .env('QUORATE_URL')
        .default(['http://localhost:8000'], 'http://localhost:8000')
        .argParser(urlsIn),
    )
    .option(
      '--token-file <file>',
      'file with your token, if the nodes want one (default: the token in QUORATE_TOKEN)',
    )
    .option(
      '--timeout <time>',
      'how long to wait for each answer, such as 500ms or 2m (default: 15s; health: 5s; snapshot: 60s of silence)',
      millisecondsIn,
    )
    .option('--json', 'print JSON, one value per line')
    .addHelpText('after', exitCodesHelp)
    .showHelpAfterError('Use --help for the list of commands and options.');
}

function withClientOf(program: Command, io: ProcessIo, warn: (text: string) => void): WithClient {
  return (command, defaultTimeoutMs = 15_000) =>
    async (...args) => {
      const {
        url,
        lastUrls = url,
        tokenFile,
        timeout = defaultTimeoutMs,
        json = false,
      } = program.opts<GlobalOptions>();
      const token = followedToken(tokenFile);
      const urls = await urlsOfOneCluster(url, lastUrls, token, warn);
      const client = connect(urls, { token, timeoutMs: timeout });
      const input = () => (tokenFile === '-' ? refuseUsedInput() : io.input());
      try {
        await command({ ...io, input, client, json }, ...args);
      } finally {
        await client.close();
      }
    };
}
