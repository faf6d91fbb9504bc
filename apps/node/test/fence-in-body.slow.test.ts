import type { LockHolder } from '@quorate/contract';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { newLease, send } from './coordination-requests.js';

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
  ['other form fields', form, `lock=job&token=1&key=b&other=%ff${'&x'.repeat(200)}`],
  ['other JSON fields', json, '{"lock":"job","token":1,"other":[null,1.5]}'],
  ['the JSON types that /remove accepts', json, '{"lock":7,"token":"1"}'],
  ['the longest lock name', json, `{"lock":"${'\\u0061'.repeat(1024)}","token":1}`],
  ['8 KiB', json, '{"lock":"job","token":1}'.padStart(8192)],
])('the fence in a body with %s is honoured', async (_, type, body) => {
  await failure(sendAs(type, 'DELETE /kv/a', body), 409);
});

it.each([
  ['nothing', form, ''],
  ['only a lock', form, 'lock=job'],
  ['only a token', form, 'token=1'],
  ['an invalid token', form, 'lock=job&token=0'],
  ['two tokens', form, 'lock=job&token=1&token=2'],
  ['an empty lock name', form, 'lock=&token=1'],
  ['too long a lock name', form, `lock=${'x'.repeat(1025)}&token=1`],
  ['half a surrogate pair', json, '{"lock":"\\ud800","token":1}'],
  ['invalid JSON', json, '{'],
  ['null', json, 'null'],
  ['another content type', 'text/plain', 'lock=job&token=1'],
  ['a token that crosses the size limit', form, 'lock=job&token=11'.padStart(8193, '&')],
  ['40 MB', form, 'x'.repeat(40e6)],
])('a body with %s is ignored', async (_, type, body) => {
  expect(await success(sendAs(type, 'DELETE /kv/a', body))).toMatchObject({ existed: true });
});

it('a body neither completes nor replaces a fence in the query', async () => {
  await failure(sendAs(form, 'DELETE /kv/a?lock=job', `lock=job&token=${token}`), 400);
  await failure(sendAs(form, `DELETE /kv/a?token=${token}`, `lock=job&token=${token}`), 400);
  await success(sendAs(form, `DELETE /kv/a?lock=job&token=${token}`, 'lock=job&token=1'));
});

it('a value that looks like a fence is stored', async () => {
  await success(sendAs(form, 'PUT /kv/a', 'lock=job&token=1'));
  expect(await (await node.fetch('/kv/a')).text()).toBe('lock=job&token=1');
});
