import type { Operation } from './operations.js';

// Makes the requests for a route from its description, with a name of the test's choice at each place that takes one.

/** Called for each place of a key, lock, state or prefix. Returns the name to send there. */
export type Naming = (use: 'read' | 'write', kind: 'name' | 'prefix' | 'state') => string;

export interface Inputs {
  readonly name: Naming;
  readonly lease: number;
  /** Holds the lock that has the name of a key. */
  readonly fencingToken: number;
}

/** Parameters that have no effect on what a request selects. Only random combinations have them. */
const plain = {
  _: 1,
  forward: true,
  consistency: 'local',
  maxStaleMs: 5000,
  minIndex: 1,
  limit: 2,
};

/** The parameters of each request: the required ones with each other one, and a random combination. */
export function variantsOf({ parameters }: Operation, random: () => number): string[][] {
  const inQuery = parameters.filter((one) => one.in === 'query');
  // Without `waitMs`, a request for a held lock would not end.
  const isNeeded = (one: (typeof inQuery)[number]) => one.required || one.name === 'waitMs';
  const needed = inQuery.filter(isNeeded).map(({ name }) => name);
  const optional = inQuery.filter((one) => !isNeeded(one)).map(({ name }) => name);
  const singles = optional
    .filter((name) => !(name in plain))
    .map((name) => (name === 'lock' && optional.includes('token') ? [name, 'token'] : [name]));
  const bases = optional.includes('prefix') ? [needed, [...needed, 'prefix']] : [needed];
  return [
    ...bases.flatMap((base) => [[], ...singles].map((more) => [...new Set([...base, ...more])])),
    [...needed, ...optional.filter(() => random() < 0.3)],
  ];
}

export function requestTo(operation: Operation, parameters: readonly string[], inputs: Inputs) {
  const { method, route } = operation;
  const use = operation['x-role'] === 'reader' ? 'read' : 'write';
  const values: Record<string, () => string | number | boolean> = {
    ...constants(plain),
    ...constants({ all: true, count: true, keysOnly: true, keepTtl: true, contents: true }),
    ...constants({ delimiter: '/', contains: 'E', after: 1, path: '', start: 0, from: 1 }),
    ...constants({ ttlMs: 3_600_000, waitMs: 0, reverse: true, request: 0, value: 'changed' }),
    ...constants({ id: inputs.lease, lease: inputs.lease, token: inputs.fencingToken }),
    key: () => inputs.name(use, 'name'),
    name: () => inputs.name(use, route.startsWith('/states') ? 'state' : 'name'),
    prefix: () => inputs.name(use, 'prefix'),
    lock: () => inputs.name('read', 'name'),
  };
  const valueOf = (name: string) => {
    const value = values[name]?.() ?? (operation['x-limited'] === 'checked' ? null : 1);
    if (value === null) throw new Error(`Add a value for the parameter '${name}' of ${route}.`);
    return encodeURIComponent(value);
  };
  const path = route.replace(/{(\w+)}/, (_, name: string) => valueOf(name));
  const query = parameters.map((name) => `${name}=${valueOf(name)}`).join('&');
  return { method, path: `${path}?${query}`, body: bodyOf(operation, inputs) };
}

function constants<T>(values: Record<string, T>): Record<string, () => T> {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, () => value]));
}

function bodyOf(operation: Operation, inputs: Inputs): object | undefined {
  const { route, requestBody } = operation;
  if (route === '/txn') return transaction(inputs);
  if (route === '/batch') return batch(inputs);
  if (route === '/leases/renew') return { ids: [inputs.lease] };
  const isJson = Object.keys(requestBody?.content ?? {}).join() === 'application/json';
  if (isJson && operation['x-limited'] === 'checked') throw new Error(`Add a body for ${route}.`);
  return undefined;
}

function transaction({ name, lease, fencingToken: token }: Inputs) {
  const [read, written] = [() => name('read', 'name'), () => name('write', 'name')];
  const branch = () => [
    { type: 'get', key: read() },
    { type: 'set', key: written(), value: '1', lease },
    { type: 'increment', key: written() },
    { type: 'touch', key: written(), ttlMs: 3_600_000 },
    { type: 'remove', key: written() },
  ];
  const conditions = [{ exists: true }, { index: 1 }, { value: '1' }, { atLeast: 1 }];
  return {
    if: [...conditions.map((one) => ({ key: read(), ...one })), { lock: read(), token }],
    then: branch(),
    else: branch(),
  };
}

function batch(inputs: Inputs) {
  const { name, lease, fencingToken: token } = inputs;
  const write = () => ({
    key: name('write', 'name'),
    fence: { lock: name('read', 'name'), token },
  });
  const get = () => ({ type: 'get', key: name('read', 'name') });
  return {
    operations: [
      get(),
      { ...get(), ifMatch: 1 },
      { type: 'set', ...write(), value: 'changed', ifMatch: '*' },
      { type: 'touch', ...write(), lease },
      { type: 'remove', ...write() },
      { type: 'txn', if: [{ key: name('read', 'name'), exists: true }], then: [get()] },
      { type: 'txn', else: [{ type: 'remove', key: name('write', 'name') }] },
    ],
  };
}
