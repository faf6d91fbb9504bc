import { randomUUID } from 'node:crypto';
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { containing, passOn, refuse, serving } from './fixtures.js';
import { quorateAt } from './quorate.js';

let node: HostedNode;

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  node = cluster.nodes[0]!;
  return () => cluster[Symbol.asyncDispose]();
});

function setClock(now: string): void {
  vi.useFakeTimers({ toFake: ['Date'], shouldAdvanceTime: true });
  vi.setSystemTime(now);
  onTestFinished(() => void vi.useRealTimers());
}

/** A new hour in the middle of a test would keep one more backup. */
const startOfHour = '2030-01-01T00:00Z';

/** Changes the store, saves a backup, and returns its name. */
async function save(folder: string, keep: number, { url } = node): Promise<string> {
  await quorateAt(url, ['set', 'a', '1']);
  const { code, output, errors } = await quorateAt(url, [
    'snapshot',
    folder,
    `--keep=${keep}`,
    '--json',
  ]);
  expect(code, errors).toBe(0);
  return basename((JSON.parse(output) as { file: string }).file);
}

const namesIn = (folder: string) => new Set(readdirSync(folder));

it('`--keep` creates the folder, and keeps the latest backups also if the clock is set back', async () => {
  const folder = join(temporaryFolder(onTestFinished), 'backups');
  const names: string[] = [];
  for (const year of [2033, 2032, 2031, 2030]) {
    setClock(`${year}-01-31T03:00:00Z`);
    names.push(await save(folder, 2));
  }
  expect(names[3]).toMatch(/^quorate-20300131T03\d{4}Z-\w{8}-\d+\.snapshot$/);
  expect(namesIn(folder)).toEqual(new Set(names.slice(2)));
});

it.each([
  [
    'quick runs leave the backups of earlier days',
    '01T03:00 02T03:00 03T03:00 04T09:00 04T09:01 04T09:02 04T09:03',
    '02T03:00 03T03:00 04T09:01 04T09:02 04T09:03',
  ],
  [
    'later days leave only the last of the quick runs',
    '04T09:00 04T09:01 04T09:02 05T03:00 06T03:00',
    '04T09:02 05T03:00 06T03:00',
  ],
  ['hourly runs leave three', '01T01:00 01T02:00 01T03:00 01T04:00', '01T02:00 01T03:00 01T04:00'],
])('with `--keep 3`, %s', async (_, runs, kept) => {
  const folder = temporaryFolder(onTestFinished);
  const names = new Map<string, string>();
  for (const time of runs.split(' ')) {
    setClock(`2030-01-${time}Z`);
    names.set(time, await save(folder, 3));
  }
  expect(namesIn(folder)).toEqual(new Set(kept.split(' ').map((time) => names.get(time))));
});

it('`--keep` removes no foreign file, and no backup of another cluster', async () => {
  setClock(startOfHour);
  const folder = temporaryFolder(onTestFinished);
  const old = await save(folder, 1);
  await using bootstrapped = await Cluster.start(HostedNode, 1);
  const first = await save(folder, 1, bootstrapped.nodes[0]);
  const [link, directory] = [first.replace(/\d+\./, '0.'), first.replace(/\d+\./, '1.')];
  const files = ['notes', `${first}.gz`, `copy-${first}`];
  for (const name of files) writeFileSync(join(folder, name), '');
  symlinkSync('notes', join(folder, link));
  mkdirSync(join(folder, directory));
  const second = await save(folder, 1, bootstrapped.nodes[0]);
  expect(namesIn(folder)).toEqual(new Set([old, second, link, directory, ...files]));
  const { errors } = await quorateAt(node.url, ['snapshot', folder, '--keep=1']);
  expect(errors).toContain('backups of other clusters: 1');
});

it.each<[string, (file: Buffer) => Uint8Array]>([
  ['is cut', (file) => file.subarray(0, 10)],
  ['has a changed byte', (file) => file.with(-25, ~file.at(-25)!)],
])('`--keep` names a backup that %s, leaves it, and does not count it', async (_, damage) => {
  setClock(startOfHour);
  const folder = temporaryFolder(onTestFinished);
  await save(folder, 3);
  const [good, damaged] = [await save(folder, 3), await save(folder, 3)];
  writeFileSync(join(folder, damaged), damage(readFileSync(join(folder, damaged))));
  await quorateAt(node.url, ['set', 'a', '2']);
  const outcome = await quorateAt(node.url, ['snapshot', folder, '--keep=2']);
  expect(outcome).toMatchObject({ code: 0, errors: containing(damaged) });
  expect(readdirSync(folder)).toEqual(expect.arrayContaining([good, damaged]));
  expect(readdirSync(folder)).toHaveLength(3);
});

