/* oxlint-disable typescript/no-unsafe-assignment, typescript/no-unsafe-call, typescript/no-unsafe-member-access, typescript/no-unsafe-return -- The actions build states of any shape. */
import { fc, test } from '@quorate/test-kit/properties';
import { expect, onTestFinished } from 'vitest';
import { Replicated } from '../replicated.js';
import { open } from '../test/cluster.js';
import { actionsOn, type Tree } from '../test/run-action.js';

function setPath(root: Tree, path: readonly string[]): void {
  let object = root;
  for (const name of path.slice(0, -1)) object = object[name] ??= {};
  object[path.at(-1)!] = true;
}

/** Object spread and `Object.fromEntries` define fields, so this tree is right for any key. */
const treeOf = (path: readonly string[]) =>
  path.reduceRight<unknown>((inner, name) => ({ [name]: inner }), true);

const builtIns = [
  Object,
  Function,
  Array,
  Map,
  Object.keys,
  Reflect.get(Function.prototype, 'bind'),
]
  .flatMap((one) => [one, one.prototype as object | undefined])
  .concat(Object.getOwnPropertyNames(Object.prototype).map((name) => ({})[name as never]))
  .filter((one) => one !== undefined);
const pictureOfBuiltIns = () =>
  builtIns.flatMap((one) => [
    Reflect.getPrototypeOf(one),
    ...Object.entries(Object.getOwnPropertyDescriptors(one)).flatMap(([name, { value }]) => [
      name,
      value as unknown,
    ]),
  ]);
function expectBuiltIns(before: readonly unknown[]): void {
  expect(pictureOfBuiltIns().filter((item, at) => item !== before[at])).toEqual([]);
}

/** Each creates a `{}` if it is missing, and returns it. */
const guarded: Record<string, (state: Tree) => Tree> = {
  'the state': (s) => (s.at ??= {}),
  'a new object with fields': (s) => ((s.at ??= { id: 1 }).inner ??= {}),
  'a new object in a new object': (s) => (((s.at ??= { id: 1 }).a ??= { id: 2 }).b ??= {}),
  'a new array': (s) => ((s.at ??= [])[0] ??= {}),
  'a new Map': (s) => (s.at ??= new Map()).getOrInsert(1, {}),
  'an array in a new Map': (s) => ((s.at ??= new Map()).getOrInsertComputed(1, () => [])[0] ??= {}),
};
const unguarded: Record<string, (state: Tree) => Tree> = {
  'an existing field of a new object': (s) => ((s.at ??= { inner: null }).inner ??= {}),
  'a local variable': () => ({}),
  'a local array': () => [],
};

const first = fc.constantFrom('__proto__', 'constructor', 'toString', 'valueOf');
const later = fc.constantFrom('__proto__', 'constructor', 'prototype', 'keys', 'bind', 'isAdmin');
const paths = fc
  .tuple(first, fc.array(later, { minLength: 1, maxLength: 3 }))
  .map(([name, rest]) => [name, ...rest]);

for (const [name, place] of Object.entries(guarded)) {
  test.prop([paths])(`a path from the arguments is stored in a {} in ${name}`, (path) => {
    const before = pictureOfBuiltIns();
    const { act, state } = actionsOn<Tree>({});
    act((s, given) => setPath(place(s), given), path);
    expectBuiltIns(before);
    expect(JSON.stringify(place(state()))).toBe(JSON.stringify(treeOf(path)));
  });

  test(`a decoded __proto__ is stored in a {} in ${name}`, () => {
    const { act, state } = actionsOn<Tree>({});
    act((s, text) => setPath(place(s), [atob(text), 'isAdmin']), btoa('__proto__'));
    expect([Object.keys(place(state())), 'isAdmin' in {}]).toEqual([['__proto__'], false]);
  });
}

for (const [name, place] of Object.entries(unguarded)) {
  test.prop([paths])(
    `no path from the arguments changes a built-in object from ${name}`,
    (path) => {
      const before = pictureOfBuiltIns();
      try {
        actionsOn<Tree>({}).act((s, given) => setPath(place(s), given), path);
      } catch (error) {
        expect(error).toBeInstanceOf(TypeError);
      }
      expectBuiltIns(before);
    },
  );

  test.each(['__proto__.isAdmin', '__proto__.toString', 'constructor.prototype.isAdmin'])(
    `an action fails and is undone if the decoded path %s leaves ${name}`,
    (path) => {
      const before = pictureOfBuiltIns();
      const { act, state } = actionsOn<Tree>({ n: 0 });
      const action = (s: Tree, text: string) => {
        s.n++;
        setPath(place(s), atob(text).split('.'));
      };
      expect(() => act(action, btoa(path))).toThrow(/built-in object.*undone.*Map/);
      expectBuiltIns(before);
      expect(state()).toEqual({ n: 0 });
    },
  );
}

test.each(['__proto__.isAdmin', 'constructor.keys'])(
  'of concurrent calls, only the one with the decoded path %s fails, and none sees its change',
  async (path) => {
    const actions = {
      set: (_s: Tree, text: string) => setPath({}, atob(text).split('.')),
      look: (s: Tree, note: string) => [(s.note = note), 'isAdmin' in {}, typeof Object.keys],
    };
    const { state } = await open(new (Replicated<Tree, typeof actions>({}, actions))());
    const [, ...seen] = await Promise.all([
      expect(state.set(btoa(path))).rejects.toThrow('built-in object'),
      state.look('tea'),
      state.look('valueOf'),
    ]);
    expect(seen).toEqual([
      ['tea', false, 'function'],
      ['valueOf', false, 'function'],
    ]);
  },
);

test('an action keeps what the application has added to a built-in object', () => {
  actionsOn({ n: 0 }).act((s) => s.n++);
  Reflect.set(Object, 'polyfill', 1);
  onTestFinished(() => void Reflect.deleteProperty(Object, 'polyfill'));
  actionsOn({ n: 0 }).act((s) => s.n++);
  expect(Reflect.get(Object, 'polyfill')).toBe(1);
});
