import { isDeepStrictEqual } from 'node:util';
import _ from 'lodash';
import { expect, test } from 'vitest';
import { plainCopy } from './values/plain-copy.js';
import { callsText, encodeCall } from './calls.js';
import { machineOf, Replicated } from './replicated.js';
import { open } from './test/cluster.js';
import { expectWarnings } from './test/warnings.js';

type Act<State> = (state: State, text: string) => unknown;
let lastName = 0;

/** A node with one action. Each has another name, because a process gives each warning once. */
async function start<State extends object>(initial: State, action: Act<State>) {
  const name = `act${++lastName}`;
  const warned = expectWarnings();
  const { state } = await open(new (Replicated(initial, { [name]: action }))());
  return {
    name,
    act: (text = '') => state[name]!(text),
    read: <T>(query: (all: State) => T) => state.read(query),
    all: () => state.read((all) => all),
    warnings: () => warned.mock.calls.map(([message]) => String(message)),
  };
}

test('libraries see the content of Maps and Sets, in an action and in a query', async () => {
  const doc = { tags: new Set([1]), parts: new Map([['a', new Set([2])]]) };
  const { act, read } = await start({ doc, copies: [] as unknown[] }, (s) => {
    s.doc.tags.add(3);
    // A second run must not depend on the error that asks for it.
    return _.attempt(() => s.copies.push(_.cloneDeep(s.doc)));
  });
  expect(await act()).toBe(1);
  expect(await read((s) => s.copies)).toEqual([{ ...doc, tags: new Set([1, 3]) }]);
  const compared = await read(({ doc: { tags, parts } }) => [
    isDeepStrictEqual(tags, parts.get('a')),
    isDeepStrictEqual(tags, new Set([3, 1])),
    isDeepStrictEqual(new Set([3, 1]), tags),
  ]);
  expect(compared).toEqual([false, true, true]);
});

test.each<[string, (map: Map<number, number>) => unknown]>([
  ['could not be cloned', (map) => structuredClone(map)],
  ['Use set() or add()', (map) => void Object.assign(map, { a: 1 })],
])('a Map that a library has inspected loses nothing silently: %s', async (message, mistake) => {
  const { act } = await start(new Map([[1, 2]]), (map) => _.size(map) && mistake(map));
  await expect(act()).rejects.toThrow(message);
});

test('plainCopy has the changes so far, and is independent of the state', async () => {
  const { act, all } = await start({ tags: new Set<number>() }, (s) => {
    s.tags.add(1);
    const copy = plainCopy(s);
    copy.tags.add(2);
    return structuredClone(copy).tags;
  });
  expect([await act(), await all()]).toEqual([new Set([1, 2]), { tags: new Set([1]) }]);
});

interface Tree {
  [name: string]: Tree;
}
const newObjects: [string, (state: Tree) => Tree][] = [
  ['an empty object', (s) => (s.page ??= {})],
  ['an object in a new object', (s) => (s.page ??= { words: {} }).words!],
  ['a chain of new objects', (s) => ((s.site ??= {}).page ??= {})],
];
const words = ['constructor', '__proto__', 'toString'];

test.each(newObjects)(
  'any text is a safe key in %s that the action has just stored',
  async (_name, place) => {
    const { act, read } = await start<Tree>({}, (s) => {
      const object = place(s);
      for (const word of words) (object[word] ??= {}).seen = {};
    });
    await act();
    expect(await read((s) => Object.entries(place(s)))).toEqual(
      words.map((word) => [word, { seen: {} }]),
    );
    expect(['seen' in {}, 'seen' in Object]).toEqual([false, false]);
  },
);

test.each(words)('the argument %s is a safe key in a new object that has fields', async (word) => {
  const { act, read } = await start<Record<string, Record<string, number>>>({}, (s, text) => {
    const counts = (s.page ??= { total: 1 });
    counts[text] = (counts[text] ?? 0) + 1;
  });
  await act(word);
  expect(await read((s) => Object.values(s.page!))).toEqual([1, 1]);
});

test.each([...words, 'valueOf'])(
  'an action that only looks for the argument %s in a new object with fields finds nothing',
  async (word) => {
    const seen = new Map<string, Act<Record<string, Record<string, number>>>>([
      [
        'a read',
        (s, text) => text.split(' ').some((each) => (s.prices = { tea: 3 })[each as 'tea']),
      ],
      ['in', (s, text) => text.split(' ').some((each) => each in (s.prices = { tea: 3 }))],
    ]);
    for (const [way, action] of seen) {
      const { act } = await start({}, action);
      expect([await act(word), await act(`the ${word} is late`)], way).toEqual([false, false]);
    }
  },
);

