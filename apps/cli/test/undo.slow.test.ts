import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type Client, connect } from '@quorate/client';
import type { SnapshotTaken } from '@quorate/contract';
import { Program, samplesOf, temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { execute } from '../src/program.js';
import { containing, passOn, refuse, serving } from './fixtures.js';
import { quorateAt, script } from './quorate.js';

const page = 'docs/operations/undo.md';
let url: string;
let db: Client;

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  url = cluster.nodes[0]!.url;
  db = connect(url);
  return async () => {
    await db.close();
    await cluster[Symbol.asyncDispose]();
  };
});

const quorate = (line: string, at = url) => quorateAt(at, line.split(' '));

async function valuesUnder(prefix: string, client = db) {
  const values: Record<string, string> = {};
  for await (const { key, value } of client.list(prefix)) values[key.slice(prefix.length)] = value;
  return values;
}

/** Overwrites keys that had the value `old`, and returns the arguments that undo it. */
async function spoil(prefix: string, count: number, client = db): Promise<string[]> {
  const setAll = (value: string) =>
    Promise.all(Array.from({ length: count }, (_, i) => client.set(`${prefix}${i}`, value)));
  await setAll('old');
  const indexes = (await setAll('bad')).map(({ index }) => index);
  const [from, to] = [Math.min(...indexes), Math.max(...indexes)];
  return `undo --prefix ${prefix} --from ${from} --to ${to}`.split(' ');
}

/** Starts the command in a new folder, in which it may save a file. */
function started(at: string, args: readonly string[]) {
  const cwd = temporaryFolder(onTestFinished);
  const program = Program.node([script, '--url', at, ...args], { cwd });
  onTestFinished(() => program[Symbol.asyncDispose]());
  return { program, saved: () => join(cwd, readdirSync(cwd)[0]!) };
}

it("the manual's commands find and undo a wrong bulk write", async () => {
  await Promise.all([db.set('prices/tea', '3.50'), db.set('prices/milk', '1.20')]);
  const indexes = new Map([
    ['1204', (await db.set('prices/tea', '0.00')).index],
    ['1231', (await db.set('prices/undefined', '0')).index],
    ['1260', (await db.remove('prices/milk')).index],
  ]);
  const local = (text: string) =>
    text
      .replaceAll(/\d{4}-[\d-]+T[\d:.]+Z/g, 'TIME')
      .replaceAll(/\b1\d{3}\b/g, (index) => String(indexes.get(index)));
  const [ofKey, ofPrefix, preview, undo] = samplesOf(page, 'shell')
    .flatMap((block) => block.trim().split('\n'))
    .map((line) => local(line.replace('quorate ', '')));
  const [changes, plan] = samplesOf(page, 'output').map(local) as [string, string];
  const withoutCreation = (text: string) =>
    local(text).replaceAll(/.*create\tprices\/(tea|milk).*\n/g, '');

  expect(withoutCreation((await quorate(ofKey!)).output)).toBe(
    changes.split('\n').slice(2).join('\n'),
  );
  expect(withoutCreation((await quorate(ofPrefix!)).output)).toBe(changes);
  expect(await quorate(preview!)).toMatchObject({ code: 0, output: plan });
  expect(await valuesUnder('prices/')).toEqual({ tea: '0.00', undefined: '0' });
  const { code, output, progress } = await quorate(undo!);
  expect([code, output]).toEqual([0, '2 restored, 1 removed, 0 already as before, 0 skipped.\n']);
  expect(progress).toContain('undone 1 of 3 keys');
  expect(await valuesUnder('prices/')).toEqual({ tea: '3.50', milk: '1.20' });
  expect(await quorate(undo!)).toMatchObject({
    code: 0,
    output: containing('3 already as before'),
  });
});