it.each([
  ['saves a whole backup', Infinity, 0],
  ['refuses a cut one', -1, 1],
])('behind a proxy that drops Content-Length, `snapshot` %s', async (_, end, code) => {
  const answer = await node.fetch('/backup');
  const headers = [...answer.headers].filter(([name]) => name !== 'content-length');
  const body = Buffer.from(await answer.arrayBuffer()).subarray(0, end);
  const proxy = await serving((_, response) => response.writeHead(200, headers).end(body));
  const folder = temporaryFolder(onTestFinished);
  expect(await quorateAt(proxy, ['snapshot', join(folder, 'backup')])).toMatchObject({
    code,
    errors: code === 0 ? '' : containing('ended early'),
  });
  expect(readdirSync(folder)).toEqual(code === 0 ? ['backup'] : []);
});

it.each([
  ['snapshot new/', 'add --keep N'],
  ['snapshot missing/file', 'missing does not exist'],
  ['snapshot missing/folder --keep=1', 'missing does not exist'],
  ['verify .', 'is a folder'],
])('`%s` names what is wrong with the path', async (line, cause) => {
  const [command = '', path = '', ...options] = line.split(' ');
  const outcome = await quorateAt(node.url, [
    command,
    join(temporaryFolder(onTestFinished), path),
    ...options,
  ]);
  expect(outcome).toMatchObject({ code: 1, errors: containing(cause) });
});

it('runs at the same time all succeed, and leave a whole backup', async () => {
  const folder = temporaryFolder(onTestFinished);
  await Promise.all([1, 2, 3, 4].map(() => save(folder, 1)));
  const [name = ''] = readdirSync(folder);
  expect(await quorateAt(node.url, ['verify', join(folder, name)])).toMatchObject({ code: 0 });
});

it('a damaged download removes and records nothing', async () => {
  const folder = temporaryFolder(onTestFinished);
  const good = await save(folder, 1);
  const damaged = readFileSync(join(folder, good)).subarray(0, -1);
  const methods = new Set<string | undefined>();
  const proxy = await serving((request, response) => {
    methods.add(request.method);
    const headers = { 'quorate-index': 99, 'quorate-term': 1, 'content-length': damaged.length };
    if (request.url!.startsWith('/backup')) response.writeHead(200, headers).end(damaged);
    else passOn(request, response, node.url);
  });
  const outcome = await quorateAt(proxy, ['snapshot', folder, '--keep=1', '--record']);
  expect(outcome).toMatchObject({ code: 1 });
  expect([readdirSync(folder), ...methods]).toEqual([[good], 'GET']);
});

it('the partial file of a killed run is removed, and that of a running one is not', async () => {
  const folder = temporaryFolder(onTestFinished);
  const partialOfAge = (hours: number) => {
    const name = `.quorate-${randomUUID()}.partial`;
    const time = new Date(Date.now() - hours * 3_600_000);
    writeFileSync(join(folder, name), '');
    utimesSync(join(folder, name), time, time);
    return name;
  };
  const [running] = [0, 1, -1].map(partialOfAge);
  const saved = await save(folder, 1);
  expect(namesIn(folder)).toEqual(new Set([running, saved]));
});

it.each(['--keep=0', '--keep=-1', '--keep=1 --stale', '--record --stale'])(
  '`snapshot %s` is refused',
  async (options) => {
    const outcome = await quorateAt(node.url, [
      'snapshot',
      temporaryFolder(onTestFinished),
      ...options.split(' '),
    ]);
    expect(outcome).toMatchObject({ code: 2 });
  },
);

it('a backup that cannot be recorded is kept, and the exit code is 5', async () => {
  const folder = temporaryFolder(onTestFinished);
  const proxy = await serving((request, response) => {
    if (request.method !== 'GET') refuse(response, 403, 'needs-writer', 'No. Nothing was changed.');
    else if (request.url !== '/status') passOn(request, response, node.url);
    else response.writeHead(404).end();
  });
  expect(await quorateAt(proxy, ['snapshot', folder, '--keep=1', '--record'])).toMatchObject({
    code: 5,
    errors: expect.stringMatching(
      /was saved, but --record has failed\. This error applies only to that step: No\. Nothing was changed\.\n$/,
    ) as string,
  });
  expect(readdirSync(folder)).toHaveLength(1);
});

it('the metric has the time of the last recorded backup, also after a restart, and 0 before the first', async () => {
  const recordedMs = async () => {
    await quorateAt(node.url, ['health']);
    const text = await (await node.fetch('/metrics')).text();
    return Math.round(1000 * Number(/^quorate_last_backup_seconds (.*)/m.exec(text)?.[1]));
  };
  expect(await recordedMs()).toBe(0);
  const before = Date.now();
  await quorateAt(node.url, [
    'snapshot',
    join(temporaryFolder(onTestFinished), 'backup'),
    '--record',
  ]);
  await node.stop();
  await node.start();
  expect(await recordedMs()).toBeGreaterThanOrEqual(before);
});
