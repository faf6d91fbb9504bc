import { KeyList } from '@quorate/contract';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { rawRequest } from './raw-request.js';

const form = 'application/x-www-form-urlencoded';
const json = 'application/json; charset=utf-8';

let cluster: Cluster<HostedNode>;
let node: HostedNode;

beforeAll(async () => {
  cluster = await Cluster.start(HostedNode, 1);
  node = cluster.nodes[0]!;
});

afterAll(() => cluster[Symbol.asyncDispose]());

const post = (path: string, body: string | Uint8Array<ArrayBuffer>, type: string) =>
  node.fetch(path, { method: 'POST', body: new Blob([body], { type }) });

it.each([
  ['True', false],
  ['TRUE', false],
  ['False', true],
])('a boolean parameter can be written as %s', async (keysOnly, hasValue) => {
  await success(node.fetch('/set?key=python&value=1'));
  const { items } = await success<KeyList>(node.fetch(`/kv?prefix=python&keysOnly=${keysOnly}`));
  expect(items.map((item) => 'value' in item)).toEqual([hasValue]);
});

describe('the parameters of a short form', () => {
  it.each([
    ['query and body together', '?key=7', 'value=1+2%2F', form, '1 2/'],
    ['numbers and booleans in JSON', '', '{"key":7,"value":true}', json, 'true'],
    ['a name without a value', '?key=7&value', '', '', ''],
  ])('are read from %s', async (_, query, body, type, value) => {
    await success(post(`/set${query}`, body, type));
    const answer = await post('/get', 'key=7', form);
    expect([answer.status, await answer.text()]).toEqual([200, value]);
  });

  it.each([
    ['value=%ff', form, 400, "'value' is not percent-encoded"],
    ['value=%e', form, 400, "'value' is not percent-encoded"],
    ['value=1&key=b', form, 400, "'key' is given twice"],
    ['&'.repeat(100), form, 400, 'more than 100 fields'],
    [new Uint8Array([0xff]), form, 400, 'not valid UTF-8'],
    ['{"value":[1]}', json, 400, "'value' is not"],
    ['{"value":1.50}', json, 400, "'value' is not"],
    ['{"value":"\\ud800"}', json, 400, "'value' is not"],
    ['{"value":"a","ttl":60}', json, 400, "no parameter 'ttl'"],
    ['["value"]', json, 400, 'must be a JSON object'],
    ['value=a', 'text/plain', 415, 'in the query'],
    ['value=a', '', 415, 'in the query'],
  ])('%s of the type "%s" are refused with %i: %s', async (body, type, status, message) => {
    expect((await failure(post('/set?key=a', body, type), status)).message).toContain(message);
  });
});

describe('a JSON body', () => {
  it.each([
    ['a wrong field', '{"address":6}', 'address: '],
    ['a list', '[]', 'the body: '],
    ['half an object', '{', 'not valid JSON'],
    ['nothing', '', 'not valid JSON'],
    ['too many levels', '['.repeat(20), 'too complex'],
    ['too many values', `[${'1,'.repeat(1000)}1]`, 'too complex'],
  ])('with %s is refused with the reason, and the audit logs it', async (_, body, message) => {
    const logged = () => node.output.split('POST /probe: 400 bad-request').length;
    const before = logged();
    expect((await failure(post('/probe', body, json), 400)).message).toContain(message);
    expect(logged()).toBe(before + 1);
  });

  it('with another content type is refused', async () => {
    await failure(post('/probe', '{}', 'text/plain'), 415);
  });
});

it('a key in a path is decoded once, and is not normalized', async () => {
  for (const sent of ['%25', '%2541', '/a', 'a+b', 'a/../b', 'a;b=1']) {
    await success(rawRequest(node.url, `/kv/path/${sent}`, { method: 'PUT' }));
  }
  const { items } = KeyList.parse(await success(node.fetch('/kv?prefix=path/')));
  expect(items.map(({ key }) => key.slice(5))).toEqual([
    '%',
    '%41',
    '/a',
    'a+b',
    'a/../b',
    'a;b=1',
  ]);
});

it('HEAD changes nothing with another spelling of a path either', async () => {
  const answer = await rawRequest(node.url, '/%73et?key=a&value=1', { method: 'HEAD' });
  expect([answer.status, answer.headers.get('allow')]).toEqual([405, 'GET, POST']);
});

it('the metrics count the answers for all keys under one route', async () => {
  await failure(node.fetch('/kv/none'), 404);
  expect(await (await node.fetch('/metrics')).text()).toContain(
    'requests_total{route="/kv/*",status="4xx"} 1\n',
  );
});
