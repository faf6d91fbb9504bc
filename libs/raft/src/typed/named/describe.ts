import { decodeChange, reportsOf } from '../changes/change.js';
import { decodeCommand, splitLine } from '../commands.js';
import { addresseeOf } from './addressed.js';

/** Beyond this, only the first action is named, so that a page of large entries takes little time. */
const maxReportBytes = 32 * 1024;

/** One line about a command of a named state, such as `stock: add (3 times), remove`. null for other bytes. */
export function describeStateCommand(data: Uint8Array): string | null {
  const addressee = addresseeOf(data);
  const command = addressee && decodeCommand(addressee.data);
  return command && `${addressee.name}: ${describe(command)}`;
}

function describe({ header, body }: NonNullable<ReturnType<typeof decodeCommand>>): string {
  switch (header.type) {
    case 'ask':
      return `${header.from} asks for its turn`;
    case 'pass':
      return `${header.from} passes its turn on`;
    case 'move':
      return 'the former state gets this name';
    case 'digest':
    case 'switch':
      return 'the replicas compare their states';
    case 'change': {
      if (header.part === undefined) return describeChange(body);
      const part = `part ${header.part.position + 1} of ${header.part.count} of a large change`;
      const action = firstAction(splitLine(body)[1]);
      return action === null ? part : `${action} (${part})`;
    }
  }
}

function describeChange(change: Uint8Array): string {
  const nothing = 'actions that changed nothing';
  if (change.length === 0) return nothing;
  const [, reports] = splitLine(change);
  if (reports.length > maxReportBytes) {
    return `${firstAction(reports) ?? 'an action'}, and maybe more`;
  }
  const counts = new Map<string, number>();
  for (const [[action]] of reportsOf(change)) counts.set(action, (counts.get(action) ?? 0) + 1);
  const actions = Array.from(counts, ([name, count]) =>
    count > 1 ? `${name} (${count} times)` : name,
  );
  if (actions.length > 0) return actions.join(', ');
  const { initial, migration, fields } = decodeChange(change);
  if (initial !== undefined) return 'initial state';
  if (migration !== undefined) return `migration ${migration.done}`;
  return fields === undefined ? nothing : 'new fields';
}

function firstAction(reports: Uint8Array): string | null {
  return /^\[\["([^"\\]+)"/.exec(Buffer.from(reports.subarray(0, 256)).toString())?.[1] ?? null;
}
