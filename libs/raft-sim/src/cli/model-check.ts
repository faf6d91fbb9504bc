import { type Bound, longBounds, modelOf, quickBounds } from '../model-check/bounds.js';
import type { Model } from '../model-check/model.js';
import { describeScope } from '../model-check/scope.js';
import { search } from '../model-check/search.js';
import { describeTrace, nameOf, replay, traceOf } from '../model-check/trace.js';
import { corePlanted } from '../planted/all.js';
import { print } from './output.js';
import { parseCommandLine, runCommand, UsageError } from './usage.js';

const allBounds = [...quickBounds, ...longBounds];
const names = (bounds: readonly Bound[]) => bounds.map(({ name }) => name).join(', ');

const help = `npm run model-check -- [BOUND ...] [options]

Visits every execution of the Raft core within each bound, and checks Raft's safety properties in each state.

Default bounds: ${names(quickBounds)}
Long bounds: ${names(longBounds)}

  --long                 the long bounds instead of the default ones
  --planted BUG          with one of the simulator's planted bugs in the core, such as forgets-its-vote
  --allow-bad-messages   continues after a bad-message event, to show what it leads to
  --replay STEPS         with one bound: takes only these steps, as printed for a violation
  --help                 this text

Exit code: 0 if each search was complete and found no violation, otherwise 1; 2 for wrong options.`;

function main(args: string[]): number {
  const { values, positionals } = parse(args);
  if (values.help) {
    print(help);
    return 0;
  }
  const named = positionals.map((name) => find(allBounds, name, 'bound'));
  const bounds = named.length > 0 ? named : values.long ? longBounds : quickBounds;
  const bug =
    values.planted === undefined ? null : find(corePlanted, values.planted, 'bug of the core');
  const allowsBadMessages = values['allow-bad-messages'] === true;
  const flags = `${bug ? ` --planted ${bug.name}` : ''}${allowsBadMessages ? ' --allow-bad-messages' : ''}`;
  if (values.replay !== undefined && named.length !== 1) {
    throw new UsageError('--replay needs exactly one bound.');
  }

  for (const bound of bounds) {
    const model = modelOf(bound, bug?.product, allowsBadMessages);
    const hasPassed =
      values.replay === undefined ? check(model, flags) : repeat(model, values.replay.split(','));
    if (!hasPassed) return 1;
  }
  return 0;
}

function check(model: Model<Bound>, flags: string): boolean {
  const { name } = model.scope;
  const begun = performance.now();
  const result = search(model);
  const seconds = Math.ceil((performance.now() - begun) / 1000);
  const figures = `${result.states.toLocaleString('en')} states, depth ${result.depth}, ${seconds} s`;
  if (result.end === 'violation') {
    const trace = traceOf(model, result.path);
    print([`${name}: VIOLATION after ${figures}`, ...describeTrace(model, trace)].join('\n'));
    print(
      `Replay: npm run model-check -- ${name}${flags} --replay ${trace.steps.map(nameOf).join()}`,
    );
    return false;
  }
  if (result.end === 'limit') {
    print(`${name}: INCOMPLETE, because it has reached its limit of states: ${figures}`);
    return false;
  }
  const missed = result.unreached.map((goal) => `; NEVER REACHED ${goal}`).join('');
  print(`${name}: complete, no violation: ${figures}${missed}`);
  print(
    `  Allows only ${describeScope(model.scope)}. Start: ${model.scope.start?.about ?? 'No node leads.'}`,
  );
  return missed === '';
}

function repeat(model: Model<Bound>, steps: readonly string[]): boolean {
  const trace = replay(model, steps);
  print(describeTrace(model, trace).join('\n'));
  const next = steps[trace.steps.length];
  if (trace.violation !== null || next === undefined) return trace.violation === null;
  throw new UsageError(
    `The step '${next}' cannot happen next. Replay with the code and options that found it.`,
  );
}

function find<T extends { readonly name: string }>(
  all: readonly T[],
  name: string,
  kind: string,
): T {
  const found = all.find((one) => one.name === name);
  if (found !== undefined) return found;
  throw new UsageError(
    `There is no ${kind} '${name}'. Choose from: ${all.map((one) => one.name).join(', ')}.`,
  );
}

function parse(args: string[]) {
  const [flag, text] = [{ type: 'boolean' }, { type: 'string' }] as const;
  const options = {
    long: flag,
    planted: text,
    'allow-bad-messages': flag,
    replay: text,
    help: flag,
  };
  return parseCommandLine({ args, options, allowPositionals: true });
}

await runCommand(main);
