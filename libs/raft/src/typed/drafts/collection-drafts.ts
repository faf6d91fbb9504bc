import type { Keyed } from './content.js';
import type { Draft, Views } from './draft.js';
import { KeyedChanges } from './keyed-changes.js';

type Method = (...args: unknown[]) => unknown;

export function mapDraft(base: object, content: Keyed, views: Views): Draft {
  const changes = new KeyedChanges(content, views);
  const getOrInsertComputed = (key: unknown, compute: Method) => {
    if (!changes.has(key)) changes.set(key, compute(key));
    return changes.get(key);
  };
  const draft = draftOf(base, changes, {
    get: (key: unknown) => changes.get(key),
    set(key: unknown, value: unknown): object {
      changes.set(key, value);
      return draft.view;
    },
    getOrInsertComputed,
    getOrInsert: (key: unknown, value: unknown) => getOrInsertComputed(key, () => value),
    [Symbol.iterator]: () => entriesOf(changes),
  });
  return draft;
}

export function setDraft(base: object, content: Keyed, views: Views): Draft {
  const changes = new KeyedChanges(content, views);
  const draft = draftOf(base, changes, {
    add(key: unknown): object {
      changes.set(key, key);
      return draft.view;
    },
    [Symbol.iterator]: () => changes.keys(),
  });
  return draft;
}

/** @param own the methods in which a Map and a Set differ */
function draftOf(base: object, changes: KeyedChanges, own: object): Draft {
  const memberOf = (name: string | symbol): unknown => {
    switch (name) {
      case 'size':
        return changes.size;
      case 'has':
      case 'delete':
      case 'keys':
        return changes[name].bind(changes);
      case 'clear':
        return () => [...changes.keys()].forEach((key) => changes.delete(key));
      case 'entries':
        return () => entriesOf(changes);
      case 'values':
        return () => valuesOf(changes);
      case 'forEach':
        return (visit: Method, self: unknown) => {
          for (const [key, value] of entriesOf(changes)) visit.call(self, value, key, view);
        };
      case 'union':
      case 'intersection':
      case 'difference':
      case 'symmetricDifference':
      case 'isSubsetOf':
      case 'isSupersetOf':
      case 'isDisjointFrom':
        return (Reflect.get(base, name) as Method | undefined)?.bind(new Set(changes.keys()));
      default:
        return Reflect.get(Object.hasOwn(own, name) ? own : base, name);
    }
  };
  const view = new Proxy(base, {
    get: (_base, name) => memberOf(name),
    set: refuse,
    defineProperty: refuse,
    setPrototypeOf: refuse,
  });
  return { base, view, edit: () => changes.edit() };
}

function* entriesOf(changes: KeyedChanges): Generator<[unknown, unknown]> {
  for (const key of changes.keys()) yield [key, changes.get(key)];
}

function* valuesOf(changes: KeyedChanges): Generator {
  for (const key of changes.keys()) yield changes.get(key);
}

function refuse(): never {
  throw new TypeError('a property of a Map or Set cannot be stored. Use set() or add()');
}
