import { checkLiteral, type OptionNames } from '../check-options.js';
import { refusal } from '../errors.js';
import { makeSynchronous } from './async-methods.js';
import type { RaftExtensions, StateMachine } from './state-machine.js';
import { Deadlines } from './time/deadlines.js';

export const extensionNames: OptionNames<RaftExtensions> = {
  features: true,
  postpones: 'internal',
  checkProposal: true,
  delayProposal: 'internal',
  describeCommand: true,
  canonicalState: true,
  deadlines: true,
  expired: true,
  sessionEnded: true,
  clusterReplaced: true,
  resultBytes: true,
  maxKeptResultBytes: true,
  keptResultsCounted: true,
  configurationApplied: true,
  useKeys: 'internal',
  listApplied: 'internal',
  commandSkipped: 'internal',
  otherEncoding: 'internal',
  opening: 'internal',
  unreadiness: 'internal',
  neverReplayUpTo: 'internal',
};

/** Applications hardly use these names for anything else, so they show that an extension was meant. */
const distinctiveHooks = [
  'sessionEnded',
  'clusterReplaced',
  'configurationApplied',
  'keptResultsCounted',
  'checkProposal',
  'resultBytes',
];

/** Rejects a state machine with a part that the node would not call, or not wait for. @throws RaftError `invalid-argument` */
export function checkMachine(machine: StateMachine<unknown>): void {
  mustBeInstance(machine);
  const extensions: object = machine.raftExtensions ?? {};
  if (extensions !== machine) checkLiteral('raftExtensions', extensions, extensionNames);
  mustRunWhenCalled('stateMachine', machine, 'apply');
  for (const [name, kind] of Object.entries(extensionNames)) {
    // Like `snapshot`, `canonicalState` may be a generator.
    if (kind === true && name !== 'canonicalState') {
      mustRunWhenCalled('raftExtensions', extensions, name);
    }
  }
  const misplaced = extensionsIn(machine).filter((name) => !(name in extensions));
  if (misplaced.length === 0) return;
  const unused = misplaced.map((name) => `${name}: undefined`).join(', ');
  throw refusal(
    'invalid-argument',
    `The state machine has ${misplaced.join(' and ')}, but its raftExtensions does not, and the node looks only there. In a class, add: raftExtensions = this; If the node is not meant to use them, put { ${unused} } into raftExtensions.`,
  );
}

function mustBeInstance(machine: unknown): void {
  const rule = 'stateMachine must be an object with the method apply.';
  if (typeof machine === 'function') {
    throw refusal('invalid-argument', `${rule} Pass an instance, not the class ${machine.name}.`);
  }
  const { apply } = (machine ?? {}) as { apply?: unknown };
  if (typeof apply !== 'function') throw refusal('invalid-argument', rule);
}

function mustRunWhenCalled(owner: string, object: object, name: string): void {
  const type = Object.prototype.toString.call(Reflect.get(object, name));
  if (type.startsWith('[object Async')) {
    throw refusal('invalid-argument', `${owner}.${name} is async. ${makeSynchronous}`);
  }
  if (type === '[object GeneratorFunction]') {
    const message = `${owner}.${name} is a generator, so its body would never run. Remove the *.`;
    throw refusal('invalid-argument', message);
  }
}

/** The extensions that the machine has as its own members. */
function extensionsIn(machine: StateMachine<unknown>): string[] {
  const hasDeadlines = Object.values(machine).some((value) => value instanceof Deadlines);
  const isTimed =
    hasDeadlines || 'deadlines' in machine || machine.raftExtensions?.deadlines !== undefined;
  const hooks = isTimed ? ['expired', ...distinctiveHooks] : distinctiveHooks;
  const methods = hooks.filter((name) => typeof Reflect.get(machine, name) === 'function');
  return [...(hasDeadlines ? ['deadlines'] : []), ...methods];
}
