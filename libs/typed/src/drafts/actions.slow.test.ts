/* oxlint-disable typescript/no-unsafe-argument, typescript/no-unsafe-assignment, typescript/no-unsafe-call, typescript/no-unsafe-member-access, typescript/no-unsafe-return -- The actions build states of any shape. */
import { fc, runs, test } from '@quorate/test-kit/properties';
import * as toolkit from 'es-toolkit';
import _ from 'lodash';
import { describe, expect } from 'vitest';
import { plainCopy } from '../values/plain-copy.js';
import { actionsOn, type Tree } from '../test/run-action.js';

const oneOf = <T extends object>(choices: T) =>
  fc.constantFrom(...(Object.keys(choices) as (keyof T & string)[]));
const often = { numRuns: runs(1000) };
const word = fc.constantFrom('tea', 'milk', 'constructor', '__proto__', 'toString', 'valueOf');
const words = fc.array(word, { minLength: 1, maxLength: 5 });

describe('dictionaries', () => {
  const places = {
    'an old object': (s: Tree): Tree => s.old,
    'a new {}': (s: Tree): Tree => (s.at ??= {}),
    'a new object with fields': (s: Tree): Tree => (s.at ??= { title: 1 }),
    'a {} in a new object': (s: Tree): Tree => ((s.at ??= { title: 1 }).inner ??= {}),
    'a {} in a new array': (s: Tree): Tree => ((s.at ??= [])[0] ??= {}),
    'a {} in a new Map': (s: Tree): Tree => (s.at ??= new Map()).getOrInsert(1, {}),
  };
  const sources = {
    arguments: (_s: Tree, text: string) => text.split(' '),
    'a text of the state': (s: Tree): string[] => s.text.split(' '),
    'an array of the state': (s: Tree): string[] => [...s.list],
  };
  const start = (list: string[], source: keyof typeof sources) => ({
    ...actionsOn<Tree>({ old: {}, text: list.join(' '), list }),
    text: source === 'arguments' ? list.join(' ') : '',
  });

  test.prop([oneOf(places), oneOf(sources), words], often)(
    'words are counted as in a Map',
    (place, source, list) => {
      const { act, state, text } = start(list, source);
      act((s, given) => {
        const counts = places[place](s);
        for (const one of sources[source](s, given)) {
          counts[one] = ((counts[one] ?? 0) as number) + 1;
        }
      }, text);
      const counted = Object.entries(places[place](state())).filter(([key]) => key !== 'title');
      const groups = Map.groupBy(list, (one) => one);
      expect(counted).toEqual([...groups].map(([key, all]) => [key, all.length]));
    },
  );

  test.prop([oneOf(places), oneOf(sources), words], often)(
    'a missing word is not found',
    (place, source, list) => {
      const { act, text } = start(list, source);
      const found = act((s, given) => {
        const banned = places[place](s);
        return sources[source](s, given).filter((one) => Boolean(banned[one]) || one in banned);
      }, text);
      expect(found).toEqual([]);
    },
  );

  test.each(Object.entries(places))("an object's key is not found in %s", (_name, place) => {
    const { act } = actionsOn<Tree>({ old: {}, seen: { constructor: [1], toString: [1] } });
    const found = act((s) => {
      const banned = place(s);
      const used = Object.keys(s.seen).filter((one) => s.seen[one].length > 0);
      return used.filter((one) => Boolean(banned[one]) || one in banned);
    });
    expect(found).toEqual([]);
  });

  test('a decoded word is counted in a new object with fields', () => {
    const { act, state } = actionsOn<Tree>({});
    act((s, text) => {
      const counts = places['a new object with fields'](s);
      counts[atob(text)] = ((counts[atob(text)] ?? 0) as number) + 1;
    }, btoa('constructor'));
    expect(JSON.stringify(state())).toBe('{"at":{"title":1,"constructor":1}}');
  });

  test('a trial run ends although the action loops over keys of the state', () => {
    const { act, state } = actionsOn<Tree>({ cache: new Map([['constructor', 1]]) });
    act((s) => {
      for (let steps = 0; s.cache.size > 0; steps++) {
        expect.soft(steps).toBeLessThan(1000);
        if (steps === 1000) return;
        s.cache.delete(s.cache.keys().next().value);
      }
      _.cloneDeep((s.note = { id: 1 }));
    });
    expect(state()).toEqual({ cache: new Map(), note: { id: 1 } });
  });
});

