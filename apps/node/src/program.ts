import { describeVolumeFailure, Log, toLines } from '@quorate/embed/internals';
import { RaftError } from '@quorate/raft';
import {
  type Config,
  ConfigError,
  type OfflineConfig,
  readNodeConfig,
  readOfflineConfig,
  splitConfigOption,
} from '@quorate/settings';
import { LineOutput } from '@quorate/system';
import { help } from './config/help.js';
import { offlineCommand, type OfflineCommand } from './offline/command.js';
import { keepingOwner } from './offline/volume-owner.js';
import { runNode } from './process/run-node.js';

/**
 * Runs the program with the arguments of its command line. Resolves when the node accepts requests, or a command
 * has ended.
 */
export async function main(commandLine: readonly string[]): Promise<void> {
  // Without this listener, the node would end when the program that reads its log ends.
  for (const output of [process.stdout, process.stderr]) output.on('error', () => undefined);
  const { file, args } = splitConfigOption(commandLine);
  const command = offlineCommand(args);
  if (args[0] === '--help' || args[0] === '-h') {
    print(help());
  } else if (splitConfigOption(args).file !== null) {
    refuse('--config is given more than once. A node reads one file: put all settings into it.');
  } else if (command !== null) {
    await perform(command, readOrExit(readOfflineConfig, file));
  } else if (args.length > 0) {
    refuse(
      `Unknown arguments: '${args.join(' ')}'. Environment variables configure a node. --help lists them.${firstRunAdvice(file)}`,
    );
  } else {
    await run(readOrExit(readNodeConfig, file));
  }
}

async function run(config: Config): Promise<void> {
  const output = new LineOutput(process.stdout, (dropped) => {
    log.warn(
      `${dropped} lines are missing in this log, because the terminal or pipe accepted no output`,
    );
  });
  const log = new Log(
    toLines({ ...config.log, node: config.id, write: (line) => output.write(line) }),
  );
  process.on('uncaughtException', (error) => {
    if (error instanceof RaftError) log.error(error.message);
    else log.failure('stopping because of an uncaught error', error);
    process.exit(1);
  });
  await runNode(config, log);
  // Informs a parent process with an IPC channel, such as the supervisor. Without a callback, a parent that has
  // ended would cause an uncaught error.
  process.send?.('ready', undefined, undefined, () => undefined);
}

async function perform(offline: OfflineCommand, config: OfflineConfig): Promise<void> {
  for (const warning of config.warnings) process.stderr.write(`${warning}\n`);
  const write = (line: string) => void process.stderr.write(line);
  const log = new Log(toLines({ ...config.log, node: config.id, write }));
  try {
    print(await keepingOwner(config.volumeDir, log, () => offline(config, log)));
  } catch (error) {
    refuse(describeVolumeFailure(error, config));
  }
}

/** Output that cannot be written is an error, unless its reader has closed the pipe. */
function print(text: string): void {
  process.stdout.write(text, (error?: NodeJS.ErrnoException | null) => {
    if (!error || error.code === 'EPIPE') return;
    refuse(`The command has succeeded, but its output cannot be written: ${error.message}`);
  });
}

function readOrExit<Settings>(
  read: (...args: Parameters<typeof readNodeConfig>) => Settings,
  file: string | null,
): Settings {
  try {
    return read(file, process.env, process.stdout.isTTY);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return refuse(error.message + firstRunAdvice(file));
  }
}

/**
 * For the container image, when the node has no address. It is only advice: this may be a member that has lost its
 * settings, and an empty cluster in its place would hide the loss.
 */
function firstRunAdvice(file: string | null): string {
  const { QUORATE_IMAGE: image, RAFT_INITIAL_MEMBERS, RAFT_ADVERTISE_HOST } = process.env;
  if (!image || file !== null || RAFT_INITIAL_MEMBERS || RAFT_ADVERTISE_HOST) return '';
  return `

This image runs one node of a cluster, which needs its settings: --config FILE, or environment variables.
To try Quorate instead, start three nodes and the dashboard in one container:

  docker run --rm --name quorate-demo --publish 127.0.0.1:8080:8080 --volume quorate-demo:/data \\
    --entrypoint quorate ${image} start --container`;
}

function refuse(message: string): never {
  process.stderr.write(`${message}\n`);
  process.exit(1);
}
