import { decodeChange, reportsOf } from '../changes/change.js';
import { decodeCommand, splitLine } from '../commands.js';

/** A command of a named state is: the mark, the length of the name u8, the name, and a command of typed state. */

export const namedStatesFeature = 'named-states';

/** The first byte of a named state's command or snapshot. Those of the store begin with a small number, and those of an unnamed state with JSON. */
export const namedMark = 0x80;

export function addressed(name: string, command: Uint8Array): Uint8Array {
  return Buffer.concat([Buffer.of(namedMark, name.length), Buffer.from(name), command]);
}

/** null if the bytes are something else. */
export function addresseeOf(data: Uint8Array): { name: string; data: Uint8Array } | null {
  if (data[0] !== namedMark) return null;
  const end = 2 + (data[1] ?? 0);
  return { name: String.fromCodePoint(...data.subarray(2, end)), data: data.subarray(end) };
}

/** Whether the bytes begin with the number of a version, as the commands of the store do. */
export function isForStore(data: Uint8Array): boolean {
  const first = data[0] ?? 0;
  return first > 0 && first < 0x20;
}

/** Whether the bytes are a command of a state without a name. */
export function isUnnamedCommand(data: Uint8Array): boolean {
  return data[0] === '{'.codePointAt(0);
}

/** Beyond this, only the first action is named, so that a page of large entries takes little time. */
const maxReportBytes = 32 * 1024;

/** One line about a command of a named state, such as `stock: add (3 times), remove`. null for other bytes. */
export function describeStateCommand(data: Uint8Array): string | null {
  const addressee = addresseeOf(data);
  const text = addressee && describeTypedCommand(addressee.data);
  return text && `${addressee.name}: ${text}`;
}

/** The same line without a name, for a node that has only one state. */
export function describeTypedCommand(data: Uint8Array): string | null {
  const command = decodeCommand(data);
  return command && describe(command);
}

/** `stock.add`: the first action in a command of a named state, read without parsing the change. null if it has none. */
export function firstActionOf(data: Uint8Array): string | null {
  const addressee = addresseeOf(data);
  const command = addressee && decodeCommand(addressee.data);
  const action = command?.header.type === 'change' && firstAction(splitLine(command.body)[1]);
  return addressee && action ? `${addressee.name}.${action}` : null;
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
