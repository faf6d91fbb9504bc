import { KvStateMachine } from '@quorate/kv';
import { inMemory, RaftNode } from '@quorate/raft';
import { realClock } from '@quorate/raft/internals';
import { expect, it, onTestFinished, vi } from 'vitest';
import { FaultsService } from '../admin/faults-service.js';
import { nodeStatus } from '../observe/status/node-status.js';
import { TraceService } from '../observe/trace/trace-service.js';
import type { Principal } from '../requests/principal.js';
import { createServices } from '../services.js';
import { route } from './router.js';

const reader: Principal = { name: 'ray', owner: 'ray', role: 'reader', scope: null };
const writer: Principal = { name: 'wes', owner: 'wes', role: 'writer', scope: null };
const limited: Principal = { ...writer, scope: { read: ['a/'], write: ['a/'] } };

async function open(audit = vi.fn()) {
  const store = new KvStateMachine();
  const node = await RaftNode.open({ ...inMemory(), clock: realClock, stateMachine: store });
  onTestFinished(() => node.close());
  const services = createServices(node, store, {
    trace: new TraceService(node, 'run', { store }),
    faults: new FaultsService('n1', null),
    timing: node.status.timing,
    status: () => nodeStatus(node.status, store.size, null),
  });
  return (caller: Principal, at: string, json?: object) => {
    const [method = '', path = ''] = at.split(' ');
    const request = { method, path, query: {}, json };
    return route(services, { caller, headers: {}, audit }, request);
  };
}

it.each([
  ['PUT /kv/a', reader, 'needs-writer'],
  ['POST /snapshot', writer, 'needs-operator'],
  ['GET /log', limited, 'outside-limits'],
  ['PUT /kv/b', limited, 'outside-limits'],
  ['GET /metrics', writer, 'not-found'],
  ['GET /kv/%ff', writer, 'bad-request'],
])('refuses %s for %o with %s', async (at, caller, code) => {
  const ask = await open();
  await expect(ask(caller, at)).rejects.toMatchObject({ body: { code } });
});

it('lets a reader read in a batch or a transaction, but not write', async () => {
  const ask = await open();
  await ask(limited, 'PUT /kv/a%2F*');
  const [get, remove] = ['get', 'remove'].map((type) => ({ type, key: 'a/*' }));
  const refusal = { code: 'needs-writer' };
  expect(await ask(reader, 'POST /batch', { operations: [get, remove] })).toMatchObject({
    json: { results: [{ value: '' }, { error: refusal }] },
  });
  expect(await ask(reader, 'POST /txn', { then: [get] })).toMatchObject({ status: 200 });
  await expect(ask(reader, 'POST /txn', { then: [remove] })).rejects.toMatchObject({
    body: refusal,
  });
});

it("audits a rejected caller, an operator's call and what a service reports, but no other request", async () => {
  const audit = vi.fn();
  const ask = await open(audit);
  const keys = ['a', 'b'];
  for (const key of keys) await ask(writer, `PUT /kv/${key}`);
  await ask(writer, 'POST /txn', { then: keys.map((key) => ({ type: 'remove', key })) });
  await ask({ ...writer, role: 'operator' }, 'POST /snapshot');
  const error = await ask(writer, 'POST /snapshot').catch((thrown: unknown) => thrown);
  expect(audit.mock.calls).toEqual([[{ removedKeys: keys }], [{}], [{ error }]]);
});

it('takes a star in the path as a key', async () => {
  const ask = await open();
  await ask(writer, 'PUT /kv/*');
  expect(await ask(reader, 'GET /kv')).toMatchObject({ json: { items: [{ key: '*' }] } });
});

it('rejects a body that its route would ignore, but accepts an empty one', async () => {
  const send = await open();
  const fenced = send(writer, 'DELETE /kv/a', { lock: 'job', token: 1 });
  await expect(fenced).rejects.toMatchObject({ status: 400 });
  expect(await send(writer, 'DELETE /kv/a', {})).toMatchObject({ status: 200 });
});

it('stores JSON that is sent as a value, as the server does', async () => {
  const send = await open();
  await send(writer, 'PUT /kv/a', { b: 1 });
  expect(await send(writer, 'GET /kv/a')).toMatchObject({ body: '{"b":1}' });
});
