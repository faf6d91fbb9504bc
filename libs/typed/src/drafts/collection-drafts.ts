import type { Keyed } from './content.js';
import { type Draft, shownAs, type Views } from './draft.js';
import { KeyedChanges } from './keyed-changes.js';

type Method = (...args: unknown[]) => unknown;

/** The only content of a real view. So `structuredClone` throws, instead of returning an empty collection. */
const uncloneable = Symbol('a part of the state: use plainCopy()');
const create = {
  Map: () => shownAs(new Map<unknown, unknown>([[uncloneable, null]]), (view) => new Map(view)),
  Set: () => shownAs(new Set<unknown>([uncloneable]), (view) => new Set(view)),
};
const targets = { Map: create.Map(), Set: create.Set() };

export function mapDraft(base: object, content: Keyed, views: Views): Draft {
  const changes = new KeyedChanges(content, views);
  const getOrInsertComputed = (key: unknown, compute: Method) => {
    if (!changes.has(key)) changes.set(key, compute(key));
    return changes.get(key);
  };
  const draft = draftOf(base, changes, views, {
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
  const draft = draftOf(base, changes, views, {
    add(key: unknown): object {
      changes.set(key, key);
      return draft.view;
    },
    [Symbol.iterator]: () => changes.keys(),
  });
  return draft;
}

/** @param own the methods in which a Map and a Set differ */
function draftOf(base: object, changes: KeyedChanges, views: Views, own: object): Draft {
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
        if (name === Symbol.toStringTag || name === 'constructor') {
          views.run?.needsRealCollections();
        }
        return Reflect.get(Object.hasOwn(own, name) ? own : base, name);
    }
  };
  const isReal = views.run?.hasRealCollections === true;
  const view = (isReal ? realView : proxyView)(base instanceof Map ? 'Map' : 'Set', memberOf);
  const edit = () => (isReal && Object.keys(view).length > 0 ? refuse() : changes.edit());
  return { base, view, edit };
}

function proxyView(kind: 'Map' | 'Set', memberOf: (name: string | symbol) => unknown): object {
  return new Proxy(targets[kind], {
    get: (_target, name) => memberOf(name),
    set: refuse,
    defineProperty: refuse,
    setPrototypeOf: refuse,
  });
}

/** lodash and `node:util` take a proxy for an empty object. They accept this view, but it takes longer to make than a whole action. */
function realView(kind: 'Map' | 'Set', memberOf: (name: string | symbol) => unknown): object {
  const view = create[kind]();
  for (const name of Reflect.ownKeys(Reflect.getPrototypeOf(view) ?? {})) {
    if (name !== 'constructor') Object.defineProperty(view, name, { get: () => memberOf(name) });
  }
  return view;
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
