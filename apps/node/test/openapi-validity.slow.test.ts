import type { OpenAPIObject } from '@nestjs/swagger';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { isDeep } from '@quorate/test-kit/properties';
import { Ajv } from 'ajv';
import formats from 'ajv-formats';
import { beforeAll, expect, it } from 'vitest';
import { newLease, send } from './coordination-requests.js';

let node: HostedNode;
let document: OpenAPIObject;

const ajv = formats.default(new Ajv());

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1, { QUORATE_CHAOS: 'on' });
  node = cluster.nodes[0]!;
  document = await success(node.fetch('/openapi.json'));
  // Ajv does not check what is below an unknown keyword such as `components`. The second test does that.
  ajv.addVocabulary(Object.keys(document));
  ajv.addSchema(document, 'api');
  return () => cluster[Symbol.asyncDispose]();
});

/** Asserts that the document allows this value in an answer of the route. */
function expectDocumented(value: unknown, line: string, status: number, type: string): void {
  const [method, route] = line.split(/[ ?]/) as [string, string];
  const steps = ['paths', route, method.toLowerCase(), 'responses', `${status}`, 'content', type];
  const pointer = steps.map((step) => step.replaceAll('/', '~1')).join('/');
  const validate = ajv.getSchema(`api#/${pointer}/schema`)!;
  expect(validate(value), `${line}: ${ajv.errorsText(validate.errors)}`).toBe(true);
}

it.runIf(isDeep)("the document passes the recommended rules of Redocly's linter", async () => {
  const { createConfig, lintFromString } = await import('@redocly/openapi-core');
  const config = await createConfig({
    extends: ['recommended'],
    // zod writes an `allOf` of one schema for an optional reference, which is correct.
    rules: { 'no-illogical-composition-keywords': 'off' },
  });
  const problems = await lintFromString({ source: JSON.stringify(document), config });
  expect(problems.map(({ message, location }) => `${location[0]?.pointer}: ${message}`)).toEqual(
    [],
  );
});

it.runIf(isDeep)('every schema of the document compiles in Ajv', () => {
  const schemas = new Set(
    Object.values(document.components!.schemas!).map((s) => JSON.stringify(s)),
  );
  JSON.stringify(document.paths, (name, value: unknown) => {
    if (name === 'schema') schemas.add(JSON.stringify(value));
    return value;
  });
  expect(schemas.size).toBeGreaterThan(100);
  for (const text of schemas) {
    const schema = JSON.parse(text.replaceAll('"#/', '"api#/')) as object;
    expect(() => ajv.compile(schema), text).not.toThrow();
  }
});

it('the answers and errors of a node fit the document', async () => {
  const lease = await newLease(node);
  const reads = ['a', 'missing'].map((key) => ({ type: 'get', key }));
  const requests: [line: string, status: number, body?: string | object][] = [
    ['PUT /kv?key=a', 200, '1'],
    ['GET /kv?key=missing', 404],
    ['GET /kv?limit=0', 400],
    ['GET /kv?prefix=', 200],
    ['POST /txn', 200, { then: reads }],
    ['POST /batch', 200, { operations: [...reads, { type: 'remove', key: 'a', ifMatch: 1 }] }],
    [`POST /locks?name=a&lease=${lease}`, 200],
    ...['locks', 'leases', 'usage', 'limits', 'status', 'members', 'access', 'log', 'faults'].map(
      (route): [string, number] => [`GET /${route}`, 200],
    ),
  ];
  for (const [line, status, body] of requests) {
    const answer = await send(node, line, body);
    expect(answer.status, line).toBe(status);
    expectDocumented(await answer.json(), line, status, 'application/json');
  }
});

// This test comes last, because it stops the node to get the event `end`.
it('each kind of watch event fits the document, and an incomplete event does not', async () => {
  const { index } = await success<{ index: number }>(send(node, 'PUT /kv/w/old', '1'));
  const watch = 'GET /watch?prefix=w/&lock=w';
  const streams = [await send(node, watch), await send(node, `${watch}&after=${index}`)];
  const lease = await newLease(node);
  await success(send(node, `PUT /kv/w/new?lease=${lease}`, '2'));
  await success(send(node, `POST /locks/w?lease=${lease}`));
  await success(send(node, 'DELETE /kv/w/old'));
  await success(send(node, `DELETE /leases/${lease}`));
  const texts = Promise.all(streams.map((stream) => stream.text()));
  await node.stop();

  // The data of an event can have several lines.
  const events = (await texts)
    .flatMap((text) => text.split('\n\n'))
    .flatMap((event) => event.match(/(?<=^data: ).*/gm)?.join('') ?? []);
  for (const type of ['reset', 'progress', 'change', 'end', 'set', 'remove', 'lock']) {
    expect(events.join()).toContain(`"type":"${type}"`);
  }
  const check = (event: unknown) => expectDocumented(event, watch, 200, 'text/event-stream');
  for (const event of events) check(JSON.parse(event));
  expect(() => check({ type: 'change', index, changes: [{ type: 'set', key: 'a' }] })).toThrow();
});
