import { type Selection, selects, type WatchEvent } from '@quorate/contract';
import { fc, test } from '@quorate/test-kit/properties';
import { expect } from 'vitest';
import { WatchedStore } from './test/watched-store.js';

const USERS = 3;

const name = (minLength: number) =>
  fc.string({ unit: fc.constantFrom('a', 'b', 'é'), minLength, maxLength: 2 });
const selections = fc.record({
  prefix: fc.array(name(0), { maxLength: 2 }),
  key: fc.array(name(1), { maxLength: 3 }),
  lock: fc.constant([]),
});
const action = fc.oneof(
  { weight: 6, arbitrary: fc.constant('set') },
  { weight: 5, arbitrary: fc.constant('read') },
  { weight: 4, arbitrary: fc.constantFrom('clear', 'tick', 'turn', 'resume', 'restart') },
);
const runs = fc.array(fc.tuple(action, name(1), fc.nat(USERS - 1)), {
  minLength: 150,
  maxLength: 200,
});
const limits = fc.record({
  historyBytes: fc.integer({ min: 0, max: 12_000 }),
  backlogBytes: fc.integer({ min: 4000, max: 16_000 }),
  pieceLength: fc.constantFrom(1, 150, 1000),
});

/** The index of the latest write of each key. */
type State = [key: string, index: number][];

/** A slow reader with all its streams so far. */
class User {
  readonly #streams: ReturnType<WatchedStore['open']>[] = [];

  constructor(
    private readonly store: WatchedStore,
    readonly selection: Selection,
  ) {}

  get events() {
    return this.#streams.flatMap(({ events }) => events).filter((event) => event.type !== 'end');
  }

  /** Takes one piece, or resumes if the stream has ended. */
  read(): void {
    const stream = this.#streams.at(-1);
    if (stream?.isEnded === false) stream.watch.drained();
    else this.open();
  }

  open(after = this.events.at(-1)?.index ?? null): void {
    this.close();
    try {
      this.#streams.push(this.store.openLater(this.selection, after, false));
    } catch (error) {
      expect(error).toMatchObject({ status: 429 });
    }
  }

  /** Reads until it has `progress` at the latest index. */
  finish(): void {
    for (let round = 0; round < 4; round++) {
      this.store.tick(10_000);
      this.read();
      this.store.readAll(this.#streams.at(-1)!);
    }
  }

  close(): void {
    this.#streams.at(-1)?.watch.close();
    this.#streams.at(-1)?.end();
  }
}

test.prop([fc.array(selections, { minLength: USERS, maxLength: USERS }), runs, limits])(
  'slow readers with little memory get each change once and in order, or a reset with the state at its index',
  (selected, steps, small) => {
    const store = new WatchedStore(small);
    const users = selected.map((selection) => new User(store, selection));
    const states: State[] = [[]];
    for (const [step, key, at] of steps) {
      const user = users[at]!;
      if (step === 'set') store.set(key);
      else if (step === 'clear') store.apply({ type: 'remove-prefix', prefix: key, limit: 9 });
      else if (step === 'tick') store.tick(5000);
      else if (step === 'resume') user.open();
      else if (step === 'restart') user.open(null);
      else if (step === 'read') user.read();
      if (step === 'read' || step === 'turn') store.send();
      states[store.index] = Array.from(store.machine.keys.entries(), ([one, { index }]) => [
        one,
        index,
      ]);
    }
    for (const user of users) {
      user.finish();
      const own = states.map((state) => state.filter(([key]) => selects(user.selection, { key })));
      expectToFollow(user.events, own);
      user.close();
    }
    expect(store.budget.usedBytes).toBe(0);
  },
);

function expectToFollow(events: Exclude<WatchEvent, { type: 'end' }>[], states: State[]): void {
  const textOf = (state: Iterable<State[number]>) => [...state].map(String).sort().join(' ');
  const texts = states.map(textOf);
  let mirror = new Map<string, number>();
  let cursor = 0;
  for (const event of events) {
    expect(event.index).toBeGreaterThanOrEqual(event.type === 'change' ? cursor + 1 : cursor);
    if (event.type === 'reset') {
      expect(event.items.map(({ key, index }) => [key, index])).toEqual(states[event.index]);
      mirror = new Map(states[event.index]);
    } else {
      const skipped = texts.slice(cursor, event.index).filter((text) => text !== texts[cursor]);
      expect(skipped).toEqual([]);
    }
    const changes = event.type === 'change' ? event.changes : [];
    for (const change of changes) {
      if (change.type === 'set') mirror.set(change.key, change.index);
      else if (change.type === 'remove') expect(mirror.delete(change.key)).toBe(true);
    }
    const keys = changes.map((change) => ('key' in change ? change.key : ''));
    expect(keys).toEqual([...new Set(keys)].sort());
    cursor = event.index;
    expect(textOf(mirror)).toBe(texts[cursor]);
  }
  expect(cursor).toBe(states.length - 1);
}
