import { warn } from '../platform.js';
import type { CallOptions, ProposeOptions, ReadOptions, SimulatedNodeOptions } from './options.js';

const maxWarnings = 100;
const warned = new Set<string>();

/** The compiler checks that such a list is complete. */
type Names<Options> = Readonly<Record<keyof Options, true>>;

export const callOptions: Names<CallOptions> = { signal: true, timeoutMs: true, forward: true };
export const proposeOptions: Names<ProposeOptions> = {
  key: true,
  session: true,
  placed: true,
  ...callOptions,
};
export const readOptions: Names<ReadOptions> = {
  consistency: true,
  maxStaleMs: true,
  minIndex: true,
  ...callOptions,
};
export const nodeOptions: Names<SimulatedNodeOptions<unknown>> = {
  id: true,
  stateMachine: true,
  results: true,
  log: true,
  snapshots: true,
  transport: true,
  attributes: true,
  timing: true,
  initialMembers: true,
  foundingWaitMs: true,
  elections: true,
  limits: true,
  leaseReads: true,
  autopilot: true,
  failedCommands: true,
  skipCommands: true,
  clock: true,
  random: true,
  createCore: true,
};

/** Names a likely mistake, once in a process. The program continues. */
export function warnOnce(message: string): void {
  if (warned.has(message) || warned.size >= maxWarnings) return;
  warned.add(message);
  warn(message);
}

export function warnOfUnknown(owner: string, given: object | undefined, known: object): void {
  for (const name in given) {
    if (name in known) continue;
    const names = Object.keys(known);
    const similar = names.find((other) => contains(name, other) || contains(other, name));
    const advice =
      similar === undefined ? `It has ${names.join(', ')}.` : `Did you mean ${similar}?`;
    warnOnce(`${owner} has no option ${name}, and ignores it. ${advice}`);
  }
}

function contains(text: string, part: string): boolean {
  return part.length > 2 && text.toLowerCase().includes(part.toLowerCase());
}
