import { execFileSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { connect } from '@quorate/client';
import { Program, temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { isDeep } from '@quorate/test-kit/properties';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { containing, listening, passOn, refuse, serving } from './fixtures.js';
import { quorateAt, script } from './quorate.js';

let url: string;

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  url = cluster.nodes[0]!.url;
  expect(await quorate(['set', 'first', '1'])).toMatchObject({ code: 0 });
  return () => cluster[Symbol.asyncDispose]();
});

function quorate(
  args: readonly string[],
  { input = '', urls = url }: { input?: string | Uint8Array; urls?: string } = {},
) {
  return quorateAt(urls, args, input);
}

/** JSON Lines with keys that have this prefix, and their numbers as values. */
function linesFor(prefix: string, length: number): string {
  return Array.from({ length }, (_, n) => `{"key":"${prefix}${n}","value":"${n}"}\n`).join('');
}

it('`get` prints exactly the bytes that `set` has written', async () => {
  const bytes = Uint8Array.of(0, 255, 10, 13, 0);
  await quorate(['set', 'bytes'], { input: bytes });
  expect((await quorate(['get', 'bytes'])).output).toBe('\0\xff\n\r\0');
  const json = JSON.parse((await quorate(['get', 'bytes', '--json'])).output) as object;
  expect(json).toMatchObject({ key: 'bytes', value: 'AP8KDQA=', encoding: 'base64' });
});

it('`set KEY -` stores standard input', async () => {
  await quorate(['set', 'piped', '-'], { input: 'port: 80\n' });
  expect(await quorate(['get', 'piped'])).toMatchObject({ output: 'port: 80\n' });
});

it('`set KEY -- -` stores a dash, and leaves standard input to the calling script', async () => {
  await quorate(['set', 'dash', '--', '-'], { input: 'the next lines' });
  expect(await quorate(['get', 'dash'])).toMatchObject({ output: '-' });
});

it("`set` rejects an empty input, and stores '' as an empty value", async () => {
  await quorate(['set', 'blanked', 'old']);
  for (const args of [['blanked'], ['blanked', '-'], ['blanked=new']]) {
    const outcome = await quorate(['set', ...args]);
    expect(outcome).toMatchObject({ code: 2, errors: containing("pass ''") });
  }
  expect(await quorate(['list', 'blanked'])).toMatchObject({ output: 'blanked\t"old"\n' });
  await quorate(['set', 'blanked', '']);
  expect(await quorate(['get', 'blanked'])).toMatchObject({ code: 0, output: '' });
});

it.each([
  '-----BEGIN PRIVATE KEY-----\ns3cret\n-----END PRIVATE KEY-----',
  '-s3cret',
  '--password=s3cret',
])('the error for the value %j does not print it, and its advice works', async (value) => {
  const { code, errors } = await quorate(['set', 'dashed', value]);
  expect([code, errors]).toEqual([2, containing('quorate set KEY -- VALUE')]);
  expect(errors).not.toContain('s3cret');
  await quorate(['set', 'dashed', '--', value]);
  expect(await quorate(['get', 'dashed'])).toMatchObject({ output: value });
});

it.each(['get a --token=s3cret', 'lock a mysql -ps3cret', 'set a my s3cret'])(
  'the error for `%s` prints no value',
  async (args) => {
    const { code, errors } = await quorate(args.split(' '));
    expect([code, errors]).toEqual([2, expect.not.stringContaining('s3cret')]);
  },
);

it.each([
  'list fir*',
  'list f*st',
  'remove --prefix fir*',
  'export fir*',
  'usage fir*',
  'locks fir*',
  'watch fir*',
  'watch first fir*',
  'limit set fir* 1KiB',
  'limit list fir*',
  'limit remove fir*',
])('`%s` fails without output, because * is no wildcard', async (line) => {
  const errors = containing('a prefix is not a pattern');
  expect(await quorate(line.split(' '))).toMatchObject({ code: 2, output: '', errors });
});

it('a prefix with * works for keys that contain *', async () => {
  await quorate(['set', '*.example.com', '1']);
  for (const line of [
    'list *.',
    'export *.',
    'usage *.',
    'limit set *. 1KiB',
    'remove --prefix *.',
    'limit list *.',
    'limit remove *.',
  ]) {
    expect(await quorate(line.split(' ')), line).toMatchObject({ code: 0 });
  }
});

