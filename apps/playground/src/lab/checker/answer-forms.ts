import type { Answer, Arguments, Decision, LogEntry } from './decisions.js';
import { limits } from './run.js';

/** An answer of the wrong type. The message says what is needed instead. */
export class WrongType extends Error {}

/** An answer of the right type that no node can carry out. */
export class ImpossibleAnswer extends Error {}

function wrongType(message: string): never {
  throw new WrongType(message);
}

function impossible(message: string): never {
  throw new ImpossibleAnswer(message);
}

function booleanOf(value: unknown): boolean {
  return typeof value === 'boolean' ? value : wrongType('The result must be true or false.');
}

function fieldsOf(value: unknown, what: string): Record<string, unknown> {
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isObject ? (value as Record<string, unknown>) : wrongType(`${what} must be an object.`);
}

function integerOf(value: unknown, what: string): number {
  return Number.isInteger(value) ? Number(value) : wrongType(`${what} must be an integer.`);
}

function voteOf(term: unknown, votedFor: unknown) {
  const currentTerm = integerOf(term, 'currentTerm');
  if (votedFor === null || (typeof votedFor === 'string' && votedFor.length <= limits.nameLength)) {
    return { currentTerm, votedFor };
  }
  return wrongType('votedFor must be null or the id of a node.');
}

function commitIndexOf(
  value: unknown,
  { commitIndex, log }: { commitIndex: number; log: LogEntry[] },
): number {
  const index = integerOf(value, 'The commit index');
  if (index > commitIndex && index >= log.length) {
    impossible(
      `The node cannot commit entry ${index}, because its log ends at index ${log.length - 1}.`,
    );
  }
  return index;
}

function logOf(value: unknown, own: LogEntry[], sent: LogEntry[] = []): LogEntry[] {
  if (!Array.isArray(value)) wrongType('The log must be an array of entries.');
  const log: LogEntry[] = [];
  for (let index = 0; index < value.length; index++) {
    const entry = value[index] as Partial<LogEntry> | null | undefined;
    if (entry?.index !== index) {
      const found =
        typeof entry?.index === 'number' ? `the entry with index ${entry.index}` : 'no entry';
      impossible(
        `Position ${index} of the log has ${found}. Each entry must be at the position of its index.`,
      );
    }
    const received = sent[index - (sent[0]?.index ?? 0)];
    const known = [own[index], received].find((one) => one?.term === entry.term);
    log[index] =
      known ?? impossible(`The node has neither stored nor received this entry ${index}.`);
  }
  return log;
}

const forms: { [D in Decision]: (value: unknown, args: Arguments<D>) => Answer<D> } = {
  grantVote: booleanOf,
  hasWon: booleanOf,
  seeTerm(value, [server]) {
    const { currentTerm, votedFor, state } = fieldsOf(value, 'The result');
    const vote = voteOf(currentTerm, votedFor);
    if (state === 'follower') return { ...vote, state };
    if (state === server.state) return { ...vote, state: server.state };
    return impossible(`A ${server.state} can only keep its state, or have the state 'follower'.`);
  },
  appendEntries(value, [{ log }, { entries }]) {
    if (value === false) return false;
    return Array.isArray(value)
      ? logOf(value, log, entries)
      : wrongType('The result must be the new log, or false.');
  },
  matchIndex: (value) => integerOf(value, 'matchIndex'),
  leaderCommit: (value, [server]) => commitIndexOf(value, server),
  followerCommit: (value, [server]) => commitIndexOf(value, server),
  persist(value, [server]) {
    const {
      currentTerm = 0,
      votedFor = null,
      log = server.log.slice(0, 1),
      commitIndex = 0,
    } = fieldsOf(value, 'The result');
    return {
      ...voteOf(currentTerm, votedFor),
      log: logOf(log, server.log),
      commitIndex: commitIndexOf(commitIndex, server),
    };
  },
};

/**
 * What a function has returned, as plain data with all fields. It shares no object with `value`.
 * @throws WrongType or ImpossibleAnswer
 */
export function answerOf<D extends Decision>(
  decision: D,
  args: Arguments<D>,
  value: unknown,
): Answer<D> {
  return forms[decision](value, args);
}

/**
 * Adapts an answer to a simulated run, which limits terms and indexes, and always keeps entry 1 because it lists the servers.
 * @throws ImpossibleAnswer
 */
export function fitToRun(
  answer: Answer<Decision>,
  [server]: Arguments<Decision>,
): Answer<Decision> {
  const fitLog = (log: LogEntry[]) =>
    log.length < 2 && 'log' in server ? server.log.slice(0, 2) : log;
  if (typeof answer === 'boolean') return answer;
  if (typeof answer === 'number') {
    if (answer > limits.entries) impossible(`No log in this run has an entry ${answer}.`);
    return Math.max(0, answer);
  }
  if (Array.isArray(answer)) return fitLog(answer);
  const { currentTerm = 0 } = answer;
  if (currentTerm < 0 || currentTerm > limits.term) {
    impossible(`currentTerm must be from 0 to ${limits.term}.`);
  }
  if (!('log' in answer)) return answer;
  return { ...answer, log: fitLog(answer.log), commitIndex: Math.max(0, answer.commitIndex ?? 0) };
}
