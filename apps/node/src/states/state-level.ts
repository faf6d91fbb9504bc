import type { StateChild, StateLevel, StateQuery } from '@quorate/contract';
import { previewOf } from './state-text.js';
import {
  type Child,
  isCollection,
  kindOf,
  StateValues,
  type StateVersion,
} from './state-values.js';

const previewLength = { own: 4096, child: 120 };

/** The value at a path, with one page of its children. null if the state has nothing there. */
export function levelOf(
  state: StateVersion,
  { path = '', start = 0, limit = 100 }: Pick<StateQuery, 'path' | 'start' | 'limit'>,
): Omit<StateLevel, 'index'> | null {
  const values = StateValues.of(state);
  const found = valueAt(state.root, path, values);
  if (found === null) return null;
  const described = (value: unknown, at: string, maxLength: number) => ({
    path: at,
    kind: kindOf(value),
    size: values.sizeOf(value),
    preview: previewOf(value, maxLength, values),
  });
  const childOf = (child: Child): StateChild => ({
    key: previewOf(child.key, previewLength.child, values),
    keyPath: isCollection(child.key) ? path + stepToKey(child) : null,
    ...described(child.value, path + stepTo(child, found.value), previewLength.child),
  });
  const children = values.childrenOf(found.value, start, limit + 1);
  return {
    ...described(found.value, path, previewLength.own),
    children: children.slice(0, limit).map(childOf),
    next: children.length > limit ? start + limit : null,
  };
}

// A path is a JSON Pointer (RFC 6901), such as `/items/apple`. A step is a field, an index, or a string key of a Map.
// What has no such name gets a step that a pointer cannot have: `~=7` for the key 7 of a Map, `~@3` for the value at
// position 3, and `~k3` for the key there.

/** A longer name is replaced by its position, so that a path fits into a URL. */
const maxNameLength = 100;

function stepTo({ key, position }: Child, parent: unknown): string {
  if (Array.isArray(parent)) return `/${position}`;
  if (parent instanceof Set) return `/~@${position}`;
  if (Number.isSafeInteger(key)) return `/~=${String(key)}`;
  const fits = typeof key === 'string' && key.length <= maxNameLength && !/\p{Cs}/u.test(key);
  return fits ? `/${key.replaceAll('~', '~0').replaceAll('/', '~1')}` : `/~@${position}`;
}

function stepToKey({ position }: Child): string {
  return `/~k${position}`;
}

/** null if the state has nothing there. */
function valueAt(root: unknown, path: string, values: StateValues): { value: unknown } | null {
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
  const name = nameIn(step);
  if (parent instanceof Map) {
    const key = mark === '=' ? Number(number) : name;
    return parent.has(key) ? { value: parent.get(key) } : null;
  }
  return Object.hasOwn(parent, name) ? { value: Reflect.get(parent, name) } : null;
}

/** The names, indexes and keys of a path, as the log has them. They end before a key that is no string or number. */
export function namesIn(state: StateVersion, path: string): string[] {
  const values = StateValues.of(state);
  const names: string[] = [];
  let parent: unknown = state.root;
  for (const step of path.split('/').slice(1)) {
    const child = follow(parent, step, values)?.value;
    const key =
      step.startsWith('~@') && !(parent instanceof Set)
        ? follow(parent, step.replace('@', 'k'), values)?.value
        : child;
    if (!/^~[@k]/.test(step)) names.push(nameIn(step.replace(/^~=/, '')));
    else if (typeof key === 'string' || typeof key === 'number') names.push(String(key));
    else break;
    parent = child;
  }
  return names;
}

function nameIn(step: string): string {
  return step.replaceAll('~1', '/').replaceAll('~0', '~');
}
