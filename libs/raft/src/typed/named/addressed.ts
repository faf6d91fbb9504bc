/** A command of a named state is: the mark, the length of the name u8, the name, and a command of typed state. */

export const namedStatesFeature = 'named-states';

/** The commands and snapshots of the store begin with a small number, and those of a state without a name with JSON. */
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
