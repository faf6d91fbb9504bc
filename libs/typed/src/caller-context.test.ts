import { AsyncLocalStorage } from 'node:async_hooks';
import { afterAll, expect, test } from 'vitest';
import { Replicated } from './replicated.js';
import { open, type TestReplica } from './test/cluster.js';

const tenant = new AsyncLocalStorage<string | undefined>();
afterAll(() => tenant.disable());

let callback: () => unknown;

class Account extends Replicated(
  { paid: 0 },
  { pay: (state) => ++state.paid, run: () => callback() },
) {}

const callers = Object.entries<(replica: TestReplica<Account>) => Promise<unknown>>({
  'an action': ({ state }) => state.run(),
  'an action with options': ({ state }) => state.with({ timeoutMs: 100_000 }).run(),
  'a query': ({ state }) => state.read(callback),
  'a local read': ({ node }) => node.read(callback, { consistency: 'local' }),
  'the callback of node.read': ({ node }) => node.read(callback),
});

test.each(callers)("%s runs in its caller's context, also in a batch", async (_, call) => {
  const replica = await open(new Account());
  await replica.state.pay();
  callback = () => tenant.getStore();
  const names = ['ann', 'ben', undefined, 'cleo'];
  expect(await Promise.all(names.map((name) => tenant.run(name, call, replica)))).toEqual(names);
});

test.each(callers)("%s does not pass an override's key to a nested action", async (_, call) => {
  class Overriding extends Account {
    override pay = () => call(replica).then(() => nested);
  }
  const replica: TestReplica<Account> = await open(new Overriding());
  await replica.node.barrier();
  const pay = (state: Account) => Account.prototype.pay.call(state);
  let nested: Promise<number>;
  callback = () => void (nested = pay(replica.state));
  expect(await replica.state.withKey('k').pay()).toBe(1);

  Object.assign(replica.state, { pay: () => pay(replica.state) });
  expect(await replica.state.withKey('k').pay()).toBe(2);
});