it('`locks` accepts a prefix with * if the name of a lock begins with it', async () => {
  await using db = connect(url);
  const listed = await db.lock('*.job', () => quorate(['locks', '*.']));
  expect(listed).toMatchObject({ code: 0, output: containing('*.job') });
});

it('`transfer` to an id that is no member exits with code 3', async () => {
  expect(await quorate(['transfer', 'n9'])).toMatchObject({ code: 3, output: '' });
});

it('`status` names a URL that leads to a working node of another cluster', async () => {
  const status = (await (await fetch(`${url}/status`)).json()) as object;
  const other = await serving((_request, response) => {
    response.end(JSON.stringify({ ...status, id: 'n7', clusterId: 'c2' }));
  });
  const { errors } = await quorate(['status'], { urls: `${url},${other}` });
  expect(errors.match(/One of your URLs .*/g)).toEqual([
    expect.stringMatching(/another cluster.* accepts writes too/),
  ]);
});

it.each(['export Köln', 'list Köln --json', 'get Köln --json'])(
  'on Windows, `%s` prints only ASCII, which PowerShell cannot garble',
  async (args) => {
    await quorate(['set', 'Köln', '5 € 😀']);
    const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
    onTestFinished(() => platform.mockRestore());
    const { output } = await quorate(args.split(' '));
    expect(output).toMatch(/^[ -~]+\n$/);
    expect(JSON.parse(output)).toMatchObject({ key: 'Köln', value: '5 € 😀' });
  },
);

it('`list` prints the keys with a prefix, one per line', async () => {
  await quorate(['set', 'list/a', 'one\ntwo']);
  await quorate(['set', 'list/b', '2']);
  const { output } = await quorate(['list', 'list/']);
  expect(output).toBe('list/a\t"one\\ntwo"\nlist/b\t"2"\n');
});

it('`status` and `members` print each member with its role', async () => {
  expect((await quorate(['status'])).output).toMatch(
    /^NODE .*\nn1 +leader +\d.* \d+% of [\d.]+ [MG]iB/,
  );
  expect((await quorate(['members'])).output).toMatch(/\nn1 +voter +127/);
});

it('`snapshot` saves a backup, and never replaces an existing file', async () => {
  const file = join(temporaryFolder(onTestFinished), 'backup');
  expect(await quorate(['snapshot', file])).toMatchObject({ code: 0 });
  const saved = await readFile(file);
  expect(saved.length).toBeGreaterThan(0);
  const again = await quorate(['snapshot', file]);
  expect(again).toMatchObject({ code: 1, errors: expect.stringContaining('EEXIST') as string });
  expect(await readFile(file)).toEqual(saved);
});

it.each([
  [3, 'get missing'],
  [2, 'get'],
  [2, 'fetch'],
  [2, 'get first --url no:where'],
  [2, 'start --node 3'],
  [2, 'get first --timeout soon'],
  [2, 'get first --timeout 0'],
  [0, 'get first --timeout 1min30s'],
  [0, 'get first --timeout 30'],
  [2, 'set first 2 --if-index one'],
  [2, 'set first 2 --if-index 1 --if-absent'],
  [4, 'set first 2 --if-index 1099511627776'],
  [2, 'members delete n1'],
  [3, 'members promote n9'],
  [1, 'import no-such-file'],
  [1, 'verify no-such-file'],
  [0, 'health'],
  [0, '--help'],
  [0, '--version'],
])('ends with code %i after `quorate %s`', async (code, args) => {
  expect(await quorate(args.split(' '))).toMatchObject({ code });
});

it('`health` works with a token that may not read its key', async () => {
  const urls = await serving((request, response) => {
    if (request.url?.startsWith('/kv') === true) refuse(response, 403, 'outside-limits');
    else passOn(request, response, url);
  });
  expect(await quorate(['health'], { urls })).toMatchObject({ code: 0 });
});

it('a mistyped command is an error that names the right one', async () => {
  const { code, errors, runs } = await quorate(['gett', 'first']);
  expect({ code, runs }).toEqual({ code: 2, runs: [] });
  expect(errors).toContain('Did you mean get?');
});

it('the error names QUORATE_URL when no node answers', async () => {
  const outcome = await quorate(['get', 'first'], { urls: 'localhost:1' });
  expect(outcome).toMatchObject({
    code: 1,
    errors: expect.stringContaining('QUORATE_URL') as string,
  });
});

