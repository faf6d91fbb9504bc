import { randomBytes, randomUUID } from 'node:crypto';
import { anyCharacter, fc, runs, test } from '@quorate/test-kit/properties';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { digestOf, digestOfAll, parseTokens, type Token, tokensLeftIn } from './parse-tokens.js';

const [first, second] = ['3f9c'.repeat(8), 'a71b'.repeat(8)];

const alice = {
  role: 'operator',
  name: 'alice',
  owner: 'alice',
  scope: null,
  digest: digestOf(first),
};
const bob = {
  role: 'reader',
  name: 'bob of support',
  owner: 'bob of support',
  scope: null,
  digest: digestOf(second),
};

it('reads a role, a token and a name from each line, and ignores comments', () => {
  const text = `# all people\n\noperator ${first} alice # laptop\n  reader\t${second}  bob of support  \n`;
  expect(parseTokens(text)).toEqual([alice, bob]);
});

it('reads lines that end with CRLF', () => {
  expect(parseTokens(`operator ${first} alice\r\nreader ${second} bob of support\r\n`)).toEqual([
    alice,
    bob,
  ]);
});

it.each([
  [`${first} operator alice`, /^line 2 does not begin with reader, writer, operator/],
  ['operator', /^line 2 has no token/],
  [`operator ${first}`, /^line 2 has no name/],
  [`reader ${second} bob\nwriter ${second} bob`, /^line 3 has the same token as line 2/],
  ['', /^there is no valid token in it/],
])('names the line and the reason for %j, but never the token', (lines, reason) => {
  const parse = () => parseTokens(`# tokens\n${lines}`);
  expect(parse).toThrow(reason);
  expect(parse).not.toThrow(/3f9c3f9c|a71b/);
});

it('long names that begin alike are different owners, and fit into a session', () => {
  const long = '🙂'.repeat(100);
  const [one = '', other] = parseTokens(
    `writer ${first} ${long} a\nwriter ${second} ${long} b`,
  ).map(({ owner }) => owner);
  expect(one).not.toBe(other);
  expect(Buffer.byteLength(one)).toBeLessThan(255);
});

/** Reads a file as a running node does. */
function reloaded(text: string) {
  const reports: [string, number][] = [];
  return { tokens: parseTokens(text, { skip: (...report) => reports.push(report) }), reports };
}

it.each([
  'prometheus-eu-west-1',
  'alice@mail.example',
  'Büro 2',
  'NotificationsBackend',
  'k8s-e2e-s3-sync',
  'sync@shop-production.iam.gserviceaccount.example',
  `${first.slice(1)} ${second.slice(1)}`,
])('the name %s is kept, and owns its leases', (name) => {
  const text = `#reader ${second} bob\nreader ${first} ${name}`;
  expect(parseTokens(text)).toMatchObject([{ name, owner: name }]);
});

it.each([
  ...[
    'writer billing/',
    'writer billing',
    'writer billing.',
    'writer teams/billing',
    'writer büro/',
    `writer tenants/${'0'.repeat(32)}/`,
    'writer "Sales and support/"',
    'writer : billing/',
    'writer reader:shared/',
    'reader *',
    'writer:my team/',
    'writer:a/ b',
    'writer reader',
  ].map((start) => [start, 'a colon joins a prefix to its role']),
  ...[
    'writer:team1',
    'writer:a writer:b/',
    'writer:a/ reader:büro',
    'writer:"team 1"',
    'writer:cafe\u0301',
  ].map((start) => [start, 'does not end with a separator']),
  ...['writer:\u200Ba/', 'writer:\uFEFFa/', 'writer:a/ reader:b\u00AD/', 'writer:"a\u00A0b/"'].map(
    (start) => [start, 'invisible character'],
  ),
])(
  'a line that begins with %j stops a start, and gives no access after a reload',
  (start, cause) => {
    const text = `${start} ${first} team-a\nreader ${second} bob\n${start} ${first}0 team-b`;
    expect(() => parseTokens(text)).toThrow(new RegExp(`^line 1 is invalid.*${cause}`));
    const { tokens, reports } = reloaded(text);
    expect(reports.join()).not.toMatch(/3f9c3f9c|billing/);
    expect(tokens).toMatchObject([{ name: 'bob' }]);
    expect(reports).toEqual(
      [1, 3].map((line): unknown => [
        expect.stringMatching(`^line ${line} gives no access.*${cause}`),
        line,
      ]),
    );
  },
);

