/** The simulated time, machines and network, for programs that run whole nodes on them. */
export { Journal } from './journal.js';
export {
  type FirstViolation,
  type SafetyRule,
  safetyRules,
  SafetyWatch,
} from './oracles/safety-watch.js';
export { Random, type Span } from './time/random.js';
export { Timeline } from './time/timeline.js';
export type { Cluster } from './world/cluster.js';
export { decodeCommand } from './world/ledger.js';
export { calm } from './world/link-conditions.js';
export type { CrashKind, Disk } from './world/disk.js';
export { Lifetime } from './world/lifetime.js';
export { type Lane, LinkConditions } from './world/link-conditions.js';
export { SimMachine, volumePlace } from './world/machine.js';
export { Network } from './world/network.js';
export type { Process } from './world/world.js';
export type { Spectator } from './world/cluster.js';