test.each(['Constructors', ...words])('a note keeps its exact title %s', async (title) => {
  const { act, all } = await start<Record<string, object>>({}, (s, text) =>
    _.cloneDeep((s.note = { text })),
  );
  expect([await act(title), await all()]).toEqual([{ text: title }, { note: { text: title } }]);
});

const texts = ['tea', 'the constructor of a class', 'hasOwnProperty', 'valueOf'];

test.each([...texts, '__proto__'])(
  'objects that an action has just stored have their methods beside the argument %j',
  async (text) => {
    const { act } = await start<Record<string, object>>({}, (s) =>
      [(s.empty = {}), (s.filled = { a: 1 })].map((object) => [
        // oxlint-disable-next-line no-prototype-builtins
        object.hasOwnProperty('a'),
        object.valueOf() === object,
        // This is how is-plain-obj recognises a plain object.
        Object.getPrototypeOf(Object.getPrototypeOf(object)) === null,
        object.constructor === Object,
      ]),
    );
    expect(await act(text)).toEqual([
      [false, true, true, false],
      [true, true, true, true],
    ]);
  },
);

test.each(words)('a new empty object lacks the word %s of a sentence', async (word) => {
  const { act } = await start<Tree>({}, (s, text) => {
    const banned = (s.page ??= {});
    return text.split(' ').some((each) => banned[each]);
  });
  expect(await act(`the ${word} is late`)).toBe(false);
});

test.each(['Constructors', 'a constructor', ...words])(
  'a note with the title %j equals its copy, also if the title is a key of a new index',
  async (text) => {
    const { act, read } = await start<Record<string, Record<string, unknown>>>({}, (s, title) => {
      const note = (s.note = { title });
      (s.index = {} as Record<string, unknown>)[title] = 1;
      return [isDeepStrictEqual(note, { title }), note.constructor.name];
    });
    expect(await act(text)).toEqual([true, 'Object']);
    expect(await read((s) => Object.keys(s.index!))).toEqual([text]);
  },
);

test.each(words)(
  'the argument %s leads from a new object with fields to no built-in object',
  async (word) => {
    const { act, read } = await start<Tree>({}, (s, text) => {
      const page: Tree = (s.page = { title: {} });
      (page[text] ??= {}).seen = {};
    });
    await act(word);
    expect(await read((s) => Object.keys(s.page!))).toEqual(['title', word]);
    expect('seen' in Reflect.get(Object.prototype, word === '__proto__' ? 'valueOf' : word)).toBe(
      false,
    );
  },
);

test.each(['Constructors', 'a constructor', ...words])(
  'the title %j changes nothing in what an action sees of its new objects',
  async (title) => {
    const { act } = await start<Record<string, object>>({}, (s, text) =>
      [(s.empty = {}), (s.note = { text })].map((object) => [
        _.isEqual(object, _.cloneDeep(object)),
        object.constructor === Object,
        object instanceof Object,
        Object.getPrototypeOf(object) === Object.prototype,
      ]),
    );
    expect(await act(title)).toEqual(await act('Tea'));
  },
);

test.each([...texts, ...words])(
  'a merge that asks for instanceof Object loses no field beside the argument %j',
  async (text) => {
    const merge = (target: Tree, source: Tree) => {
      for (const key in source) {
        if (!(target[key] instanceof Object)) target[key] = {};
        merge(target[key], source[key]!);
      }
    };
    const { act } = await start<Tree>({}, (s) => {
      const page: Tree = (s.page = {});
      merge(page, { style: { font: {} } });
      merge(page, { style: { colour: {} } });
      const own = [];
      for (const key in page.style) if (page.hasOwnProperty.call(page.style, key)) own.push(key);
      return own;
    });
    expect(await act(text)).toEqual(['font', 'colour']);
  },
);

test('a new object is plain for a check that walks to its last prototype', async () => {
  const { act } = await start<Tree>({}, (s) => {
    const page = (s.page = {});
    let last: unknown = page;
    while (Object.getPrototypeOf(last) !== null) last = Object.getPrototypeOf(last);
    return last === Object.getPrototypeOf(page);
  });
  expect(await act('')).toBe(true);
});

