import { TimedStore } from '@quorate/kv/test/timed-store';
import { expect, it } from 'vitest';
import { LeaseService } from './lease-service.js';

it("a page of a scoped token's leases passes no lease of another owner", async () => {
  const store = new TimedStore();
  const owners = ['ann', 'an', undefined, 'ann', 'ann', 'anna', 'ann'];
  for (const owner of [...owners, ...Array<string>(500).fill('bob')]) {
    store.apply({ type: 'grant-lease', ttlMs: 1000, owner });
  }
  store.apply({ type: 'revoke-lease', lease: 4 });
  const scope = { read: [''], write: [''] };
  let checks = 0;
  const caller = {
    name: 'ann',
    role: 'writer',
    scope,
    get owner() {
      checks++;
      return 'ann';
    },
  } as const;
  for (const { machine } of [store, store.restored()]) {
    const kv = {
      read: <T>(_context: unknown, _options: unknown, query: () => T) => Promise.resolve(query()),
    };
    const service = new LeaseService({} as never, kv as never, machine);
    const context = { caller, headers: {} };
    const options = { forward: true, consistency: 'local', limit: 2 } as const;
    expect(await service.list(context, options)).toMatchObject({
      items: [{ id: 1 }, { id: 5 }],
      next: 5,
    });
    expect(await service.list(context, { ...options, after: 5 })).toMatchObject({
      items: [{ id: 7 }],
      next: null,
    });
  }
  expect(checks).toBeLessThan(50);
});
