import { encodeCommand, type KvCommand, KvStateMachine } from '@quorate/kv';
import { beforeEach, expect, it } from 'vitest';
import { StoreTrace } from './store-trace.js';

const isHidden = (name: string) => name.startsWith('hidden/');

let machine: KvStateMachine;
let trace: StoreTrace;
let index: number;

beforeEach(() => {
  [machine, trace, index] = [new KvStateMachine(), new StoreTrace(isHidden), 0];
  machine.watch(trace);
});

/** Returns the index of the entry. */
function apply(command: KvCommand): number {
  machine.apply({ index: ++index, term: 1, data: encodeCommand(command) });
  return index;
}

const set = (key: string, lease?: number) =>
  apply({ type: 'set', key, value: Buffer.from('v'), lease });
const grant = () => apply({ type: 'grant-lease', ttlMs: 5_000 });
const acquire = (name: string, lease: number, value: string) =>
  apply({ type: 'acquire', name, lease, request: 0, value: Buffer.from(value), waits: true });
const names = (...first: string[]) => ({ first, more: 0 });

it('any number of writes is one effect with three short names', () => {
  set('k'.repeat(500));
  for (let at = 0; at < 1_000; at++) set(`k${at}`);
  const first = [`${'k'.repeat(80)}…`, 'k0', 'k1'];
  expect(trace.take()).toEqual([{ type: 'set', names: { first, more: 998 } }]);
  expect(trace.take()).toEqual([]);
});

it('a lease that ends names its keys and the locks that it held, and then their next holder', () => {
  const [ann, bob] = [grant(), grant()];
  set('online/ann', ann);
  acquire('jobs', ann, 'ann');
  acquire('jobs', bob, 'bob');
  acquire('mail', bob, 'bob');
  acquire('mail', ann, 'ann');
  trace.take();
  apply({ type: 'revoke-lease', lease: ann });
  expect(trace.take()).toEqual([
    { type: 'lease-revoked', names: names('1'), keys: names('online/ann'), locks: names('jobs') },
    { type: 'lock', names: names('jobs'), holder: { lease: bob, value: 'bob' } },
  ]);
});

it('a new value of a lock and the revocation of an unknown lease have no effect', () => {
  const token = acquire('jobs', grant(), 'ann');
  trace.take();
  apply({ type: 'set-lock-value', name: 'jobs', token, value: Buffer.from('busy') });
  apply({ type: 'revoke-lease', lease: 99 });
  expect(trace.take()).toEqual([]);
});

it('hidden keys, their locks and their leases take no place of other names', () => {
  const [worker, shared] = [grant(), grant()];
  acquire('hidden/worker', worker, '');
  for (const key of ['hidden/1', 'hidden/2', 'hidden/3', 'own']) set(key, shared);
  for (const lease of [worker, shared, grant()]) apply({ type: 'revoke-lease', lease });
  expect(trace.take()).toEqual([
    { type: 'set', names: names('own') },
    { type: 'lease-revoked', names: names('2'), keys: names('own'), locks: names() },
  ]);
});
