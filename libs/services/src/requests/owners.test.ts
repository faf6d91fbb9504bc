import type { KvCommand, KvResult } from '@quorate/kv';
import { text } from '@quorate/kv/test/machine';
import { TimedStore } from '@quorate/kv/test/timed-store';
import { RaftError, type RaftNode } from '@quorate/raft';
import { expect, it, vi } from 'vitest';
import { writeEnding } from '../coordination/write-ending.js';
import { LeaseService } from '../coordination/lease-service.js';
import { KvService } from './kv-service.js';
import { Owners, ownKey } from './owners.js';

const scope = { read: [''], write: [''] };
const ann = { name: 'ann', role: 'writer', owner: 'ann', scope } as const;
const options = { forward: true };
const grant = (owner: string) => ({ type: 'grant-lease', ttlMs: 1000, owner }) as const;

/** A node that applies these commands only when a read makes it catch up. */
function behind(...missed: KvCommand[]) {
  const store = new TimedStore();
  const features = { has: vi.fn(), require: vi.fn(), status: { enabled: [], waiting: [] } };
  const node = {
    features,
    findSession: () => undefined,
    get marks() {
      return { applied: store.index, last: 0, lastTerm: 0, durable: 0, commit: 0 };
    },
    read: <T>(query: () => T) => {
      for (const command of missed.splice(0)) store.apply(command);
      return Promise.resolve(query());
    },
  };
  return { store, features, owners: new Owners(node, store.machine) };
}

it('a node that is behind learns the owner of a lease before it decides', async () => {
  const renewal = { type: 'renew-lease', lease: 1 } as const;
  await behind(grant('ann')).owners.checkWrite(ann, renewal, options);
  await expect(behind(grant('bob')).owners.checkWrite(ann, renewal, options)).rejects.toMatchObject(
    {
      status: 403,
    },
  );
});

it.each<[string, KvCommand, number?]>([
  ['lease-not-found', { type: 'revoke-lease', lease: 1 }],
  ['lock-lost', { type: 'set-lock-value', name: 'job', token: 1, value: text('') }],
  ['session-expired', { type: 'remove', key: 'a' }, 1],
])('an id that another name could still get is refused with %s', async (code, command, id) => {
  const session = id === undefined ? undefined : { id, sequence: 1, acknowledgedBelow: 1 };
  await expect(
    behind().owners.checkWrite(ann, command, { ...options, session }),
  ).rejects.toMatchObject({
    body: { code },
  });
});

it('a grant that is repeated at a node that learns of the feature late gets its first answer', async () => {
  const { store, features, owners } = behind();
  const reused = new RaftError('key-reused', '', { outcome: 'not-applied', retryable: false });
  features.has.mockReturnValueOnce(false).mockReturnValue(true);
  const write = vi.fn().mockRejectedValueOnce(reused).mockResolvedValue({ id: 1 });
  const leases = new LeaseService({} as never, { owners, write, read: vi.fn() }, store.machine);
  const context = { caller: { ...ann, scope: null }, headers: { 'idempotency-key': 'once' } };
  expect(await leases.grant(context, { ...options, ttlMs: 1000 })).toEqual({ id: 1 });
  expect(write).toHaveBeenLastCalledWith(context, grant('ann'), { ...options, key: 'once' });
});

it('the owner is reported when it is unknown whether its lease has ended', async () => {
  const store = new TimedStore();
  store.apply(grant('bob'));
  const lost = new RaftError('no-leader', '', { outcome: 'unknown', retryable: true });
  const [kv, audit] = [{ write: () => Promise.reject(lost) }, vi.fn()];
  const revoke = { type: 'revoke-lease', lease: 1 } as const;
  const context = { caller: undefined, headers: {}, audit };
  const ending = writeEnding(kv, store.machine.store, context, revoke, options);
  await expect(ending).rejects.toBe(lost);
  expect(audit).toHaveBeenCalledWith({ owner: 'bob', error: lost });
});

it('the idempotency key of a scoped token stays as it is stored, and no other pair imitates it', () => {
  const stored = ownKey('a:b', ann);
  expect(stored).toBe('\x01Z7pxlxOl1TR3C7Er0bydt4SA6IQDDAlMezeI4pH8d9A=');
  expect(ownKey('b', { ...ann, owner: 'ann:a' })).not.toBe(stored);
  expect(ownKey(stored, { ...ann, owner: 'bob' })).not.toBe(stored);
});

it.each([
  [['command-lists'], undefined],
  [['command-lists', 'key-owners'], 'ann'],
])(
  'with the features %j, an idempotency key counts for %s, alone and in a batch',
  async (enabled, keyOwner) => {
    const propose = vi.fn().mockResolvedValue({ index: 1, term: 1, result: {} });
    const features = { has: (name: string) => enabled.includes(name) };
    const node = { propose, features } as unknown as RaftNode<KvResult>;
    const { machine } = new TimedStore();
    const kv = new KvService(node, machine, { traceWrite: vi.fn() }, { heartbeatMs: 1 });
    const context = { caller: { ...ann, scope: null }, headers: { 'idempotency-key': 'once' } };
    await kv.remove(context, 'a', options);
    await kv.remove(context, 'a', options, {
      ...options,
      key: 'once',
      lists: kv.writeLists(options),
    });
    expect(propose.mock.calls).toMatchObject([1, 2].map(() => [{}, { key: 'once', keyOwner }]));
  },
);
