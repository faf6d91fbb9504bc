/** The lab: runs the real core with a student's rules, and searches for a run in which they fail. It works in browsers. */
export type { Answers, Call, CodeError } from './calls.js';
export { check, type Verdict } from './check.js';
export type { Damage, EntryName } from './damage.js';
export { type Decision, type Decisions, decisions, figure2 } from './decisions.js';
export { reasonOf } from './reasons.js';
export { recordedCores, replay, type Replay } from './replay.js';
export { Run, type Scenario } from './run.js';
