import type { LockHolder } from '@quorate/contract';
import { type Route, routes } from '@quorate/services/routes';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { newLease, send } from './coordination-requests.js';
import { rawRequest } from './raw-request.js';

const form = 'application/x-www-form-urlencoded';
const json = 'application/json; charset=utf-8';

let node: HostedNode;
let lease: number;
/** Holds the lock `job`. The token 1 never does. */
let token: number;

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  node = cluster.nodes[0]!;
  lease = await newLease(node);
  return () => cluster[Symbol.asyncDispose]();
});

beforeEach(async () => {
  await success(send(node, 'PUT /kv/a', '1'));
  ({ token } = await success<LockHolder>(send(node, `POST /locks/job?lease=${lease}`)));
});

const sendAs = (type: string, line: string, body: string) =>
  send(node, line, body, { 'content-type': type });

describe.each([
  [form, (fields: object) => String(new URLSearchParams({ ...fields }))],
  [json, (fields: object) => JSON.stringify(fields)],
])('with a fence in a body of the type %s', (type, encode) => {
  it.each([
    'DELETE /kv/a',
    'DELETE /kv?key=a',
    'DELETE /kv?prefix=a',
    'POST /touch/a?ttlMs=600000',
    'POST /touch?key=a&ttlMs=600000',
  ])('%s succeeds only for the holder', async (line) => {
    await failure(sendAs(type, line, encode({ lock: 'job', token: 1 })), 409, 'lock-lost');
    await success(node.fetch('/kv/a'));
    await success(sendAs(type, line, encode({ lock: 'job', token })));
  });

  it.each(['DELETE /lock-holders/job', 'DELETE /lock-holders?name=job'])(
    '%s evicts only that holder',
    async (line) => {
      expect(await success(sendAs(type, line, encode({ token: 1 })))).toMatchObject({
        existed: false,
      });
      expect(await success(sendAs(type, line, encode({ token })))).toMatchObject({ existed: true });
    },
  );
});

it.each([
  ['the JSON types that /remove accepts', json, '{"lock":7,"token":"1"}'],
  ['the longest lock name', json, `{"lock":"${'\\u0061'.repeat(1024)}","token":1}`],
  ['64 KiB', json, '{"lock":"job","token":1}'.padStart(64 * 1024)],
])('the fence in a body with %s is honoured', async (_, type, body) => {
  await failure(sendAs(type, 'DELETE /kv/a', body), 409);
});

it.each([
  ['a mistyped field', form, 'lock=job&tokn=1'],
  ['an empty token', form, 'lock=job&token='],
  ['JSON from curl -d', form, '{"lock":"job","token":1}'],
  ["a batch's form of a fence", json, '{"fence":{"lock":"job","token":1}}'],
  ['only a lock', form, 'lock=job'],
  ['only a token', form, 'token=1'],
  ['an invalid token', form, 'lock=job&token=0'],
  ['two tokens', form, 'lock=job&token=1&token=2'],
  ['an empty lock name', form, 'lock=&token=1'],
  ['too long a lock name', form, `lock=${'x'.repeat(1025)}&token=1`],
  ['half a surrogate pair', json, '{"lock":"\\ud800","token":1}'],
  ['invalid JSON', json, '{'],
  ['another content type', 'text/plain', 'lock=job&token=1'],
  ['more than 64 KiB', form, 'lock=job&token=1'.padEnd(70_000, '1')],
])('a DELETE whose body has %s is rejected, and removes nothing', async (_, type, body) => {
  expect([400, 413, 415]).toContain((await sendAs(type, 'DELETE /kv/a', body)).status);
  await success(node.fetch('/kv/a'));
});

it.each([
  ['', json],
  ['{}', json],
  ['{}', form],
  ['{ }\n', 'text/plain'],
  ['null', json],
  ['[]', json],
  ['""', json],
  ['""', form],
])('the body %j of the type %s counts as none', async (body, type) => {
  expect(await success(sendAs(type, 'DELETE /kv/a', body))).toMatchObject({ existed: true });
});

it.each([
  ['POST /set', '{"key":"a","value":"b"}'],
  ['POST /join', '\n{ "nodeId": "n2", "raftPort": 9000 }'],
  ['POST /txn', '{"then":[]}'],
])('%s names the content type that its JSON lacks', async (line, body) => {
  expect((await failure(sendAs(form, line, body), 415)).message).toContain('application/json');
});

it('a body adds to the query, but cannot replace one of its parameters', async () => {
  await failure(sendAs(form, `DELETE /kv/a?lock=job&token=${token}`, 'token=1'), 400);
  await failure(sendAs(form, 'DELETE /kv/a?lock=job', 'token=1'), 409, 'lock-lost');
  await success(sendAs(form, 'POST /touch/a', 'ttlMs=500000'));
  expect((await node.fetch('/kv/a')).headers.has('quorate-ttl-ms')).toBe(true);
});

it.each(Object.values<Route>(routes).filter(({ takesValue }) => !takesValue))(
  '$at rejects an unknown field in its body',
  async ({ at }) => {
    const [method = '', path = ''] = at.replace(/\*|:\w+/, '9').split(' ');
    const body = '{"typo":1}';
    const headers = { 'content-type': json, 'content-length': String(body.length) };
    const answer = rawRequest(node.url, path, { method, headers, body });
    expect((await failure(answer, 400, 'bad-request')).message).toContain('typo');
  },
);

const fault = { peer: 'n2', direction: 'out', owner: 'ann', ttlMs: 1 };

it.each([
  ['/members/changes', { changes: [{ type: 'add', id: 'n2', address: '', typo: true }] }],
  ['/members/changes', { changes: [{ type: 'remove', id: 'n2', typo: 1 }] }],
  ['/faults', { ...fault, effect: { type: 'cut', typo: 1 } }],
])('POST %s rejects the nested unknown field in %j', async (path, body) => {
  expect((await failure(send(node, `POST ${path}`, body), 400)).message).toContain('typo');
});

it("a route that needs no token reads no more of a stranger's body than an empty one has", async () => {
  const body = '_='.padEnd(100, 'x');
  const headers = { 'content-type': form, 'content-length': String(body.length) };
  await failure(rawRequest(node.url, '/health/live', { headers, body }), 413);
});

it.each(['PUT /kv/a', 'POST /kv/a', 'PUT /kv?key=a', 'POST /set?key=a'])(
  '%s rejects a fragment with Content-Range, and keeps the value',
  async (line) => {
    const headers = { 'content-type': form, 'content-range': 'bytes 6-12/13' };
    const { message } = await failure(send(node, line, 'value=2', headers), 400, 'bad-request');
    expect(message).toContain('Content-Range');
    expect(await (await node.fetch('/kv/a')).text()).toBe('1');
  },
);

it('says to quote a number in JSON that is too large to arrive unchanged', async () => {
  const answer = sendAs(json, 'POST /set', '{"key":"id","value":1311768467463790321}');
  expect((await failure(answer, 400)).message).toContain('in quotes');
});

it('a value that looks like a fence is stored', async () => {
  await success(sendAs(form, 'PUT /kv/a', 'lock=job&token=1'));
  expect(await (await node.fetch('/kv/a')).text()).toBe('lock=job&token=1');
});