it('a request goes to the next address when a node is down', async () => {
  const outcome = await quorate(['get', 'first'], { urls: `localhost:1,${url}` });
  expect(outcome).toMatchObject({ code: 0, output: '1' });
});

it.each(['X,', ' localhost:1  X\r', '"localhost:1, X"', `"localhost:1",'X'`])(
  'the addresses can be written as %j',
  async (form) => {
    const urls = form.replace('X', url);
    expect(await quorate(['get', 'first'], { urls })).toMatchObject({ code: 0, output: '1' });
  },
);

it.each(['', 'tcp://localhost:1', 'http:/localhost:1', 'n1=localhost:1', 'localhost;localhost:1'])(
  '%j is refused as an address',
  async (urls) => {
    const errors = containing('is not an address');
    expect(await quorate(['get', 'first'], { urls })).toMatchObject({ code: 2, errors });
  },
);

describe('a repeated option', () => {
  const getAt = (...urls: string[]) =>
    quorate(['get', 'first', ...urls.flatMap((each) => ['--url', each])]);

  it('adds to the list of --url, whichever member is down', async () => {
    const status = (await (await fetch(`${url}/status`)).json()) as { members: object[] };
    const down = { id: 'down', address: 'localhost:2', role: 'voter', url: 'http://localhost:1' };
    const withDown = JSON.stringify({ ...status, members: [...status.members, down] });
    const up = await serving((request, response) => {
      if (request.url === '/status') response.end(withDown);
      else passOn(request, response, url);
    });
    expect(await getAt(up, 'localhost:1')).toMatchObject({ code: 0, output: '1', errors: '' });
    expect(await getAt('localhost:1', up)).toMatchObject({ code: 0, output: '1', errors: '' });
  });

  it('never falls back to the cluster that a later --url overrides', async () => {
    const args = ['set', 'overridden', '1', '--url', url, '--url', 'localhost:1', '--timeout', '1'];
    expect(await quorate(args)).toMatchObject({ code: 1, errors: containing('another cluster') });
    expect(await quorate(['get', 'overridden'])).toMatchObject({ code: 3 });
  });

  it('overrides a --url of another cluster, with a warning', async () => {
    const status = (await (await fetch(`${url}/status`)).json()) as object;
    const other = await serving((request, response) => {
      if (request.url === '/status') response.end(JSON.stringify({ ...status, clusterId: 'c2' }));
      else refuse(response, 404, 'key-not-found');
    });
    const errors = containing('another cluster');
    expect(await getAt(url, other)).toMatchObject({ code: 3, errors });
    expect(await getAt(other, url)).toMatchObject({ code: 0, errors });
  });

  it('adds to the list of --members', async () => {
    const lists = ['--members', 'n1=a', '--members', 'n2=b'];
    const { output } = await quorate([
      'init',
      '--json',
      '--dir',
      temporaryFolder(onTestFinished),
      ...lists,
    ]);
    expect(JSON.parse(output)).toMatchObject({ nodes: [{ id: 'n1' }, { id: 'n2' }] });
  });

  it('keeps the last of different single values, with a warning', async () => {
    const args = 'start --nodes 3 --nodes 5 --port 1 --port 1 --fresh --fresh';
    expect(await quorate(args.split(' '))).toMatchObject({
      runs: [['supervisor', '--nodes=5', '--fresh', '--port=1']],
      errors: 'quorate: warning: --nodes is given more than once. Only its last value counts.\n',
    });
  });
});

it('an answer of another server is an error, and never a value', async () => {
  const urls = await serving((_, answer) => answer.end('hello'));
  const dir = temporaryFolder(onTestFinished);
  const errors = expect.stringContaining('is not from a node') as string;
  expect(await quorate(['get', 'first'], { urls })).toMatchObject({ code: 1, output: '', errors });
  expect(await quorate(['set', 'first', '2'], { urls })).toMatchObject({ code: 1, errors });
  const file = 'backup-of-another-server';
  expect(await quorate(['snapshot', join(dir, file)], { urls })).toMatchObject({ code: 1, errors });
  expect(await readdir(dir)).not.toContain(file);
});

it('reads --token-file again after a refusal, so a command outlasts a rotation', async () => {
  const file = join(temporaryFolder(onTestFinished), 'token');
  await writeFile(file, 'old\n');
  let valid = 'old';
  const urls = await serving((request, response) => {
    if (request.url === '/batch' && valid === 'old') writeFileSync(file, (valid = 'new'));
    if (request.headers.authorization === `Bearer ${valid}`) passOn(request, response, url);
    else refuse(response, 401, 'unauthorized');
  });
  const set = await quorate(['set', 'rotated', '1', '--token-file', file], { urls });
  expect([set.code, valid]).toEqual([0, 'new']);
});

