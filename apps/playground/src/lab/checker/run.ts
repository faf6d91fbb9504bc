import * as z from 'zod/mini';
import { decisions } from './decisions.js';

/** The limits of a run. The puzzle board has the same limits for moves and writes. */
export const limits = { moves: 200, writes: 4, entries: 250, term: 10_000, nameLength: 32 };

const between = (min: number, max: number) => z.int().check(z.gte(min), z.lte(max));
const listOf = <T extends z.ZodMiniType>(item: T, min: number, max: number) =>
  z.array(item).check(z.minLength(min), z.maxLength(max));

const Term = between(0, limits.term);
const Index = between(0, limits.entries);
const Terms = listOf(Term, 0, limits.entries);
const vote = {
  currentTerm: Term,
  votedFor: z.nullable(z.string().check(z.maxLength(limits.nameLength))),
};

/** The answer of a decision, with only the terms of a log's entries. */
const PackedAnswer = z.union([
  z.boolean(),
  Index,
  Terms,
  z.object({ ...vote, state: z.enum(['follower', 'candidate', 'leader']) }),
  z.object({ ...vote, log: Terms, commitIndex: Index }),
]);
export type PackedAnswer = z.infer<typeof PackedAnswer>;

/** Whether these can be the terms of a stored log. It begins in term 1, and its terms never decrease. */
export const isLog = (terms: number[]): boolean =>
  terms[0] === 1 &&
  terms.length <= 24 &&
  terms.every((term, at) => term <= 100 && term >= (terms[at - 1] ?? 1));

const movePattern =
  /^((timer|heartbeat|write|crash|restart) n[1-5]|(copy )?n[1-5]>n[1-5](#\d{1,3})?)$/;

/** All that is needed to repeat a run without the student's code. Links hold it, so its meaning must not change. */
export const Run = z.object({
  version: z.literal(1),
  /** The decisions that the student has written. */
  decisions: listOf(z.enum(decisions), 0, decisions.length),
  /** For n1, n2 and so on, the terms of the entries on its disk. All nodes start in the highest of these terms. */
  logs: listOf(Terms.check(z.refine(isLog)), 3, 5),
  /** The most entries in one AppendEntries. */
  batchSize: between(1, 64),
  /** Moves of the puzzle board. `copy n1>n2` delivers a message that also keeps waiting. */
  moves: listOf(z.string().check(z.regex(movePattern)), 0, limits.moves),
  /** The answers that differ from figure 2, each with the number of the student's calls before it. */
  answers: listOf(z.tuple([between(0, 4 * limits.moves), PackedAnswer]), 0, 4 * limits.moves),
  /** In a run without progress: the number of moves after which no node fails and every message arrives. */
  reliableFrom: z.nullable(between(0, limits.moves)),
});
export type Run = z.infer<typeof Run>;

export type Opening = Pick<Run, 'logs' | 'batchSize'>;

/** A run without answers, which can be played with any code. */
export type Scenario = Opening & Pick<Run, 'moves'>;
