import { badRequest, type HttpError, startOf } from './http-error.js';

/** What a schema has found wrong. */
interface Issue {
  readonly message: string;
  readonly path?: readonly unknown[] | undefined;
}

const MAX_ISSUES = 10;
/** zod's message for unknown fields ends with all their names. */
const MAX_ISSUE_LENGTH = 200;

/** The answer 400 for parameters or a body that a schema has refused. */
export function invalidRequest(issues: readonly Issue[]): HttpError {
  const sentences = new Set(issues.slice(0, MAX_ISSUES).map(sentenceOf));
  if (issues.length > MAX_ISSUES) {
    sentences.add(`${issues.length - MAX_ISSUES} more are not shown.`);
  }
  return badRequest([...sentences].join(' '));
}

interface Schema<T> {
  safeParse(
    given: unknown,
  ): { success: true; data: T } | { success: false; error: { issues: readonly Issue[] } };
}

/** @throws HttpError 400 */
export function checked<T>(given: unknown, schema: Schema<T>): T {
  const result = schema.safeParse(given);
  if (result.success) return result.data;
  throw invalidRequest(result.error.issues);
}

/** The messages of the contract are sentences. Those of zod have no full stop, and do not name their field. */
function sentenceOf({ message, path = [] }: Issue): string {
  if (message.endsWith('.')) return message;
  const field = path.length === 0 ? 'the body' : startOf(path.join('.'));
  return `${field}: ${startOf(message, MAX_ISSUE_LENGTH)}.`;
}