it('sends the token in --token-file, and a refusal says how to send one', async () => {
  const urls = await serving((request, response) => {
    if (request.headers.authorization === 'Bearer 3f9c') passOn(request, response, url);
    else refuse(response, 401, 'unauthorized', 'This node needs a token.');
  });
  const file = join(temporaryFolder(onTestFinished), 'token');
  await writeFile(file, '3f9c\n');
  const got = await quorate(['get', 'first', '--token-file', file], { urls });
  expect(got).toMatchObject({ code: 0, output: '1' });
  const errors = `quorate: http://${urls} needs a token. Pass it with --token-file or QUORATE_TOKEN.\n`;
  expect(await quorate(['get', 'a'], { urls })).toMatchObject({ code: 1, errors });
});

it.each([
  ['', 'supervisor'],
  ['--nodes 5', 'supervisor --nodes=5'],
  ['start --nodes 5 --fresh', 'supervisor --nodes=5 --fresh'],
  ['dashboard --url n1:80 --port 81', 'supervisor --connect=http://n1:80 --port=81'],
  ['dashboard --url n1:80,n2:80', 'supervisor --connect=http://n1:80,http://n2:80'],
  ['dashboard --url n1:80 --url n2:80', 'supervisor --connect=http://n2:80'],
  ['start --token-file a', 'supervisor --token-file=a'],
  ['node --help', 'node --help'],
  ['restore a --address n1:9000', 'node restore --address=n1:9000 -- a'],
  ['recover --json', 'node recover --json'],
  ['forget-cluster c1 --json', 'node forget-cluster --json -- c1'],
])('`quorate %s` runs the program `%s`', async (args, program) => {
  const { runs } = await quorate(args.split(' ').filter(Boolean));
  expect(runs).toEqual([program.split(' ')]);
});

it('`list` escapes control characters in keys and values', async () => {
  await quorate(['set', 'control/\x1b[2J\n\t\x9b', '\x7f\u202e']);
  const { output } = await quorate(['list', 'control/']);
  expect(output).toBe('"control/\\u001b[2J\\n\\t\\u009b"\t"\\u007f\\u202e"\n');
});

it('an error escapes the control characters of a key or an argument', async () => {
  const key = 'wrong/\x1b[2J\n\x9b\u202e';
  await quorate(['set', key, '1']);
  const { errors } = await quorate(['set', key, '2', '--if-absent']);
  expect(errors).toContain('wrong/\\u001b[2J\\n\\u009b\\u202e');
  const others = [['get', `${key}?`], ['lock', key, 'true', '--json'], [key]];
  for (const args of others) {
    expect((await quorate(args)).errors).not.toMatch(/(?!\n)\p{Cc}|\u202e/u);
  }
});

it('`set` with a condition writes only while the condition holds', async () => {
  const { output } = await quorate(['set', 'once', '1', '--if-absent', '--json']);
  const { index } = JSON.parse(output) as { index: number };
  expect(await quorate(['set', 'once', '2', '--if-absent'])).toMatchObject({ code: 4 });
  expect(await quorate(['set', 'once', '3', `--if-index="${index}"`])).toMatchObject({ code: 0 });
  expect(await quorate(['set', 'once', '4', `--if-index=${index}`])).toMatchObject({ code: 4 });
  expect(await quorate(['get', 'once'])).toMatchObject({ output: '3' });
});

it('`remove --prefix` removes more than a page of keys, and refuses an empty prefix', async () => {
  await quorate(['import'], { input: linesFor('many/', 1001) });
  expect(await quorate(['remove', '--prefix', ''])).toMatchObject({ code: 2 });
  expect(await quorate(['remove', '--prefix', 'many/'])).toMatchObject({
    output: 'removed 1001 keys\n',
  });
  expect(await quorate(['get', 'first'])).toMatchObject({ code: 0 });
});

it('sends every request below the path of --url', async () => {
  const paths: string[] = [];
  const proxy = await serving((request, response) => {
    paths.push(request.url!);
    passOn(request, response, url, request.url!.replace('/staging', ''));
  });
  expect(await quorate(['set', 'mode', 'test'], { urls: `${proxy}/staging/` })).toMatchObject({
    code: 0,
  });
  expect(new Set(paths.map((path) => path.split('/')[1]))).toEqual(new Set(['staging']));
});

