import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { decodeValue } from '@quorate/client/internals';
import { anyCharacter, fc, runs, test } from '@quorate/test-kit/properties';
import { describe, expect, onTestFinished, vi } from 'vitest';
import { BadLine } from './bad-line.js';
import { checkImport } from './import-keys.js';
import { itemsIn } from './items.js';
import { jsonOf } from './text.js';

/** The output of etcdctl 3.4 and Consul 1.7. */
const exported = (name: string) =>
  readFileSync(new URL(`test/${name}.txt`, import.meta.url), 'utf8');
const etcd = exported('etcdctl');
const consul = exported('consul');
const own = `{"key":"own/bytes","value":"AP8NCg==","encoding":"base64"}
{"key":"own/empty","value":""}
{"key":"own/grüße","value":"héllo","encoding":"utf8","index":4,"createdIndex":4,"version":1}
`;

const prettyOwn = own.replaceAll(/.+/g, (line) => JSON.stringify(JSON.parse(line), null, 2));

type Pair = { key: string; value?: string };
const etcdPairs = (JSON.parse(etcd) as { kvs: Pair[] }).kvs.map(pairOf);
const consulPairs = (JSON.parse(consul) as Pair[]).map(pairOf);
const consulAnswer = consulPairs.map(({ key, value }) => ({
  LockIndex: 0,
  Key: key,
  Flags: 0,
  Value: value || null,
  ModifyIndex: 7,
}));

function pairOf({ key, value = '' }: Pair) {
  return { key, value };
}

const read = (input: string | Uint8Array) => [...itemsIn(checkImport(Buffer.from(input)).text)];
const asLines = (records: unknown) => (records as unknown[]).map(jsonOf).join('\n');