test.each(texts)(
  'a new object with fields keeps its prototype beside the argument %j',
  async (text) => {
    const { act } = await start({ doc: {} }, (s) =>
      isDeepStrictEqual((s.doc = { a: 1 }), { a: 1 }),
    );
    expect(await act(text)).toBe(true);
  },
);

test.each(words)(
  'an action that only looks for the argument %s in a new object finds nothing',
  async (word) => {
    const { act } = await start<Tree>({}, (s, text) => typeof (s.page ??= {})[text]);
    expect(await act(word)).toBe('undefined');
  },
);

test.each(['a.b.__proto__', 'a.valueOf.__proto__.__proto__'])(
  'the path %s does not reach Object.prototype in an action that inspects its new objects',
  async (path) => {
    const { act, read } = await start<Tree>({}, (s) => {
      let object = (s.root ??= {});
      if (!(object instanceof Object)) return;
      for (const name of path.split('.')) object = object[name] ??= {};
      object.seen = {};
    });
    await act();
    expect('seen' in {}).toBe(false);
    expect(await read((s) => 'root' in s)).toBe(true);
  },
);

test('an action that looks for a computed key in a new object can change no built-in object', async () => {
  const { act } = await start<Tree>({}, (s, text) => {
    const found = (s.page = {} as Tree)[atob(text)];
    if (found !== undefined) (found.prototype ?? found).seen = {};
    return found;
  });
  for (const word of words) expect(await act(btoa(word))).toBeUndefined();
  expect(['seen' in {}, 'seen' in Object]).toEqual([false, false]);
});

type Counts = Record<string, number>;

const numbers = () => ({
  stats: { total: 100 } as Counts,
  map: new Map<string, number>(),
  list: [1],
  pages: {} as Record<string, Counts>,
});
type Numbers = ReturnType<typeof numbers>;

test.each<[string, Act<Numbers>]>([
  ['in a field', (s) => ((s.stats.points! += 5), s.stats.points)],
  ['in a Map', (s) => void s.map.set('a', s.map.get('a')! + 1)],
  ['in an array', (s) => s.list[1]!++],
  ['for another field', (s) => (s.stats.twice = s.stats.points! * s.stats.total!)],
  ['of an argument', (s, text) => (s.stats.total! -= (text as unknown as Counts).amount!)],
  ['for a new object', (s) => (s.pages.a ??= { sum: s.stats.price! * 2 })],
  ['of an object stored empty', (s) => (s.pages.a ??= {}).views!++],
  ['of an object stored with fields', (s) => (s.pages.a ??= { size: 1 }).views!++],
])(
  'an action that computes NaN from a missing value %s fails, and rolls back',
  async (_, action) => {
    const { act, all } = await start(numbers(), (s, text) =>
      text === 'other' ? s.map.set('other', 1).size : (s.map.set('first', 1), action(s, text)),
    );
    await Promise.all([expect(act()).rejects.toThrow(/stores NaN.*Use a default/), act('other')]);
    expect(await all()).toEqual({ ...numbers(), map: new Map([['other', 1]]) });
  },
);

test.each<[string, Act<Numbers>]>([
  ['replaces', (s) => (s.stats.visits = ++s.stats.visits! || 1)],
  ['replaces in a new object', (s) => ((s.pages.a ??= {}).n = ++s.pages.a.n! || 1)],
])('an action can compute a NaN that it %s', async (_name, action) => {
  const { act } = await start(numbers(), action);
  await expect(Promise.all([act(), act()])).resolves.toHaveLength(2);
});

const newCart = () => ({
  items: [] as string[],
  notes: {} as Record<string, string>,
  tags: new Set<string>(),
  prices: new Map<string, number>(),
  at: new Date(0),
  flags: new Uint8Array(1),
});
type Cart = ReturnType<typeof newCart>;
type Carts = {
  byId: Record<string, Cart>;
  map: Map<string, Cart>;
  list: Cart[];
  shop?: Record<string, Cart>;
};
const noCarts: Carts = { byId: {}, map: new Map(), list: [] };

function fill(cart: Cart, user: string): Cart {
  cart.items.push(user);
  cart.notes[user] = user;
  cart.tags.add(user);
  cart.prices.set(user, 1);
  cart.at.setTime(cart.at.getTime() + 1);
  cart.flags[0]!++;
  return cart;
}

