import { isError } from '../error.js';

/** The system's error at the end of a chain of causes. */
export function reasonOf(error: unknown): { code: string; syscall: unknown; message: string } {
  if (!isError(error)) return { code: '', syscall: null, message: String(error) };
  // A name with several addresses fails with one error for each.
  const {
    code = '',
    syscall,
    errors,
  } = error as { code?: unknown; syscall?: unknown; errors?: unknown[] };
  const inner = error.cause ?? errors?.[0];
  return isError(inner) ? reasonOf(inner) : { code: String(code), syscall, message: error.message };
}
