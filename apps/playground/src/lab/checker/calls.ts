import { answerOf, fitToRun, ImpossibleAnswer, WrongType } from './answer-forms.js';
import type { Ask } from './cores.js';
import {
  alternatives,
  type Answer,
  type Arguments,
  type Decision,
  figure2,
  type LogEntry,
} from './decisions.js';
import type { PackedAnswer, Run } from './run.js';

/** A student's functions. Figure 2 answers for the other decisions. */
export type Answers = Partial<Record<Decision, (...args: never[]) => unknown>>;

/** A call of a student's function, compared with figure 2. */
export interface Comparison {
  readonly node: string;
  readonly decision: Decision;
  readonly args: readonly unknown[];
  readonly answer: Answer<Decision>;
  /** The answer of figure 2. */
  readonly expected: Answer<Decision>;
  /** Figure 2 does not permit the answer. It may permit others than `expected`. */
  readonly differs: boolean;
}

export interface Call extends Comparison {
  /** The position of its move in the run. */
  readonly move: number;
}

/** A call that gave no usable answer. */
export interface CodeError extends Pick<Call, 'node' | 'decision' | 'args'> {
  /** The answer has the right type, but no node can carry it out. */
  readonly isImpossible: boolean;
  readonly message: string;
  readonly stack: string | null;
}

export class CallFailed extends Error {
  constructor(readonly error: CodeError) {
    super(error.message);
  }
}

/** Asks a student's functions, and passes on each call. The result throws `CallFailed`. */
export function askOf(answers: Answers, onCall?: (call: Comparison) => void): Ask {
  return <D extends Decision>(node: string, decision: D, ...args: Arguments<D>) => {
    const decide = answers[decision];
    if (decide === undefined) return Reflect.apply(figure2[decision], undefined, args) as Answer<D>;
    const call = callOf(decide, { node, decision, args }, fitToRun);
    onCall?.(call);
    return call.answer as Answer<D>;
  };
}

/** Calls a student's function with a copy of the arguments. @throws CallFailed */
export function callOf<D extends Decision>(
  decide: (...args: never[]) => unknown,
  { node, decision, args }: { node: string; decision: D; args: Arguments<D> },
  fit: typeof fitToRun = (answer) => answer,
): Comparison {
  const given = copyOf(args);
  let value: unknown;
  let answer: Answer<D>;
  try {
    value = Reflect.apply(decide, undefined, given);
    if (value instanceof Promise) value.catch(() => undefined);
    const returned = answerOf(decision, args, value instanceof Promise ? undefined : value);
    answer = fit(returned, args) as Answer<D>;
  } catch (error) {
    throw new CallFailed({
      node,
      decision,
      args,
      isImpossible: error instanceof ImpossibleAnswer,
      message: messageOf(error, value, !isEqual(args, given)),
      stack: error instanceof Error ? (error.stack ?? null) : null,
    });
  }
  const paper = Reflect.apply(figure2[decision], undefined, args) as Answer<D>;
  const expected = decision === 'persist' ? answerOf(decision, args, paper) : paper;
  const differs = !isEqual(expected, answer) && !alternatives[decision]?.(answer, ...args);
  return { node, decision, args, answer, expected, differs };
}

function messageOf(error: unknown, value: unknown, hasChangedArguments: boolean): string {
  if (!(error instanceof Error)) return `The function threw ${textOf(error)}.`;
  if (error instanceof ImpossibleAnswer) return error.message;
  if (!(error instanceof WrongType)) return `${error.name}: ${error.message}`;
  if (value instanceof Promise) return 'The function returned a promise. It must not be async.';
  const message = `The function returned ${value === undefined ? 'nothing' : textOf(value)}. ${error.message}`;
  return hasChangedArguments ? `${message} A change of the arguments has no effect.` : message;
}

function textOf(value: unknown): string {
  if (typeof value === 'function') return 'a function';
  if (typeof value !== 'object' || value === null) {
    return typeof value === 'string' ? `'${value.slice(0, 80)}'` : String(value);
  }
  return Array.isArray(value)
    ? 'an array'
    : `an object with the fields { ${Object.keys(value).slice(0, 8).join(', ')} }`;
}

/** For plain data, and many times faster than `structuredClone`. */
function copyOf<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(copyOf) as T;
  const copy = { ...value };
  for (const key in copy) if (typeof copy[key] === 'object') copy[key] = copyOf(copy[key]);
  return copy;
}

/** Whether `other` has all that the plain data `one` has. */
function isEqual(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || !one || !other) return false;
  if (Array.isArray(one)) {
    return (
      Array.isArray(other) &&
      one.length === other.length &&
      one.every((item, at) => isEqual(item, other[at]))
    );
  }
  for (const key in one) if (!isEqual(Reflect.get(one, key), Reflect.get(other, key))) return false;
  return true;
}

/** The answers that `figure2` would not reproduce, permitted or not, as a run holds them. */
export function recordOf(calls: readonly Call[]): Run['answers'] {
  const termsOf = (log: LogEntry[]) => log.map(({ term }) => term);
  function pack(answer: Answer<Decision>): unknown {
    if (Array.isArray(answer)) return termsOf(answer);
    return typeof answer === 'object' && 'log' in answer
      ? { ...answer, log: termsOf(answer.log) }
      : answer;
  }
  return calls.flatMap(({ answer, expected }, at): Run['answers'] =>
    isEqual(expected, answer) ? [] : [[at, pack(answer) as PackedAnswer]],
  );
}

/** Functions that give the answers of a run once, in their order. */
export function recordedAnswers(run: Pick<Run, 'decisions' | 'answers'>): Answers {
  const logOf = (terms: number[]) => terms.map((term, index) => ({ index, term }));
  const record = new Map(run.answers);
  let count = 0;
  const functionOf =
    (decision: Decision) =>
    (...args: unknown[]): unknown => {
      const answer = record.get(count++);
      if (answer === undefined) return Reflect.apply(figure2[decision], undefined, args);
      if (Array.isArray(answer)) return logOf(answer);
      return typeof answer === 'object' && 'log' in answer
        ? { ...answer, log: logOf(answer.log) }
        : answer;
    };
  return Object.fromEntries(run.decisions.map((decision) => [decision, functionOf(decision)]));
}