it.each([
  ...[
    'operator  ops team',
    'operator alice.smith@subsidiary.company.example Alice Smith',
    'operator your-secret-token-here admin',
    `operator alice ${first}`,
    `operator "${first}" alice`,
    `operator ${first}ü alice`,
    `operator \${${first}} alice`,
    `writer ${first.slice(1)} billing`,
  ].map((line) => [line, 'fewer than 32 characters, or has one other than']),
  ['operator PUT_YOUR_OWN_SECRET_ACCESS_TOKEN_HERE alice', 'not replaced'],
  ...[
    `operator billing-service-of-the-shop-in-europe ${first}`,
    `reader ${second}0 boboperator ${first} alice`,
    `reader ${second}0 "${first}", bob`,
    `reader ${second}0 bob (was:${first})`,
  ].map((line) => [line, 'itself a valid token']),
  ...['team-a writer:a/', 'team-a prefix=a', 'a/* team-a', 'team-a "a/"'].map((name) => [
    `writer ${first} ${name}`,
    'limits nothing',
  ]),
  [`writer:a/ ${first} team-a prefix=a/b/`, 'limits nothing'],
])('%s stops a start, gives no access after a reload, and shows no secret', (line, cause) => {
  const text = `reader ${second} bob\n${line}`;
  expect(() => parseTokens(text)).toThrow(new RegExp(`^line 2 is invalid.*${cause}`));
  const { tokens, reports } = reloaded(text);
  expect(tokens).toMatchObject([{ name: 'bob' }]);
  expect(reports).toEqual([[expect.stringMatching(`^line 2 gives no access.*${cause}`), 2]]);
  expect(reports.join()).not.toMatch(/3f9c3f9c|a71b|secret|smith/i);
});

it.each(['k7/Qz+91mWx=4tLp~0aYv.83hRbN_e-c', 'x'.repeat(32), `${first}/`])(
  'the token %s gives access',
  (token) => {
    expect(parseTokens(`reader ${token} prometheus-eu-west-1`)).toHaveLength(1);
  },
);

it.each(['ann', 'ops team', 'PaymentsReconciliationService', 'billing-7f3a9c2d1e4b of shop'])(
  'each token of quorate init, openssl and uuidgen gives access beside the name %s',
  (name) => {
    const generated = Array.from({ length: 50 }, () => [
      randomBytes(24).toString('hex'),
      randomBytes(32).toString('base64'),
      randomUUID(),
      randomUUID().toUpperCase(),
    ]);
    // Base64 can happen to look like words, or like a path.
    const tokens = [...generated.flat(), `${'word/'.repeat(8)}end=`, `/${'x'.repeat(41)}A=`];
    const text = tokens.map((token) => `writer ${token} ${name}`).join('\n');
    expect(parseTokens(text)).toHaveLength(tokens.length);
  },
);

