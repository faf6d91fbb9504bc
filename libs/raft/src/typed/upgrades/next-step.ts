import { RaftError } from '../../errors.js';
import { encode } from '../../values/tokens.js';
import { final, reasonOf } from '../calls.js';
import { type Change, encodeChange, tooLarge } from '../changes/change.js';
import { Workspace } from '../changes/workspace.js';
import type { CheckedMigration } from '../definition.js';
import { synchronous } from '../drafts/transaction.js';
import type { TypedMachine } from '../typed-machine.js';
import { addNewFields, firstShapes } from './new-fields.js';

/**
 * The next change that brings the state closer to this program: its initial state, its new fields, or a migration.
 * @throws RaftError `migration-failed`
 */
export function nextStep(machine: TypedMachine): Uint8Array {
  if (machine.needsMigration) return migrationStep(machine);
  const change = machine.stored.fields === null ? initialStep(machine) : fieldsStep(machine);
  return bytesOf(change, machine);
}

/** The initial state has the shape that all migrations of its program lead to. */
function initialStep({ definition, stored }: TypedMachine): Change {
  const { initial, migrations, lastMigration } = definition;
  const stopping = [...migrations].filter(([, { stopsOlderPrograms }]) => stopsOlderPrograms);
  return {
    initial: encode(initial, 'state'),
    fields: [...stored.newFields(initial), ...firstShapes(definition)],
    migration: { done: lastMigration, required: stopping.at(-1)?.[0] ?? 0 },
  };
}

function fieldsStep(machine: TypedMachine, then?: (workspace: Workspace) => void): Change {
  const workspace = new Workspace(machine.stored.root);
  const { result: fields } = workspace.run((state) => addNewFields(state, machine));
  then?.(workspace);
  return { patch: workspace.patch(), fields };
}

/** New fields at the top are in the same change, so that a migration can use them, and changes nothing if it throws. */
function migrationStep(machine: TypedMachine): Uint8Array {
  const before = machine.history.migration;
  const done = before.done + 1;
  try {
    const details = machine.definition.migrations.get(done);
    if (details === undefined) throw new Error('the state needs it, and this program lacks it');
    const change = fieldsStep(machine, (workspace) => migrate(workspace, details));
    const migration = { done, required: details.stopsOlderPrograms ? done : before.required };
    return bytesOf({ ...change, migration }, machine);
  } catch (cause) {
    const wayBack =
      before.required === 0
        ? 'an earlier release'
        : `a release without it that has migration ${before.required}`;
    const message = `${machine.migrationName(done)} failed, and has changed nothing: ${reasonOf(cause)}. Correct it, or start ${wayBack}.`;
    throw new RaftError('migration-failed', message, { ...final, cause });
  }
}

function migrate(workspace: Workspace, migration: CheckedMigration): void {
  const { result: returnsOther, hasChanged } = workspace.run((state) => {
    const result = synchronous(migration.migrate(state));
    return typeof result === 'object' && result !== null && result !== state;
  });
  // Migrations in the style of Redux return a new state. This one would count as done without any effect.
  if (returnsOther && !hasChanged) {
    throw new TypeError('it has returned an object and changed nothing. Change the state in place');
  }
}

function bytesOf(change: Change, machine: TypedMachine): Uint8Array {
  const bytes = encodeChange(change);
  if (bytes === null) throw tooLarge();
  const refusal = machine.quotaRefusalOf(bytes);
  if (refusal !== null) throw refusal;
  return bytes;
}