it('names an untrusted certificate, and how to trust it', async () => {
  const cwd = temporaryFolder(onTestFinished);
  const args =
    'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=n1 -keyout key';
  const cert = execFileSync('openssl', args.split(' '), { cwd, stdio: 'pipe' });
  const address = await listening(createServer({ cert, key: await readFile(join(cwd, 'key')) }));
  const { code, errors } = await quorate(['set', 'a', '1'], { urls: `https://${address}` });
  expect(code).toBe(1);
  expect(errors).toMatch(/certificate .* not trusted.*NODE_EXTRA_CA_CERTS/);
});

it('a write that is sent but never answered ends with code 5', async () => {
  const urls = await serving((request, response) => {
    if (request.url!.startsWith('/sessions')) passOn(request, response, url);
    else response.destroy();
  });
  expect(await quorate(['set', 'a', '1', '--timeout=2s'], { urls })).toMatchObject({ code: 5 });
});

it('`set` writes a large binary value through a proxy that refuses bodies above 1 MiB', async () => {
  const urls = await serving((request, response) => {
    if (Number(request.headers['content-length']) > 2 ** 20) {
      request.resume().on('end', () => response.writeHead(413).end());
    } else passOn(request, response, url);
  });
  expect(
    await quorate(['set', 'image'], { urls, input: Buffer.alloc(900_000, 255) }),
  ).toMatchObject({ code: 0, errors: '' });
});

it('--timeout ends the wait for a silent node', async () => {
  const urls = await serving(() => undefined);
  expect(await quorate(['get', 'a', '--timeout', '0.1s'], { urls })).toMatchObject({
    code: 1,
    errors: containing('100 ms'),
  });
});

describe('`import`', () => {
  it('`export` warns if it prints no key, as when its prefix is taken for a file', async () => {
    const errors = containing('No key begins with "-"');
    expect(await quorate(['export', '-'])).toMatchObject({ code: 0, output: '', errors });
  });

  it('restores the bytes that `export` has printed', async () => {
    const values = {
      'copy/bytes': '\0\xff\r\n',
      'copy/\n\u2028é': '\xef\xbb\xbfa\r\n',
      'copy/empty': '',
    };
    for (const [key, value] of Object.entries(values)) {
      await quorate(['set', key, value && '-'], { input: Buffer.from(value, 'latin1') });
    }
    const file = join(temporaryFolder(onTestFinished), 'keys.jsonl');
    const exported = await quorate(['export', 'copy/']);
    expect(exported.progress).toContain('exported 3 keys');
    await writeFile(file, exported.output, 'latin1');
    await quorate(['remove', '--prefix', 'copy/']);
    expect(await quorate(['import', file])).toMatchObject({ output: 'imported 3 keys\n' });
    for (const [key, output] of Object.entries(values)) {
      expect(await quorate(['get', key])).toMatchObject({ code: 0, output });
    }
  });

  it('writes nothing if the last line is bad', async () => {
    const input = `${linesFor('bad/', 1500)}{"key":`;
    expect(await quorate(['import'], { input })).toMatchObject({
      code: 1,
      errors: containing('line 1501'),
    });
    expect(await quorate(['list', 'bad/'])).toMatchObject({ output: '' });
  });

  it('writes nothing if the token may not write one of the keys', async () => {
    const access = { name: 'a', role: 'writer', limits: { read: ['own/'], write: ['own/'] } };
    const urls = await serving((request, response) => {
      if (request.url === '/access') response.end(JSON.stringify(access));
      else passOn(request, response, url);
    });
    const input = linesFor('own/', 1) + linesFor('foreign/', 1);
    expect(await quorate(['import'], { urls, input })).toMatchObject({
      code: 1,
      errors: containing('may not write the key "foreign/0"'),
    });
    expect(await quorate(['list', 'own/'])).toMatchObject({ output: '' });
  });

  it.each(['import', 'import --dry-run'])('`%s` fails after a failed pipe', async (line) => {
    const errors = containing('the input is empty');
    expect(await quorate(line.split(' '))).toMatchObject({ code: 1, output: '', errors });
  });

  it('accepts an export that says it has no keys, with a warning', async () => {
    const errors = containing('has no keys');
    expect(await quorate(['import'], { input: '[]' })).toMatchObject({ code: 0, errors });
  });

  it('keeps the last value of a repeated key', async () => {
    await quorate(['import'], {
      input: `${linesFor('twice/', 3)}{"key":"twice/0","value":"last"}`,
    });
    expect(await quorate(['get', 'twice/0'])).toMatchObject({ output: 'last' });
  });

  it('ends with code 5 if it is refused after some keys', async () => {
    const urls = await serving((request, response) => {
      void fetch(`${url}/kv/part/0`, { method: 'HEAD' }).then(({ ok }) => {
        if (ok && request.method !== 'GET') refuse(response, 403, 'needs-writer');
        else passOn(request, response, url);
      });
    });
    const outcome = await quorate(['import'], { urls, input: linesFor('part/', 1).repeat(1001) });
    expect(outcome).toMatchObject({ code: 5, errors: containing('at least 1000 of 1001 keys') });
  });

  it('stops at a full prefix, names it, and completes after its limit is raised', async () => {
    await using db = connect(url);
    await db.setLimit('small/', '4KiB');
    const input = `${linesFor('small/', 1000)}${linesFor('after-small/', 1)}`;
    const { code, errors } = await quorate(['import'], { input });
    expect(errors).toContain(`at least ${await db.count('small/')} of 1001 keys. Free some space`);
    expect(errors).toMatch(/would exceed the limit of 'small\/'.*quorate limit set small\/ SIZE/);
    expect([code, await db.count('after-small/')]).toEqual([5, 0]);
    await db.setLimit('small/', '1MiB');
    expect(await quorate(['import'], { input })).toMatchObject({ output: 'imported 1001 keys\n' });
    await db.removeLimit('small/');
  });
});

