import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { decodeValue } from '@quorate/client/internals';
import { anyCharacter, fc, runs, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import { BadLine } from './bad-line.js';
import { checkImport, decodeText } from './import-keys.js';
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

const read = (input: string | Uint8Array, warnings?: Set<string>) => [
  ...itemsIn(decodeText(Buffer.from(input)), warnings),
];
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
    ['in big-endian UTF-16 without a mark', Buffer.from(text, 'utf16le').swap16()],
  ])('%s', (_how, input) => {
    expect(read(input)).toEqual([
      { key: `${prefix}/bytes`, value: Uint8Array.of(0, 255, 13, 10) },
      { key: `${prefix}/empty`, value: Uint8Array.of() },
      { key: `${prefix}/grüße`, value: decodeValue('héllo') },
    ]);
  });
});

test.each(['', '[]\n', '{"header":{"revision":4}}\n'])(
  'the export of an empty store, %j, has no keys',
  (text) => {
    expect(read(text)).toEqual([]);
  },
);

test.each([
  ['line 1: it is not valid JSON (it ends too early)', '{"key":'],
  ['line 4: it is not valid JSON (near a=1)', `${own}a=1`],
  ['line 6: "value" must be a string', prettyOwn.replace('""', '1')],
  ['line 8: it is not valid JSON', prettyOwn.replace('""', 'none')],
  ['line 16: it is not valid JSON (it ends too early)', prettyOwn.slice(0, -2)],
  ['line 4: it is not an object', `${own}null`],
  ['line 3: it is not text in UTF-8', Buffer.from(own, 'latin1')],
  ['line 1: "value" is missing', '{"key":"a"}'],
  ['line 1: "value" must be a string', '{"key":"a","value":1.10}'],
  ['line 1: "value" has more than', jsonOf({ key: 'a', value: 'é'.repeat(2 ** 19 + 1) })],
  ['line 1: "value" has half of a surrogate pair', String.raw`{"key":"a","value":"\ud800"}`],
  ['line 1: "key" must have 1 to 1024 bytes', '{"key":"","value":""}'],
  ['line 1: "encoding" must be', own.replace('base64', 'hex')],
  ['line 1: the field "encodng" is unknown', own.replace('encoding', 'encodng')],
  ['line 1: entry 1: the value may be text or base64', '[{"key":"a","value":"test"}]'],
  ['line 1: entry 1: the keys look like base64', jsonOf(etcdPairs)],
  ['line 1: entry 1: if it is from Consul', '[{"Key":"a","Value":"test"}]'],
  ['line 12: entry 3: "value" is not base64', consul.replace('aMOp', 'a b')],
  ['line 10: it is not valid JSON', consul.replace('""', 'none')],
  ['line 1: entry 1: "key" is not text', etcd.replace('ZXRj', '////')],
  ['line 1: no key has a value', etcd.replaceAll(/,"value":"[^"]*"/g, '')],
  ['line 1: it is not valid JSON', '['.repeat(100_000)],
])('reports `%s`', (message, input) => {
  expect(() => read(input)).toThrow(message);
});

test.each([
  ['flags', consul.replace('"flags": 0', '"flags": 7')],
  ['leases', etcd.replace('"version"', '"lease":5914249594383274253,"version"')],
  ['--limit', etcd.replace('"count"', '"more":true,"count"')],
])('warns about %s, and reads all keys', (word, text) => {
  const warnings = new Set<string>();
  expect(read(text, warnings)).toHaveLength(3);
  expect([...warnings]).toEqual([expect.stringContaining(word)]);
});

test.each([
  ['etcd', etcdPairs],
  ['Consul', consulPairs.slice(1)],
])('reads pairs that were cut from an export of %s as text, with a warning', (source, pairs) => {
  const warnings = new Set<string>();
  expect(read(asLines(pairs), warnings).map(({ key }) => key)).toEqual(pairs.map(({ key }) => key));
  expect([...warnings]).toEqual([expect.stringContaining(source)]);
});

test.each([
  ['words', ['user', 'name', 'mode', 'password', 'true'].map((key) => ({ key, value: key }))],
  [
    'numbers',
    Array.from({ length: 900 }, (_, n) => ({ key: `${1000 + n}`, value: `${1000 + n}` })),
  ],
  ['lines with an encoding', etcdPairs.map((pair) => ({ ...pair, encoding: 'utf8' }))],
])('does not take %s for base64', (_, pairs) => {
  expect(checkImport(Buffer.from(asLines(pairs))).warnings).toEqual([]);
});

test.each([
  ['etcdctl get', Buffer.from('00000000000000000400000000000000edda0ced02000000', 'hex')],
  ['quorate restore', Buffer.from('quorate snapshot 1\n')],
  ['gunzip', gzipSync(own)],
  ['quorate restore', Buffer.from('QSNAPSH\n\x01')],
])('names `%s` as the way to the keys of a file that needs it', (advice, bytes) => {
  expect(() => checkImport(bytes)).toThrow(advice);
});

test.prop([fc.string({ unit: anyCharacter, minLength: 1 }), fc.string({ unit: anyCharacter })])(
  'reads any text as it was exported',
  (key, value) => {
    const item = { key, value: decodeValue(value) };
    expect(read(jsonOf({ key, value }))).toEqual([item]);
    expect(read(`${JSON.stringify({ key, value }, null, 2)}\n`.repeat(2))).toEqual([item, item]);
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