describe('merges', () => {
  const isObject = (value: unknown) => typeof value === 'object' && value !== null;
  const mergeBy = (isPlain: (value: Tree | undefined) => boolean) =>
    function merge(into: Tree, from: Tree): void {
      for (const [name, value] of Object.entries(from)) {
        if (!isPlain(value)) into[name] = value;
        else merge(isPlain(into[name]) ? into[name] : (into[name] = {}), value);
      }
    };
  const merges = {
    typeof: mergeBy(isObject),
    instanceof: mergeBy((value) => value instanceof Object),
    prototype: mergeBy(
      (value) => isObject(value) && Object.getPrototypeOf(value) === Object.prototype,
    ),
    constructor: mergeBy((value) => value?.constructor === Object),
    lodash: (into: Tree, from: Tree) => void _.merge(into, from),
    'es-toolkit': (into: Tree, from: Tree) => void toolkit.merge(into, from),
  };
  const targets = {
    'an old object': (s: Tree): Tree => s.config,
    'a new {}': (s: Tree): Tree => (s.config = {}),
    'new defaults': (s: Tree): Tree => (s.config = { db: { host: 0 } }),
  };
  const section = fc.dictionary(fc.constantFrom('host', 'port', 'user'), fc.nat(9), {
    minKeys: 1,
    noNullPrototype: true,
  });
  const layer = fc.dictionary(fc.constantFrom('db', 'mail'), section, { noNullPrototype: true });
  const layers = fc.array(layer, { maxLength: 3 });
  const initial = (): Tree => ({ config: { db: { host: 0 } } });

  test.prop([oneOf(merges), oneOf(targets), layers], often)(
    'a merge gives what plain JavaScript gives, or fails and names a form that does',
    (merge, target, all) => {
      const mergeAll = (into: Tree, given: Tree[]) => {
        for (const one of given) merges[merge](into, one);
        return into;
      };
      const expected = initial();
      mergeAll(targets[target](expected), structuredClone(all));
      const { act, state } = actionsOn(initial());
      try {
        act((s, given) => void mergeAll(targets[target](s), given), all);
      } catch (error) {
        expect([merge, target, String(error)]).toEqual([
          'constructor',
          'an old object',
          expect.stringContaining('plainCopy(object)'),
        ]);
        act((s, given) => void (s.config = mergeAll(plainCopy(s.config), given)), all);
      }
      expect(state()).toEqual(expected);
    },
  );

  test('a merge that gets __proto__ fails instead of losing the defaults', () => {
    const merge = (into: Tree, from: Tree) => {
      for (const key in from) {
        if (into[key]?.constructor === Object && isObject(from[key])) merge(into[key], from[key]);
        else into[key] = from[key];
      }
    };
    const attack = JSON.parse('{"db":{"__proto__":{"admin":1}}}') as Tree;
    const { act } = actionsOn<Tree>({});
    expect(() => act((s, given) => merge(targets['new defaults'](s), given), attack)).toThrow(
      'Map',
    );
    expect('admin' in {}).toBe(false);
  });

  test.each<[string, (s: Tree) => unknown]>([
    // oxlint-disable-next-line no-prototype-builtins
    ['Object.hasOwn', (s) => s.config.hasOwnProperty('db')],
    ['Object.hasOwn', (s) => s.config[atob(btoa('constructor'))]],
    ['plainCopy', (s) => Object.freeze(s.config)],
  ])('an action that needs an ordinary object is told to use %s', (remedy, action) => {
    expect(() => actionsOn(initial()).act(action)).toThrow(remedy);
  });
});

describe('aliases and constants', () => {
  const stores = {
    field: (s: Tree, id: number, item: Tree) => void (s.byId[id] = item),
    array: (s: Tree, _id: number, item: Tree) => void s.list.push(item),
    Map: (s: Tree, id: number, item: Tree) => void s.map.set(id, item),
    'new object': (s: Tree, id: number, item: Tree) => void (s.box = { id, item }),
    'new array': (s: Tree, _id: number, item: Tree) => void (s.list = [...s.list]).push(item),
  };
  const initial = (): Tree => ({ byId: {}, list: [], map: new Map() });
  const calls = fc.array(fc.tuple(fc.array(oneOf(stores), { minLength: 1 }), fc.nat(2), word));

  test.prop([calls, fc.boolean()], often)(
    'an object that is changed after it was stored has the change in each place, and only there',
    (all, isConstant) => {
      const create = (): Tree => ({ tags: [], owner: { name: '' } });
      const [constant, expected, { act, state }] = [create(), initial(), actionsOn(initial())];
      for (const [ways, id, name] of all) {
        const action = (s: Tree, item: Tree, text: string) => {
          for (const way of ways) stores[way](s, id, item);
          item.tags.push(text);
          item.owner.name = text;
          return s.list.indexOf(item) as number;
        };
        // No guard sees an item of a new array, so the next test covers a constant there.
        const usesConstant = isConstant && ways[0] !== 'new array';
        const result = act((s, text) => action(s, usesConstant ? constant : create(), text), name);
        expect(result).toBe(action(expected, create(), name));
      }
      expect(state()).toEqual(expected);
      expect(constant).toStrictEqual(create());
    },
  );

  test.prop([oneOf(stores), oneOf(stores)])(
    'a constant that is changed before it is stored passes no data to a later call',
    (first, second) => {
      const [constant, { act }] = [{ tags: [] as number[] }, actionsOn(initial())];
      const add = (way: keyof typeof stores, id: number) =>
        act((s) => {
          constant.tags.push(id);
          stores[way](s, id, constant);
        });
      add(first, 1);
      expect(() => add(second, 2)).toThrow('plainCopy');
    },
  );
});

describe('NaN', () => {
  const stores = {
    field: (s: Tree, n: number) => (s.n = n),
    array: (s: Tree, n: number) => s.list.push(n),
    'Map key': (s: Tree, n: number) => s.map.set(n, 1),
    'new object': (s: Tree, n: number) => (s.at = { inner: [n] }),
    'object that was just stored': (s: Tree, n: number) => ((s.at ??= {}).n = n),
  };
  const sources = {
    'missing field': (s: Tree): number => (s.points as number) + 5,
    literal: () => NaN,
    argument: (_s: Tree, given: number) => given,
    state: (s: Tree): number => s.readings[0] * 2,
  };
  const initial = (): Tree => ({ n: 0, list: [], map: new Map(), readings: [NaN] });

  test.prop([oneOf(stores), oneOf(sources)], often)(
    'an action can store NaN only if it has read one from the state',
    (store, source) => {
      const [expected, { act, state }] = [initial(), actionsOn(initial())];
      const action = (s: Tree, given: number) => void stores[store](s, sources[source](s, given));
      if (source === 'state') {
        act(action, NaN);
        action(expected, NaN);
      } else expect(() => act(action, NaN)).toThrow(/stores NaN.*store null/);
      expect(state()).toEqual(expected);
    },
  );
});