describe('of the tokens in use, an invalid file', () => {
  const ann = `operator ${first} ann`;
  const inUse = parseTokens(`${ann}\nwriter ${second} app`);
  const typo = `writer ${'5e0d'.repeat(8)}`;

  it.each([
    ['revokes a deleted one', `${ann}\n${typo}`, ['operator']],
    ['revokes one in a comment', `${ann}\n#writer ${second} app\n${typo}`, ['operator']],
    ['revokes all in comments', `# ${ann}`, []],
    ['revokes one with a slip', `${ann}\nwriter ${second} app prefix=a/\n${typo}`, ['operator']],
    ['revokes one with an open scope', `${ann}\nwriter:a ${second} app\n${typo}`, ['operator']],
    ['lowers a role', `${ann}\nreader ${second} app\n${typo}`, ['operator', 'reader']],
    ['adds none', `${ann}\n${typo} new\ntypo`, ['operator']],
    [
      'keeps one whose own line has the typo',
      `${ann}\nwritr "${second}" app`,
      ['operator', 'writer'],
    ],
    ['keeps one that it has twice', `${ann}\nreader ${first} ann`, ['operator']],
    ['keeps all if it is another file', '-----BEGIN CERTIFICATE-----', ['operator', 'writer']],
    ['keeps all if it is of another cluster', `${typo} new\ntypo`, ['operator', 'writer']],
    ['keeps all if it is empty', '', ['operator', 'writer']],
  ])('%s', (_, text, roles) => {
    expect(() => parseTokens(text)).toThrow(/line|no valid token/);
    expect(tokensLeftIn(text, inUse).map(({ role }) => role)).toEqual(roles);
  });
});

describe('the digest of a file', () => {
  const file =
    'reader 7c1f monitoring\nwriter 3f9c billing\nwriter:a/ reader:b/ reader:c/ 1d4e team\n';
  const digestIn = (text: string) =>
    digestOfAll(parseTokens(text.replaceAll(/\b[\da-f]{4}\b/g, (token) => token.repeat(8))));

  it('does not depend on comments, order and spaces', () => {
    const other =
      '# ours\r\nWRITER  3f9c billing # new\r\n\r\nreader 7c1f monitoring\nreader:c/ reader:b/ writer:a/ 1d4e team';
    expect(digestIn(other)).toBe(digestIn(file));
  });

  it.each([
    ['another token under the same name', file.replace('3f9c', '5e0a')],
    ['another role', file.replace('writer', 'operator')],
    ['another name', file.replace('billing', 'shop')],
    ['another prefix', file.replace('b/', 'd/')],
    ['a prefix that became writable', file.replace('reader:b/', 'writer:b/')],
    ['a token that lost its limits', file.replace('writer:a/ reader:b/ reader:c/', 'writer')],
    ['one more token', `${file}reader 9b2d alice`],
  ])('changes with %s', (_, other) => {
    expect(digestIn(other)).not.toBe(digestIn(file));
  });
});