test.each<[string, (state: Carts, user: string, cart: Cart) => Cart]>([
  ['a field', (s, user, cart) => (s.byId[user] ??= cart)],
  ['a Map', (s, user, cart) => s.map.set(user, cart).get(user)!],
  ['an array', (s, _user, cart) => s.list[s.list.push(cart) - 1]!],
  ['a new object', (s, user, cart) => ((s.shop = {} as Carts['byId'])[user] ??= cart)],
  ['a shallow copy', (s, user, cart) => (s.byId[user] ??= { ...cart })],
])(
  'a constant that an action stores in %s and then changes stays as it was',
  async (_name, store) => {
    const emptyCart = newCart();
    const { act, warnings } = await start(noCarts, (s, user) => {
      const cart = fill(store(s, user, emptyCart), user);
      if (user === 'bad') throw new Error('refused');
      return cart;
    });
    await expect(act('bad')).rejects.toThrow('refused');
    for (const user of ['a', 'b']) expect(await act(user)).toEqual(fill(newCart(), user));
    expect([isDeepStrictEqual(emptyCart, newCart()), warnings()]).toEqual([true, []]);
  },
);

test.each<[string, (state: Carts, user: string, cart: Cart) => unknown]>([
  ['a field', (s, user, cart) => (s.byId[user] = cart)],
  ['a shallow copy', (s, user, cart) => (s.byId[user] = { ...cart })],
  ['a new array', (s, _user, cart) => (s.list = [...s.list]).push(cart)],
  [
    'a large change',
    (s, _user, cart) => s.list.push(...Array.from({ length: 1000 }, newCart), cart),
  ],
])(
  'an action fails if it changes a constant, and then stores it in %s, however much it has stored before',
  async (_name, store) => {
    const emptyCart = newCart();
    const { act, all } = await start(noCarts, (s, user) => {
      if (user === '') s.list = Array.from({ length: 500 }, newCart);
      else if (user === 'other') s.map.set(user, newCart());
      else store(s, user, fill(emptyCart, user));
    });
    for (const user of ['', 'ann']) await act(user);
    const before = await all();
    const fails = () => expect(act('bob')).rejects.toThrow(/outside the state.*plainCopy/);
    await Promise.all([fails(), act('other'), fails()]);
    expect(await all()).toEqual({ ...before, map: new Map([['other', newCart()]]) });
  },
);

test('a sealed constant can be stored until it has changed', async () => {
  const constant = Object.seal({ owner: '' });
  const { act } = await start({ list: [] as object[] }, (s, owner) => {
    s.list.push(Object.assign(constant, { owner }));
  });
  await Promise.all([act('ann'), act('ann')]);
  await expect(act('bob')).rejects.toThrow('plainCopy');
});

test('an action that returns a large collection of the state keeps its result, and gets one warning', async () => {
  const users = new Map<string, number>();
  const { name, act, warnings } = await start({ users }, (s, key) => s.users.set(key, 1));
  await act('a');
  expect(warnings()).toEqual([]);
  await act('b'.repeat(20_000));
  expect(await act('c')).toHaveProperty('size', 3);
  expect(warnings()).toEqual([expect.stringMatching(`${name} returns a large part.*braces`)]);
});

test('an action that returns a changed copy of the state also succeeds when it has nothing to do', async () => {
  const { act } = await start({ plan: 'free', secret: 'x' }, (s) => {
    if (s.plan !== 'pro') s.plan = 'pro';
    return { ...s, secret: '***' };
  });
  const shown = { plan: 'pro', secret: '***' };
  expect([await act(), await act()]).toEqual([shown, shown]);
});

test('a call in a call log keeps its effect, even one that an action may not have', () => {
  const act = (s: Record<string, Record<string, unknown>>, word: string) => {
    (s.stats!.refunds as number)++;
    s.stats!.inherits = (s.page = {} as Record<string, unknown>)[word] !== undefined;
  };
  const machine = machineOf(new (Replicated({ stats: {} }, { act }))());
  const data = Buffer.from(callsText([encodeCall('act', ['constructor'])]));
  machine.apply({ index: 1, term: 1, data });
  expect(machine.query((s) => s)).toEqual({ stats: { refunds: NaN, inherits: true }, page: {} });
});
