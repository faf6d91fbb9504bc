import { isBytes } from '@quorate/raft/internals';

/**
 * A text that is equal for two values exactly if their contents are. It reads every field, so a field that is added to the
 * core is included. Collections count by their items; maps and sets in any order.
 * @throws TypeError for state that reflection cannot read
 */
export function fingerprint(value: unknown): string {
  if (typeof value === 'function') throw new TypeError('A closure may hide state.');
  if (typeof value === 'string') return `${value.length}"${value}`;
  if (typeof value !== 'object' || value === null) return String(value);
  if (isBytes(value)) return fingerprint(Buffer.from(value).toString('latin1'));
  if (Symbol.iterator in value) {
    const items = Array.from(value as Iterable<unknown>, fingerprint);
    return `[${(value instanceof Map || value instanceof Set ? items.sort() : items).join()}]`;
  }
  checkReadable(value);
  let text = '{';
  for (const name in value) {
    const field: unknown = value[name as keyof typeof value];
    if (!isCode(value, name, field)) text += `${name}:${fingerprint(field)},`;
  }
  return `${text}}`;
}

/** Planted bugs replace methods, and the model's `random` is a constant. */
function isCode(owner: object, name: string, field: unknown): boolean {
  return typeof field === 'function' && (name === 'random' || name in Object.getPrototypeOf(owner));
}

const readable = new Set<unknown>([Object]);

function checkReadable({ constructor: type }: object): void {
  if (readable.has(type)) return;
  if (/\[native code\]|\.#\w/.test(String(type))) {
    throw new TypeError(`The model checker cannot read the state of a ${type.name}.`);
  }
  readable.add(type);
}
