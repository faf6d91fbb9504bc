import { eventually, Program } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { beforeAll, expect, it } from 'vitest';
import { containing, passOn, refuse, serving } from './fixtures.js';
import { quorateAt, script } from './quorate.js';

let node: HostedNode;

const quorate = (line: string, input?: string) => quorateAt(node.url, line.split(' '), input);
const jsonOf = async (line: string): Promise<unknown> =>
  JSON.parse((await quorate(`${line} --json`)).output);

beforeAll(async () => {
  const cluster = await Cluster.prepare(HostedNode, 1, { QUORATE_QUOTA: '1MiB' });
  node = cluster.nodes[0]!;
  node.prefixLimits = new Map([['app/', { percent: 25 }]]);
  await node.start();
  await cluster.form();
  await eventually(async () => expect((await quorate('limit list')).output).toContain('256 KiB'));
  return () => cluster[Symbol.asyncDispose]();
});

it('a limit refuses writes until it is removed, and `list` and `usage` print its use', async () => {
  await quorate('set jobs/a', 'x'.repeat(9000));
  expect(await quorate('limit set jobs/ 10KiB')).toMatchObject({
    code: 0,
    output: 'limited jobs/ to 10 KiB; it uses 8.8 KiB\n',
    errors: '',
  });
  const table = [
    'SIZE     LIMIT   FULL  SET BY    PREFIX',
    '8.8 KiB  10 KiB  88%   operator  jobs/',
    '',
  ].join('\n');
  expect((await quorate('limit list jobs/')).output).toBe(table);
  expect((await quorate('usage jobs/')).output).toContain(table);
  expect((await quorate('usage')).output).toMatch(/256 KiB \(25% of the quota\) +0% +option +app/);
  expect(await jsonOf('limit list jobs/')).toMatchObject({
    limits: [{ prefix: 'jobs/', usedBytes: 9054, limitBytes: 10_240 }],
    quota: { limitBytes: 2 ** 20 },
  });
  expect(await quorate('set jobs/b', 'x'.repeat(2000))).toMatchObject({
    code: 1,
    errors: containing('quorate limit set jobs/ SIZE'),
  });

  expect(await quorate('limit remove jobs/')).toMatchObject({
    code: 0,
    output: 'removed the limit on jobs/\n',
    errors: '',
  });
  expect((await quorate('set jobs/b', 'x'.repeat(2000))).code).toBe(0);
  expect(await jsonOf('limit remove jobs/')).toMatchObject({ existed: false, limit: null });
});

it('the built program takes a size that the shell has split into two arguments', async () => {
  const args = ['--url', node.url, 'limit', 'set', 'split/', '40', 'MiB'];
  await using program = Program.node([script, ...args]);
  await program.exit;
  expect(program.stdout).toBe('limited split/ to 40 MiB; it uses 0 bytes\n');
});

it.each([
  ['40 MiB', 40 * 2 ** 20],
  ['40mb', 40_000_000],
  ['40M', 40 * 2 ** 20],
  ['4096', 4096],
  ['50 %', 2 ** 19],
  ['0', 0],
])('the size `%s` is %i bytes', async (size, limitBytes) => {
  const { output } = await quorateAt(node.url, ['limit', 'set', 'sizes/', size, '--json']);
  expect(JSON.parse(output)).toMatchObject({ limit: { prefix: 'sizes/', limitBytes } });
});

it.each([
  [['set', 'bad/', 'much'], "'much' is not a size"],
  [['set', 'bad/', '1,5GB'], "'1,5GB' is not a size"],
  [['set', 'bad/', '0.4'], "'0.4' is not a size"],
  [['set', 'bad/', '101%'], 'The most is 1024TiB or 100%'],
  [['set', 'bad/', ''], "'' is not a size"],
  [['set', 'bad/'], 'a prefix and then a size'],
  [['set', '40MiB'], 'a prefix and then a size'],
  [['set', '40', 'MiB'], 'a prefix and then a size'],
  [['set', '40MiB', 'bad/'], 'a prefix and then a size'],
  [['set', 'bad/*', '40MiB'], 'a prefix is not a pattern'],
  [['set', '', '40MiB'], 'The prefix is empty'],
  [['remove', ''], 'The prefix is empty'],
  [['remove'], "argument 'prefix'"],
  [['bad/', '40MiB'], 'explains set, list and remove'],
])('`limit` with %j changes nothing, and names the mistake', async (args, cause) => {
  const before = await quorate('limit list');
  const outcome = await quorateAt(node.url, ['limit', ...args]);
  expect(outcome).toMatchObject({ code: 2, output: '', errors: containing(cause) });
  expect(await quorate('limit list')).toEqual(before);
});

it('a limit below the present use keeps the keys, and says that writes are refused', async () => {
  await quorate('set low/a', 'x'.repeat(2000));
  const { code, errors } = await quorate('limit set low/ 1KiB');
  expect(code).toBe(0);
  expect(errors).toMatch(/Nothing was removed\. Writes that add data there are rejected/);
  expect((await quorate('get low/a')).code).toBe(0);
});

it('a prefix that no key has gets a warning', async () => {
  expect((await quorate('limit set later/ 1KiB')).errors).toContain("No key begins with 'later/'");
});

it('the built program warns once about a size without a unit, in its own format', async () => {
  await using program = Program.node([script, '--url', node.url, 'limit', 'set', 'bare/', '40']);
  await program.exit;
  expect(program.stderr.match(/.*40MiB/g)).toEqual([containing('quorate: warning: ')]);
});

it('`remove` says that the limit of the option still holds', async () => {
  const errors = containing("RaftModule still limits 'app/' to 256 KiB (25% of the quota).");
  await quorate('limit set app/ 50%');
  expect(await quorate('limit remove app/')).toMatchObject({
    output: 'removed the limit on app/\n',
    errors,
  });
  expect(await quorate('limit remove app/')).toMatchObject({
    code: 0,
    output: 'no operator has set a limit on app/\n',
    errors,
  });
  expect((await quorate('limit remove app/below/')).errors).toBe('');
});

it('a limit that was set counts as done, even if it cannot be read afterwards', async () => {
  const address = await serving((request, response) => {
    if (request.method === 'PUT') passOn(request, response, node.url);
    else refuse(response, 400, 'bad-request');
  });
  expect(await quorateAt(address, ['limit', 'set', 'unread/', '1KiB'])).toMatchObject({
    code: 0,
    output: 'limited unread/ to 1KiB\n',
    errors: containing('could not be read afterwards'),
  });
});