describe.each([
  ['JSON Lines', 'own', own],
  ['export | jq .', 'own', prettyOwn],
  [
    'joined compact and indented exports',
    'own',
    own.replace('{"key":"own/empty"', '{\n"key":"own/empty"'),
  ],
  ['etcdctl', 'etcd', etcd],
  ['etcdctl | jq', 'etcd', JSON.stringify(JSON.parse(etcd), null, 2)],
  ['etcdctl | jq -c .kvs[]', 'etcd', asLines((JSON.parse(etcd) as { kvs: unknown }).kvs)],
  ['consul', 'consul', consul],
  ['consul | jq -c', 'consul', JSON.stringify(JSON.parse(consul))],
  ['consul | jq -c .[]', 'consul', asLines(JSON.parse(consul))],
  ["Consul's HTTP answer", 'consul', JSON.stringify(consulAnswer, null, 4)],
])('reads %s', (_, prefix, text) => {
  test.each([
    ['as it is', text],
    ['with a byte order mark and CRLF', `\uFEFF${text.replaceAll('\n', '\r\n')}`],
    ['with CR', text.replaceAll('\n', '\r')],
    ['with empty lines and spaces', `\n ${text.replaceAll('\n', ' \n\n')}`],
    ['in UTF-16', Buffer.from(`\uFEFF${text}`, 'utf16le')],
    ['in big-endian UTF-16', Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
  ])('%s', (_how, input) => {
    expect(read(input)).toEqual([
      { key: `${prefix}/bytes`, value: Uint8Array.of(0, 255, 13, 10) },
      { key: `${prefix}/empty`, value: Uint8Array.of() },
      { key: `${prefix}/grüße`, value: decodeValue('héllo') },
    ]);
  });
});

test.each(['', '\n', ' \r\n', '\uFEFF'])('the empty input %j is rejected', (text) => {
  expect(() => read(text)).toThrow('the input is empty');
});

test.each(['[]\n', '{"header":{"revision":4}}\n'])(
  'the export of an empty store, %j, has no keys',
  (text) => {
    expect(read(text)).toEqual([]);
  },
);

test.each([
  ['line 1: it is not valid JSON', '{"key":'],
  ['line 4: it is not valid JSON', `${own}a=1`],
  ['line 6: "value" must be a string', prettyOwn.replace('""', '1')],
  ['line 6: it is not valid JSON', prettyOwn.replace('""', 'none')],
  ['line 10: it is not valid JSON', prettyOwn.slice(0, -2)],
  ['line 4: it is not a record', `${own}null`],
  ['line 3: it is not uncompressed text in UTF-8', Buffer.from(own, 'latin1')],
  ['line 1: it is not valid JSON', Buffer.from('{"key":"a","value":"1"}', 'utf16le')],
  ['line 1: "value" is missing', '{"key":"a"}'],
  ['line 1: "value" must be a string', '{"key":"a","value":1.10}'],
  ['line 1: "value" has more than', jsonOf({ key: 'a', value: 'é'.repeat(2 ** 19 + 1) })],
  ['line 1: "value" has half of a surrogate pair', String.raw`{"key":"a","value":"\ud800"}`],
  ['line 1: "key" must have 1 to 1024 bytes', '{"key":"","value":""}'],
  ['line 1: "encoding" must be', own.replace('base64', 'hex')],
  ['line 1: the field "encodng" is unknown', own.replace('encoding', 'encodng')],
  ['line 1: entry 1: the value may be text or base64', '[{"key":"a","value":"test"}]'],
  ['line 1: the keys look like base64', asLines(etcdPairs)],
  ['line 1: the values look like base64', asLines(consulPairs.slice(1))],
  ['line 1: entry 1: the value may be text', '[{"Key":"a","Value":"test"}]'],
  ['line 12: entry 3: "value" is not base64', consul.replace('aMOp', 'a b')],
  ['line 7: it is not valid JSON', consul.replace('""', 'none')],
  ['line 1: entry 1: "key" is not text', etcd.replace('ZXRj', '////')],
  ['line 1: it is too large', '['.repeat(100_000)],
  ['line 1: it is too large', jsonOf({ key: 'a', value: 'x'.repeat(2 ** 23) })],
  [
    'line 1: "value" has more than',
    jsonOf({ key: 'a', value: 'AAAA'.repeat(2e6), encoding: 'base64' }),
  ],
  ['line 2: it is too large for a record, or lacks', own.replace('""}', '""') + own.repeat(1000)],
  ['line 2: it is not valid JSON', own.replace('""}', '"}') + own.repeat(1000)],
  ['line 1: it is not valid JSON', '[{"key":"a","value":"","flags":0},]'],
  ['line 7: it is not valid JSON', consul.replace('},', '}')],
  ['line 1: it is not valid JSON', etcd.trim().slice(0, -1)],
  ['line 1: "kvs" must be an array', '{"header":{},"kvs":1}'],
  ['line 3: "value" is missing', '\r\r\n\r{"key":"a"}'],
])('reports `%s`', (message, input) => {
  expect(() => read(input)).toThrow(message);
});

const manyFields = Object.fromEntries(Array.from({ length: 5000 }, (_, n) => [`flag${n}`, true]));

test.each([
  ['a plain JSON object', '{ "port": 80,\n  "password": "secret" }'],
  ['an object with thousands of fields', jsonOf(manyFields)],
  ["an object with one of etcd's field names", '{"header":"secret"}'],
  ["an object with etcd's field names and others", '{"header":{},"footer":{}}'],
  ['an object with only a count', '{"count":3}'],
  ['a .env file', 'A=secret\n'],
  ['a backup', 'quorate snapshot 1\n'],
  ['a compressed file', gzipSync(own)],
])('the error for %s names the line and the formats, and quotes nothing', (_, input) => {
  expect(() => read(input)).toThrow(/^line 1: (?!.*secret).*etcd or Consul.*import --help/);
});

const long = 'x'.repeat(7e6);
const leased = (n: number) => ({ key: `${n}${long.slice(0, 1000)}`, value: '', lease: 7 });

test.each([
  ['an unknown field', jsonOf({ key: 'a', value: '', [long]: 1 })],
  ['keys on a lease', asLines(Array.from({ length: 50 }, (_, n) => leased(n)))],
])('an error quotes only the start of %s', (_, input) => {
  expect(() => read(input)).toThrow(/^(?=.*xxx).{0,1500}$/);
});

test.each([
  ['an array of numbers', `[${'1,'.repeat(1e6)}1]`],
  ['an array of objects', `[${'{},'.repeat(1e6)}{}]`],
  ["etcd's list", `{"header":{},"kvs":[${'{},'.repeat(1e6)}{}]}`],
  ['a nested array', `{"key":"a","value":[${'[],'.repeat(1e6)}[]]}`],
  ['a plain object', `{"users":[${'{},'.repeat(1e6)}{}]}`],
])('parses only the start of a wrong file: %s', (_, input) => {
  const parse = vi.spyOn(JSON, 'parse');
  onTestFinished(() => parse.mockRestore());
  expect(() => read(input)).toThrow(BadLine);
  expect(parse.mock.calls.reduce((sum, [json]) => sum + json.length, 0)).toBeLessThan(100);
});

// A search that starts again at each of them would take hours.
test('counts millions of carriage returns as lines', () => {
  expect(() => read(`${'\r'.repeat(3e6)}null`)).toThrow('line 3000001: it is not a record');
});

test('reads the longest value with each byte escaped', () => {
  const [item] = read(jsonOf({ key: 'a', value: '\0'.repeat(2 ** 20) }));
  expect(item?.value.length).toBe(2 ** 20);
});

test('warns that etcdctl ran with --limit', () => {
  const { warnings } = checkImport(Buffer.from(etcd.replace('"count"', '"more":true,"count"')));
  expect(warnings).toEqual([expect.stringContaining('--limit')]);
});

const etcdRecords = (JSON.parse(etcd) as { kvs: object[] }).kvs;
const shapes = {
  'one object': (kvs: object[]) => jsonOf({ header: {}, kvs }),
  'an array': jsonOf,
  lines: asLines,
};
const hasJq = spawnSync('jq', ['--version']).status === 0;

test.each(Object.entries(shapes))('rejects the output of --keys-only as %s', (_, shape) => {
  const keysOnly = etcdRecords.map((record) => ({ ...record, value: undefined }));
  expect(() => read(shape(keysOnly))).toThrow('no key has a value');
});

describe.each([
  ['an etcd lease', 'one object', etcdRecords, { lease: 2 ** 62 }, { lease: 0 }],
  ['an etcd lease', 'an array', etcdRecords, { lease: '7587' }, { lease: '0' }],
  ['an etcd lease', 'lines', etcdRecords, { lease: 7587 }, {}],
  ['a Consul session', 'an array', consulAnswer, { Session: 'adf4238a' }, { Session: '' }],
  ['a Consul session', 'lines', consulAnswer, { Session: 'adf4238a' }, {}],
  ["Consul's flags", 'an array', JSON.parse(consul) as object[], { flags: 7 }, {}],
  ["Consul's flags", 'lines', consulAnswer, { Flags: 7 }, {}],
] as const)('keys with %s in %s', (_, shape, records, set, unset) => {
  const input = shapes[shape](records.map((one, at) => ({ ...one, ...(at < 2 ? set : unset) })));

  test('are rejected by name', () => {
    expect(() => read(input)).toThrow(/: "\w+\/bytes", "\w+\/empty" are /);
  });

  test.runIf(hasJq)('are left out by the first filter in the error, and kept by the second', () => {
    let message = '';
    try {
      read(input);
    } catch (error) {
      message = String(error);
    }
    const filters = [...message.matchAll(/`(jq .*?)`/g)].map(([, command]) => command!);
    const outputs = filters.map((command) => spawnSync(command, { shell: true, input }).stdout);
    expect(outputs.map((output) => read(output).length)).toEqual([1, 3]);
  });
});

test('a key on a lease of Quorate keeps its remaining time', () => {
  expect(read('{"key":"a","value":"1","lease":7,"ttlMs":5000}')).toMatchObject([{ ttlMs: 5000 }]);
});

test.each([
  ['words', ['user', 'name', 'mode', 'password', 'true'].map((key) => ({ key, value: key }))],
  [
    'numbers',
    Array.from({ length: 900 }, (_, n) => ({ key: `${1000 + n}`, value: `${1000 + n}` })),
  ],
  ['one short word', [{ key: 'type', value: 'ITEM' }]],
  ['lines with an encoding', etcdPairs.map((pair) => ({ ...pair, encoding: 'utf8' }))],
])('does not take %s for base64', (_, pairs) => {
  expect(read(asLines(pairs))).toHaveLength(pairs.length);
});

test.prop([fc.string({ unit: anyCharacter, minLength: 1 }), fc.string({ unit: anyCharacter })])(
  'reads any text as it was exported',
  (key, value) => {
    const item = { key, value: decodeValue(value) };
    const record = { key, value, encoding: 'utf8' };
    expect(read(jsonOf(record))).toEqual([item]);
    expect(read(`${JSON.stringify(record, null, 2)}\n`.repeat(2))).toEqual([item, item]);
  },
);

const edited = fc
  .tuple(
    fc.constantFrom(
      own,
      prettyOwn,
      etcd,
      consul,
      jsonOf(consulAnswer),
      asLines(etcdPairs),
      jsonOf(etcdPairs),
    ),
    fc.nat(400),
    fc.nat(20),
    fc.oneof(fc.json(), fc.string()),
  )
  .map(([text, at, length, inserted]) => text.slice(0, at) + inserted + text.slice(at + length));
const fields = fc.constantFrom('key', 'value', 'encoding', 'flags', 'kvs', 'mod_revision');
const mistyped = fc.dictionary(fields, fc.jsonValue()).map(jsonOf);

test.prop([fc.oneof(edited, mistyped, fc.uint8Array())], { numRuns: runs(1000) })(
  'any input is either read or refused with its line',
  (input) => {
    try {
      read(input);
    } catch (error) {
      expect(error).toBeInstanceOf(BadLine);
    }
  },
);
