import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect, it } from 'vitest';
import { type CommandOf, encodeCommand } from './kv-command.js';
import { KvStateMachine } from './kv-state-machine.js';
import { toStored } from './stored-bytes.js';
import { appliedTo, storeAfter, text } from './test/machine.js';

type KvCommand = CommandOf<'set' | 'remove' | 'remove-prefix'>;

/** A command, and whether its condition shall hold. The index for the condition is only known when the step runs. */
interface Step {
  readonly command: KvCommand;
  readonly condition?: 'holds' | 'fails' | undefined;
}

// Includes names that cause errors if a plain object is used as a map.
const names = ['a', 'a/b', 'ab', 'b', '__proto__', 'constructor', 'ü', '\u{1F600}'];
const value = fc.uint8Array({ maxLength: 4 });
const condition = fc.constantFrom(undefined, undefined, undefined, 'holds', 'holds', 'fails');

/** Many steps on three keys, so that each key is written, overwritten, removed and created again. */
const steps: fc.Arbitrary<Step[]> = fc
  .shuffledSubarray(names, { minLength: 3, maxLength: 3 })
  .chain((keys) => {
    const key = fc.constantFrom(...keys);
    const set = fc.record({ type: fc.constant('set' as const), key, value });
    const remove = fc.record({ type: fc.constant('remove' as const), key });
    const removePrefix = fc.record({
      type: fc.constant('remove-prefix' as const),
      prefix: fc.constantFrom('', 'a', 'a/', 'x'),
      limit: fc.integer({ min: 1, max: 2 }),
    });
    const step = fc.oneof(
      { weight: 8, arbitrary: fc.record({ command: set, condition }) },
      { weight: 2, arbitrary: fc.record({ command: remove, condition }) },
      { weight: 1, arbitrary: fc.record({ command: removePrefix }) },
    );
    return fc.array(step, { minLength: 20, maxLength: 60 });
  });

/** The command of a step. `found` returns the index of the entry that last wrote a key, or null. */
function commandOf({ command, condition }: Step, found: (key: string) => number | null): KvCommand {
  if (command.type === 'remove-prefix' || condition === undefined) return command;
  const index = found(command.key);
  if (condition === 'holds') return { ...command, condition: { index } };
  return { ...command, condition: { index: index === null ? 1 : null } };
}

/** The store as a plain map, with the expected result of each command. */
function model() {
  const keys = new Map<
    string,
    { value: Uint8Array; index: number; createdIndex: number; version: number }
  >();
  const sorted = () => [...keys.keys()].sort((a, b) => Buffer.compare(text(a), text(b)));
  const apply = (command: KvCommand, index: number) => {
    if (command.type === 'remove-prefix') {
      const all = sorted().filter((key) => key.startsWith(command.prefix));
      const gone = all.slice(0, command.limit);
      for (const key of gone) keys.delete(key);
      return { removed: gone.length, more: all.length > gone.length };
    }
    const { key, condition } = command;
    const before = keys.get(key);
    const found = before?.index ?? null;
    if (condition && 'index' in condition && condition.index !== found) return { found };
    if (command.type === 'remove') keys.delete(key);
    else {
      const { value } = command;
      const { createdIndex = index, version = 0 } = before ?? {};
      keys.set(key, { value, index, createdIndex, version: version + 1 });
    }
    return { existed: before !== undefined };
  };
  return { keys, sorted, apply };
}

const storedIn = (machine: KvStateMachine) => [...machine.keys.entries()];

describe('the store', () => {
  test.prop([steps])('has the same keys and results as a plain map', (steps) => {
    const machine = new KvStateMachine();
    const { keys, sorted, apply } = model();
    steps.forEach((step, i) => {
      const command = commandOf(step, (key) => keys.get(key)?.index ?? null);
      expect(appliedTo(machine, command, i + 1)).toEqual(apply(command, i + 1));
    });
    expect(machine.size).toBe(keys.size);
    expect(storedIn(machine)).toEqual(
      sorted().map((key) => {
        const { value, ...stored } = keys.get(key)!;
        return [key, { ...stored, value: toStored(value) }];
      }),
    );
  });

  test.prop([steps, steps])(
    'reports each change to a watcher, and nothing else',
    (earlier, later) => {
      const machine = new KvStateMachine();
      let index = 0;
      const play = (steps: readonly Step[]) => {
        for (const step of steps) {
          const command = commandOf(step, (key) => machine.keys.get(key)?.index ?? null);
          appliedTo(machine, command, ++index);
        }
      };
      const current = () =>
        new Map(
          storedIn(machine).map(([key, { index, value }]) => [key, { index, bytes: value.length }]),
        );
      play(earlier);
      const reported = current();
      const end = machine.watch({
        applied: (index, changes) => {
          for (const change of changes) {
            if (change.type === 'remove') expect(reported.delete(change.key)).toBe(true);
            if (change.type === 'set') {
              reported.set(change.key, { index, bytes: change.stored.value.length });
            }
          }
        },
        replaced: () => expect.unreachable('no snapshot came'),
      });
      play(later);
      expect(reported).toEqual(current());
      end();
      appliedTo(machine, { type: 'set', key: 'unwatched', value: text('') }, 1000);
      expect(reported.has('unwatched')).toBe(false);
    },
  );

  it('reports to a watcher when a snapshot has replaced all keys', () => {
    const machine = storeAfter([{ type: 'set', key: 'k', value: text('') }]);
    let replaced = 0;
    machine.watch({
      applied: () => expect.unreachable('no key changed'),
      replaced: () => {
        replaced++;
      },
    });
    const restoration = machine.restore();
    for (const chunk of new KvStateMachine().snapshot()) restoration.write(chunk);
    expect(replaced).toBe(0);
    restoration.finish();
    expect(replaced).toBe(1);
  });

  it('copies the value of a command', () => {
    const data = encodeCommand({ type: 'set', key: 'k', value: text('value') });
    const machine = new KvStateMachine();
    machine.apply({ index: 1, term: 1, data });
    data.fill(0);
    expect(Buffer.from(machine.keys.get('k')!.value).toString()).toBe('value');
  });
});