it('`history` cuts a long value, and has it whole with --json', async () => {
  const bytes = Buffer.alloc(300, 255);
  for (const value of [bytes, 'two\nlines', 'now']) await db.set('shown', value);
  expect((await quorate('history shown --limit 2')).output).toMatch(
    /\t"two\\nlines"\n.*\tbase64:\/{100}\S+\nOlder changes are not shown\.\n$/,
  );
  const lines = (await quorate('history shown --json')).output.trim().split('\n');
  expect(lines.map((line): unknown => JSON.parse(line))).toMatchObject([
    { type: 'overwrite', key: 'shown', former: { value: 'two\nlines', encoding: 'utf8' } },
    { former: { value: bytes.toString('base64'), encoding: 'base64' } },
    { type: 'create', former: null },
    { nodeId: 'n1', completeFrom: 1, more: false },
  ]);
});

it('an undo names each key that it skips, counts those of queues and topics, and exits with 4', async () => {
  await db.set('mixed/login', 'secret', { ttlMs: 600_000 });
  await Promise.all(['later', 'touched', 'timed'].map((name) => db.set(`mixed/${name}`, 'old')));
  const { index: from } = await db.remove('mixed/login');
  await Promise.all(
    ['later', 'touched', 'topics/t/v1/count'].map((name) => db.set(`mixed/${name}`, 'bad')),
  );
  const { index: to } = await db.set('mixed/timed', 'old', { ttlMs: 600_000 });
  await Promise.all([
    db.set('mixed/later', 'wanted'),
    db.touch('mixed/touched', { ttlMs: 600_000 }),
  ]);
  const { code, output } = await quorate(`undo --prefix mixed/ --from ${from} --to ${to} --json`);
  expect([code, ...output.trim().split('\n').sort()]).toEqual([
    4,
    '{"key":"mixed/later","status":"skipped","reason":"changed-later"}',
    '{"key":"mixed/login","status":"skipped","reason":"not-kept"}',
    '{"key":"mixed/touched","status":"skipped","reason":"touched"}',
    '{"restored":1,"removed":0,"unchanged":0,"skipped":3,"addOnKeys":1,"unfinished":0}',
  ]);
  expect(await db.getEntry('mixed/timed')).not.toHaveProperty('ttlMs');
});

it.each([
  ['undo --prefix  --from 1 --to 2', 2, 'The prefix is empty'],
  ['undo a --from 1', 2, '--to is missing'],
  ['undo a --from 3 --to 2', 2, '--from 3 is after --to 2'],
  ['undo a --from 1h --to 2', 2, 'Give the index of a log entry'],
  ['undo a --from 1 --to 99999999', 2, 'There is no entry 99999999'],
  ['undo --prefix a/* --from 1 --to 2', 2, 'not a pattern'],
  ['undo a/ --from 1 --to 2', 3, 'For a prefix, add --prefix'],
])('`%s` exits with %d', async (line, code, message) => {
  expect(await quorate(line)).toMatchObject({ code, output: '', errors: containing(message) });
});

it('an undo changes nothing if a later page no longer has the range', async () => {
  const args = await spoil('lost/', 1500);
  const address = await serving((incoming, response) => {
    if (!incoming.url!.includes('after=')) return passOn(incoming, response, url);
    const rest = { items: [], next: null, completeFrom: 1e6, appliedIndex: 1e6, nodeId: 'n1' };
    response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(rest));
  });
  const { code, errors } = await quorateAt(`http://${address}`, args);
  expect([code, errors]).toEqual([1, expect.stringMatching(/Nothing was changed.*--url.*backup/)]);
  expect(new Set(Object.values(await valuesUnder('lost/')))).toEqual(new Set(['bad']));
});

it('after a restart, `history` says where the history begins, and where else to look', async () => {
  await using cluster = await Cluster.start(HostedNode, 1);
  const node = cluster.nodes[0]!;
  await quorate('set early 1', node.url);
  const { index } = await success<SnapshotTaken>(node.fetch('/snapshot', { method: 'POST' }));
  await node.stop();
  await node.start();
  await quorate('set other 1', node.url);
  expect((await quorate('history early', node.url)).output).toBe(
    'No change of the key "early" is in the history. For a prefix, add --prefix. ' +
      `The history of n1 begins at entry ${index + 1}. For earlier changes, try the other members with --url, or a backup.\n`,
  );
});

