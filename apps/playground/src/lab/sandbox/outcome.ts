// What the page and the worker of the sandbox tell each other.
import * as z from 'zod/mini';
import { type Decision, decisions } from '../checker/decisions.js';
import { Run, type Scenario } from '../checker/run.js';

export type Codes = Partial<Record<Decision, string>>;

export interface Job {
  readonly codes: Codes;
  readonly earlierRuns: readonly Run[];
  readonly scenarios: readonly Scenario[];
  readonly seed?: number;
  readonly runs?: number;
}

export const maxTextLength = 2_000;
export const maxWarnings = 5;
const maxReportLength = 500_000;

const Text = z.string().check(z.maxLength(maxTextLength));
const Value = z.unknown().check(z.refine((value) => JSON.stringify(value).length <= 20_000));
const Count = z.int().check(z.gte(0), z.lte(1_000_000));

export const Verdict = z.enum(['unsafe', 'no-progress', 'differs', 'agrees', 'error']);
export type Verdict = z.infer<typeof Verdict>;

const Call = z.object({
  decision: z.enum(decisions),
  node: Text,
  args: z.readonly(z.array(Value).check(z.maxLength(3))),
  /** A call that has failed has neither this field nor the next two. */
  answer: z.optional(Value),
  expected: z.optional(Value),
  differs: z.optional(z.boolean()),
  /** Why figure 2 does not permit the answer. */
  reason: z.optional(Text),
  /** What the call has printed to the console. */
  output: z.optional(Text),
});
export type ShownCall = z.infer<typeof Call>;

const Outcome = z.object({
  verdict: Verdict,
  runs: Count,
  /** The error is the checker's, and says nothing about the code. */
  hasNotStarted: z.optional(z.boolean()),
  /** The failing run. */
  run: z.optional(Run),
  /** What each call of `run` has printed to the console. */
  outputs: z.optional(z.array(Text)),
  isEarlierRun: z.optional(z.boolean()),
  /** A call whose answer differs from figure 2, or the call that fails after the moves of `run`. */
  call: z.optional(Call),
  /** Likely slips in the code. They never change the verdict. */
  warnings: z.optional(z.array(Text).check(z.maxLength(maxWarnings))),
  /** What is wrong with the code, and where. */
  problem: z.optional(
    z.object({ message: Text, decision: z.optional(z.enum(decisions)), line: z.optional(Count) }),
  ),
});
export type Outcome = z.infer<typeof Outcome>;

const Report = z.union([Count, Outcome]);

/** A long list of entries keeps only the first and last two of each term, so that it fits a report and a card. */
export function writeReport(report: number | Outcome): string {
  return JSON.stringify(report, (_, value: unknown) => {
    if (!Array.isArray(value) || value.length <= 30) return value;
    const list = value as { index?: number; term?: number }[];
    return list.filter(
      ({ index, term }, at) =>
        index === undefined || list[at - 2]?.term !== term || list[at + 2]?.term !== term,
    );
  });
}

/** The worker sends the JSON of its count of runs, or of its outcome. A student's code may have changed it. */
export function readReport(data: unknown): number | Outcome | null {
  if (typeof data !== 'string' || data.length > maxReportLength) return null;
  try {
    return Report.parse(JSON.parse(data));
  } catch {
    return null;
  }
}