describe('a line with a scope', () => {
  const lineWith = (limits: string) => parseTokens(`${limits} ${first} team-a # until May`);

  it.each([
    ['writer:a/ reader:b/', 'writer', ['a/', 'b/'], ['a/']],
    ['Reader:a/*\treader:a/b/ reader:a/', 'reader', ['a/'], []],
    ['reader:* writer:app: writer:ä#/', 'writer', [''], ['app:', 'ä#/']],
    ['writer:team1* reader:"team 2"*', 'writer', ['team 2', 'team1'], ['team1']],
    ['reader:"my team, #1"* reader:"\\u002a"', 'reader', ['*', 'my team, #1'], []],
  ])('%s gives those permissions', (limits, role, read, write) => {
    const tokens = [{ role, name: 'team-a', scope: { read, write }, digest: digestOf(first) }];
    expect(lineWith(limits)).toMatchObject(tokens);
  });

  it('compares each prefix with one other, so that a full file does not stall a node', () => {
    const words = Array.from({ length: 100 }, (_, i) => `writer:app-${i}/`);
    const startsWith = vi.spyOn(String.prototype, 'startsWith');
    onTestFinished(() => startsWith.mockRestore());
    const [token] = parseTokens(`${words.join(' ')} ${first} team`);
    expect(startsWith.mock.calls.length).toBeLessThanOrEqual(2 * words.length);
    expect(token?.scope?.write).toHaveLength(words.length);
  });

  it('has at most 100 prefixes', () => {
    expect(() => lineWith('reader:a/ '.repeat(101))).toThrow('more than 100');
  });

  it.each([
    ['writer: a/', 'is empty'],
    ['writer:""', 'is empty'],
    ['operator:a/', 'scopes an operator'],
    ["writer:'a/'", 'wrong quote'],
    ['writer:"a/', 'wrong quote'],
    ['"writer:a/"', 'does not begin with'],
    ['write:a/', 'does not begin with'],
    ['writer:"a\\x"', 'not a string of JSON'],
    ['writer:"a/*"', 'ends with *'],
    ['writer:a/,b/', 'a list'],
    ['writer:a/*/b', 'a pattern'],
    ['writer:${TEAM}/', 'a variable'],
    ['writer:my%20team/', 'an escape'],
    ['writer:B\uFFFDro/', 'UTF-8'],
  ])('%s is refused with the cause, and without the token', (limits, cause) => {
    expect(() => lineWith(limits)).toThrow(cause);
    expect(() => lineWith(limits)).not.toThrow(/3f9c3f9c|a71b/);
  });

  const anyPrefix = fc
    .string({
      unit: fc.oneof(fc.constantFrom(...' #",\\*:\n\u2028'.split('')), anyCharacter),
      minLength: 1,
    })
    .filter((prefix) => !/\*$|\uFFFD/.test(prefix));

  test.prop([anyPrefix])('can have any prefix in quotes, with the escapes of JSON', (prefix) => {
    const escaped = JSON.stringify(prefix).replaceAll(
      /[^ -~]/g,
      (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
    const tokens = lineWith(`writer:${escaped}*`);
    expect(tokens).toMatchObject([{ name: 'team-a', scope: { write: [prefix] } }]);
  });

  const pieces = [
    'reader:',
    'writer:',
    'writer',
    'a/',
    'b',
    first,
    first,
    ...'   "\'\\#*,:\t'.split(''),
  ];

  test.prop([fc.array(fc.constantFrom(...pieces), { size: 'medium', maxLength: 14 })], {
    numRuns: runs(2000),
  })('is never read as one without a scope, and no message or name shows its token', (parts) => {
    const messages: string[] = [];
    let tokens: readonly Token[] = [];
    try {
      tokens = parseTokens(`writer:${parts.join('')}`);
    } catch (error) {
      messages.push((error as Error).message);
    }
    for (const message of messages) expect(message).toMatch(/\bline 1\b|^there is no valid token/);
    for (const { scope } of tokens) expect(scope?.write).not.toHaveLength(0);
    expect([...messages, ...tokens.map(({ name }) => name)].join()).not.toContain(first);
  });
});

it.each(['\u2764\uFE0F/', '\u0645\u06CC\u200C\u0631\u0648\u0645/'])(
  'the prefix %j gives access, because its invisible character is part of its spelling',
  (prefix) => {
    expect(parseTokens(`writer:"${prefix}" ${first} team`)[0]?.scope?.write).toEqual([prefix]);
  },
);

it('a file has at most 1,000 tokens', () => {
  const fileOf = (length: number) =>
    Array.from({ length }, (_, n) => `reader ${first}${n} app`).join('\n');
  expect(parseTokens(fileOf(1000))).toHaveLength(1000);
  expect(() => parseTokens(fileOf(1001))).toThrow('more than 1000 tokens');
});

it('one error names every invalid line, up to ten', () => {
  const lines = [
    'writer short',
    `reader ${'3f9c0a77'.repeat(4)} ann`,
    'reader YOUR_TOKEN_GOES_HERE',
  ];
  expect(() => parseTokens(lines.join('\n'))).toThrow(/^line 1 is invalid.*\nline 3 is invalid.*$/);
  expect(() => parseTokens('writer short\n'.repeat(50))).toThrow(/\nline 10 is invalid.*$/);
});
