import { warnOnce } from '../warn-once.js';
import type { CallOptions, ProposeOptions, ReadOptions, RaftNodeOptions } from './options.js';
import type { StateMachine } from '../replica/state-machine.js';
import { Deadlines } from '../replica/time/deadlines.js';

/** The compiler checks that such a list is complete. */
type Names<Options> = Readonly<Record<keyof Options, true>>;

export const callOptions: Names<CallOptions> = { signal: true, timeoutMs: true, forward: true };
export const proposeOptions: Names<ProposeOptions> = {
  key: true,
  keyOwner: true,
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
export const nodeOptions: Names<
  RaftNodeOptions<unknown> & Record<'createCore' | 'beforeStart', unknown>
> = {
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
  formerData: true,
  elections: true,
  limits: true,
  leaseReads: true,
  holdFeatures: true,
  autopilot: true,
  failedCommands: true,
  skipCommands: true,
  clock: true,
  random: true,
  createCore: true,
  beforeStart: true,
};

/** A copy of a node's options that can be spread. Spreading an instance of a class would lose its getters and methods. */
export function plainOptions<Options extends object>(options: Options): Options {
  const inherited = [...Object.keys(nodeOptions), 'timeoutMs']
    .filter((name) => name in options && !Object.hasOwn(options, name))
    .map((name): [string, unknown] => [name, Reflect.get(options, name)]);
  return { ...options, ...Object.fromEntries(inherited) };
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

/** Only an instance of `Deadlines`, or a name that applications hardly use, shows that an extension was meant. */
export function warnOfUnusedExtensions(machine: StateMachine<unknown>): void {
  const { raftExtensions: extensions = {} } = machine;
  const hasDeadlines = Object.values(machine).some((value) => value instanceof Deadlines);
  const has = {
    deadlines: hasDeadlines,
    expired:
      'expired' in machine && (hasDeadlines || 'deadlines' in machine || 'deadlines' in extensions),
    sessionEnded: 'sessionEnded' in machine,
    clusterReplaced: 'clusterReplaced' in machine,
  };
  const unused = Object.entries(has).flatMap(([name, is]) =>
    is && !(name in extensions) ? name : [],
  );
  if (unused.length === 0) return;
  warnOnce(
    `The state machine has ${unused.join(' and ')}, but its raftExtensions does not, and the node looks only there. In a class, add: raftExtensions = this;`,
  );
}

function contains(text: string, part: string): boolean {
  return part.length > 2 && text.toLowerCase().includes(part.toLowerCase());
}
