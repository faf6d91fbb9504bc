import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { z } from 'zod';
import { messageOf, SupervisorError } from '../errors.js';

/** Replaces a file atomically: after a crash it has the old content or the new one. */
export function writeJson(file: string, value: unknown): void {
  const written = `${file}.new`;
  writeFileSync(written, `${JSON.stringify(value, null, 2)}\n`, { flush: true });
  renameSync(written, file);
}

/**
 * Returns null if the file does not exist.
 * @param advice what to do if the file is invalid, for the error message
 */
export function readJson<T>(file: string, schema: z.ZodType<T>, advice: string): T | null {
  if (!existsSync(file)) return null;
  try {
    return schema.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch (error) {
    const reason = error instanceof z.ZodError ? z.prettifyError(error) : messageOf(error);
    throw new SupervisorError('data-directory', `${file} is invalid. ${advice}\n${reason}`);
  }
}