describe.runIf(existsSync('/dev/full'))('standard input and output', () => {
  beforeAll(async () => {
    await quorate(['set', 'large'], { input: 'x'.repeat(500_000) });
  });

  type Case = [line: string, code: number, errors: RegExp];
  /** Each case starts a process or two. */
  const variants: Case[] = [
    ['quorate list >/dev/full', 1, /ENOSPC/],
    ['quorate --help >/dev/full', 1, /ENOSPC/],
    ['ulimit -f 1; quorate get large >file', 1, /EFBIG/],
    ['echo a b | quorate list --token-file -', 1, /must contain only a token/],
    ['quorate snapshot - | head -c -1 | RAFT_VOLUME_DIR=v quorate restore -', 1, /standard input/],
  ];

  it.each<Case>([
    ['quorate set a 1 >/dev/full', 5, /has succeeded: written by entry/],
    ['quorate list | head -c 1', 0, /^$/],
    ['quorate snapshot - | head -c 1', 1, /incomplete.*EPIPE/],
    ['echo 3f9c | quorate set a --token-file -', 2, /both the token and the data/],
    ['echo RAFT_PRIORITY=high | quorate node --config -', 1, /RAFT_PRIORITY='high'/],
    ['quorate snapshot - | RAFT_VOLUME_DIR=v quorate restore -', 0, /restore -: done/],
    ['quorate set a <.', 1, /Standard input is a folder/],
    ...(isDeep ? variants : []),
  ])('`%s` ends with code %i', async (line, code, errors) => {
    const shell = `set -o pipefail; quorate() { "$NODE" "$SCRIPT" "$@"; }; ${line}`;
    const env = { ...process.env, NODE: process.execPath, SCRIPT: script, QUORATE_URL: url };
    await using bash = new Program('bash', ['-c', shell], {
      env,
      cwd: temporaryFolder(onTestFinished),
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const exit = await bash.exit;
    expect(bash.stderr).toMatch(errors);
    expect(exit.code).toBe(code);
  });
});

it('`watch` prints the keys and then each change, and ends when its output is closed', async () => {
  await quorate(['set', 'watched/a', 'one\ntwo']);
  await using watch = Program.node([script, 'watch', 'watched/', '--url', url]);
  await watch.printed('two"\n');
  const keys = watch.stdout;
  expect(keys).toMatch(/^\d+\treset\tstart\n\d+\tset\twatched\/a\t"one\\ntwo"\n$/);
  await quorate(['remove', 'watched/a']);
  await watch.printed('watched/a\n');
  expect(watch.stdout.slice(keys.length)).toMatch(/^\d+\tremove\twatched\/a\n$/);
  watch.child.stdout!.destroy();
  await quorate(['set', 'watched/b', '']);
  expect(await watch.exit).toEqual({ code: 0, signal: null });
});
