import { join } from 'node:path';

/** The root folder of the repository. */
export const root = join(import.meta.dirname, '../../');

export function say(text) {
  process.stdout.write(`${text}\n`);
}

/** An expected failure. Its message is printed without a stack trace, so it must say what to do. */
export class ToolError extends Error {
  /** @param {number} exitCode */
  constructor(message, exitCode = 1) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** Runs a tool and then ends the process with the exit code that the tool returns. */
export async function runTool(tool) {
  let exitCode;
  try {
    exitCode = await tool();
  } catch (error) {
    console.error(error instanceof ToolError ? error.message : error);
    exitCode = error instanceof ToolError ? error.exitCode : 1;
  }
  process.exit(exitCode);
}
