import type { OpenAPIObject, SchemaObject } from '@nestjs/swagger';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { beforeAll, expect, it } from 'vitest';
import { type Operation, operationsIn } from './operations.js';

// What openapi-generator needs of the document. generated-clients.long.test.ts runs its clients.

let document: OpenAPIObject;
let operations: Operation[];
const schemas: SchemaObject[] = [];

/** The fields of all object schemas in a part of the document. */
function fieldsIn(part: unknown, path: string): { path: string; description?: string }[] {
  if (typeof part !== 'object' || part === null) return [];
  const own = Object.entries((part as SchemaObject).properties ?? {}).map(([name, field]) => ({
    ...field,
    path: `${path}.${name}`,
  }));
  const nested = Object.entries(part).flatMap(([name, child]) =>
    fieldsIn(child, `${path}/${name}`),
  );
  return [...own, ...nested];
}

beforeAll(async () => {
  // Only such a node offers every route.
  await using cluster = await Cluster.prepare(NodeProcess, 1, { QUORATE_CHAOS: 'on' });
  const node = cluster.nodes[0]!;
  await node.start();
  document = await success<OpenAPIObject>(node.fetch('/openapi.json'));
  operations = operationsIn(document);
  JSON.stringify(document, (_name, value: SchemaObject | null) => {
    if (typeof value?.type === 'string') schemas.push(value);
    return value;
  });
});

it('each field of a request or response body has a description', () => {
  const fields = fieldsIn(document, '');
  expect(fields.length).toBeGreaterThan(300);
  expect(fields.filter(({ description }) => !description).map(({ path }) => path)).toEqual([]);
});

it("a field's description is its doc comment in the contract, on one line", () => {
  const { properties } = document.components!.schemas!.KeySearch as SchemaObject;
  expect(properties!.next).toMatchObject({
    description: expect.stringMatching(/^The value of `after` [^*\n]+ number of keys\.$/) as string,
  });
});

it('each integer that can exceed 32 bits has the format int64', () => {
  const large = schemas.filter(
    ({ type, maximum = Infinity }) => type === 'integer' && maximum >= 2 ** 31,
  );
  expect(new Set(large.map(({ format }) => format))).toEqual(new Set(['int64']));
});

it('each parameter name has a letter, from which a generator makes an identifier', () => {
  const names = new Set(operations.flatMap(({ parameters }) => parameters.map(({ name }) => name)));
  expect([...names].filter((name) => !/[a-z]/i.test(name))).toEqual([]);
});

it('each string enum has a value other than null', () => {
  const strings = schemas.filter(({ type }) => type === 'string');
  expect(strings.filter((one) => one.enum?.every((value) => value === null))).toEqual([]);
});

it('each operation has one tag, so that a client declares it once', () => {
  expect(operations.filter(({ tags }) => tags.length !== 1).map(({ route }) => route)).toEqual([]);
});

// Programs name these types, so a changed or removed line breaks their regenerated clients.
it('each operation keeps the names of its request and response types', async () => {
  const lines = operations.map(({ operationId, requestBody = {}, responses }) => {
    const parts = [['request', requestBody] as const, ...Object.entries(responses)];
    const types = parts.flatMap(([part, content]) => {
      const names = new Set(JSON.stringify(content).match(/(?<="#\/components\/\w+\/)[^"]+/g));
      return [...names].map((name) => ` ${/^[45]/.test(part) ? 'error' : part}=${name}`);
    });
    return `${operationId}${[...new Set(types)].join('')}\n`;
  });
  await expect(lines.sort().join('')).toMatchFileSnapshot('operation-types.txt');
});
