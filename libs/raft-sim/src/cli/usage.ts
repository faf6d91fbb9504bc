import { parseArgs, type ParseArgsConfig } from 'node:util';

/** The command line is invalid. The message names the option. */
export class UsageError extends Error {}

/** @throws UsageError */
export function parseCommandLine<T extends ParseArgsConfig>(
  config: T,
): ReturnType<typeof parseArgs<T>> {
  try {
    return parseArgs(config);
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error));
  }
}

/** Sets the exit code to the result of `main`, or to 2 if the command line is invalid. */
export async function runCommand(
  main: (args: string[]) => number | Promise<number>,
): Promise<void> {
  try {
    process.exitCode = await main(process.argv.slice(2));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    process.stderr.write(`${error.message} --help shows all options.\n`);
    process.exitCode = 2;
  }
}
