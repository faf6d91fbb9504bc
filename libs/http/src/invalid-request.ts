import { badRequest, type HttpError } from './http-error.js';

/** What a schema has found wrong. */
interface Issue {
  readonly message: string;
  readonly path?: readonly unknown[] | undefined;
}

const MAX_ISSUES = 10;

/** The answer 400 for parameters or a body that a schema has refused. */
export function invalidRequest(issues: readonly Issue[]): HttpError {
  const sentences = new Set(issues.slice(0, MAX_ISSUES).map(sentenceOf));
  if (issues.length > MAX_ISSUES) {
    sentences.add(`${issues.length - MAX_ISSUES} more are not shown.`);
  }
  return badRequest([...sentences].join(' '));
}

/** The messages of the contract are sentences. Those of zod have no full stop, and do not name their field. */
function sentenceOf({ message, path = [] }: Issue): string {
  if (message.endsWith('.')) return message;
  return `${path.length === 0 ? 'the body' : path.join('.')}: ${message}.`;
}