it('the commands explain a node without a history', async () => {
  const address = await serving((incoming, response) => {
    if (incoming.url!.startsWith('/history')) refuse(response, 404, 'not-found');
    else passOn(incoming, response, url);
  });
  const expected = { code: 1, errors: containing('keeps no history') };
  expect(await quorate('history a', address)).toMatchObject(expected);
  expect(await quorate('undo a --from 1 --to 2', address)).toMatchObject(expected);
});

it('Ctrl-C saves the unwritten values as an export, and exits with 5', async () => {
  const args = await spoil('stopped/', 1500);
  let isWriting = false;
  // The proxy passes the reads on, and never responds to a write.
  const address = await serving((incoming, response) => {
    if (incoming.url !== '/batch') return passOn(incoming, response, url);
    void text(incoming).then(async (body) => {
      if (body.includes('"set"')) return void (isWriting = true);
      const headers = { 'content-type': 'application/json' };
      const answer = await fetch(`${url}/batch`, { method: 'POST', headers, body });
      response.writeHead(answer.status, headers).end(await answer.text());
    });
  });
  const { program, saved } = started(address, args);
  await program.until('the undo writes', () => isWriting);
  expect((await program.end('SIGINT')).code).toBe(5);
  expect(program.stderr).toContain(`quorate import ${saved()} --dry-run`);
  expect(statSync(saved()).mode & 0o777).toBe(0o600);
  expect((await quorate(`import ${saved()}`)).output).toBe('imported 1500 keys\n');
  expect(new Set(Object.values(await valuesUnder('stopped/')))).toEqual(new Set(['old']));
});

it('under a full limit, an undo removes first, continues after a rejected write, and saves that value', async () => {
  const sizes = { a: 1000, b: 40_000, c: 20_000 };
  for (const [name, size] of Object.entries(sizes)) await db.set(`full/${name}`, 'o'.repeat(size));
  const { index: from } = await db.set('full/a', 'bad');
  await Promise.all([db.set('full/b', 'bad'), db.remove('full/c')]);
  const { index: to } = await db.set('full/new', 'n'.repeat(30_000));
  await db.setLimit('full/', 30_000);
  const { program, saved } = started(
    url,
    `undo --prefix full/ --from ${from} --to ${to}`.split(' '),
  );
  expect((await program.exit).code).toBe(5);
  expect(program.stdout).toMatch(/^restore\tfull\/b\t.*\n2 restored, 1 removed/);
  expect(program.stderr).toContain('quorate limit set full/');
  await db.removeLimit('full/');
  expect((await quorate(`import ${saved()}`)).output).toBe('imported 1 key\n');
  const values = Object.entries(await valuesUnder('full/'));
  expect(Object.fromEntries(values.map(([name, { length }]) => [name, length]))).toEqual(sizes);
});

it("an undo continues after the leader's crash, and skips a key that changes while it runs", async () => {
  await using cluster = await Cluster.start(NodeProcess, 3);
  const urls = cluster.nodes.map((node) => node.url).join();
  await using client = connect(urls, { timeoutMs: 100_000 });
  const args = await spoil('crash/', 3000, client);
  const leader = await cluster.settled();
  let output = '';
  let late: Promise<unknown> | undefined;
  const progress = (line: string) => {
    if (line.startsWith('undone 0 ')) late = client.set('crash/2999', 'wanted');
    if (line.startsWith('undone 1000 ')) leader.signal('SIGKILL');
  };
  const code = await execute([...args, '--url', urls, '--timeout', '100s'], {
    print: (printed) => Promise.resolve(void (output += String(printed))),
    printError: (printed) => void (output += printed),
    isTerminal: false,
    progress,
    input: () => process.stdin,
    run: () => Promise.resolve(0),
  });
  await Promise.all([late, leader.exit]);
  expect([code, output]).toEqual([
    4,
    'skipped\tcrash/2999\tit has changed after the range\n2999 restored, 0 removed, 0 already as before, 1 skipped.\n',
  ]);
  const { 2999: wanted, ...rest } = await valuesUnder('crash/', client);
  expect([wanted, ...new Set(Object.values(rest))]).toEqual(['wanted', 'old']);
});
