export { type Counts } from './journal.js';
export type { FaultKind } from './faults/fault-kinds.js';
export { type Violation } from './journal.js';
export { type Rule } from './oracles/rules.js';
export { formatReport, type SimulationReport, type Verdict } from './report.js';
export { simulate, type SimulationOptions } from './simulate.js';
export type { Random, Span } from './time/random.js';
export type { Workload } from './workload/workload.js';
export { type ActionCall, type TypedWorkload, workloadOf } from './programs/typed-workload.js';
