import { isError } from '../error.js';

type SystemError = Error &
  Partial<Record<'code' | 'syscall' | 'address', string>> & { errors?: unknown[] };

/** The system's error at the end of a chain of causes. */
export function reasonOf(error: unknown): Omit<SystemError, 'name'> {
  if (!isError(error)) return { message: String(error) };
  // A name with several addresses fails with one error for each.
  const inner = error.cause ?? (error as SystemError).errors?.[0];
  return isError(inner) ? reasonOf(inner) : error;
}
