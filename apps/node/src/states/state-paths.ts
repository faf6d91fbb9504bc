/**
 * A path is a JSON Pointer (RFC 6901), such as `/items/apple`. A step is a field, an index, or a string key of a Map. What has
 * no such name gets a step that a pointer cannot have: `~=7` for the key 7 of a Map, `~@3` for the value at position 3, and
 * `~k3` for the key there.
 */
import { type Child, isCollection, type StateValues } from './state-values.js';

/** A longer name is replaced by its position, so that a path fits into a URL. */
const maxNameLength = 100;

export function stepTo({ key, position }: Child, parent: unknown): string {
  if (Array.isArray(parent)) return `/${position}`;
  if (parent instanceof Set) return `/~@${position}`;
  if (Number.isSafeInteger(key)) return `/~=${String(key)}`;
  const fits = typeof key === 'string' && key.length <= maxNameLength && !/\p{Cs}/u.test(key);
  return fits ? `/${key.replaceAll('~', '~0').replaceAll('/', '~1')}` : `/~@${position}`;
}

export function stepToKey({ position }: Child): string {
  return `/~k${position}`;
}

/** null if the state has nothing there. */
export function valueAt(
  root: unknown,
  path: string,
  values: StateValues,
): { value: unknown } | null {
  let found: { value: unknown } | null = { value: root };
  for (const step of path.split('/').slice(1)) found &&= follow(found.value, step, values);
  return found;
}

function follow(parent: unknown, step: string, values: StateValues): { value: unknown } | null {
  if (!isCollection(parent)) return null;
  const childAt = (position: number) =>
    position < 0 ? null : (values.childrenOf(parent, position, 1)[0] ?? null);
  if (Array.isArray(parent)) return /^\d+$/.test(step) ? childAt(Number(step)) : null;
  const [, mark, number] = /^~([=@k])(-?\d+)$/.exec(step) ?? [];
  if (mark === '@' || mark === 'k') {
    const child = childAt(Number(number));
    return child && { value: mark === '@' ? child.value : child.key };
  }
  const name = step.replaceAll('~1', '/').replaceAll('~0', '~');
  if (parent instanceof Map) {
    const key = mark === '=' ? Number(number) : name;
    return parent.has(key) ? { value: parent.get(key) } : null;
  }
  return Object.hasOwn(parent, name) ? { value: Reflect.get(parent, name) } : null;
}
