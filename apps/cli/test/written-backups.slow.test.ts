import {
  fstatSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { spyOnSync } from '@quorate/test-kit/syncs';
import { beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest';
import { containing, passOn, serving } from './fixtures.js';
import { quorateAt } from './quorate.js';
import { durable, recordSyncs } from './recorded-syncs.js';

let url: string;
let folder: string;
let target: string;

beforeAll(async () => {
  // A node in this process would share the intercepted syncs.
  const cluster = await Cluster.start(NodeProcess, 1);
  ({ url } = cluster.nodes[0]!);
  return () => cluster[Symbol.asyncDispose]();
});

beforeEach(() => {
  folder = temporaryFolder(onTestFinished);
  target = join(folder, 'backup');
});

const snapshot = (options: readonly string[], at = url) =>
  quorateAt(at, ['snapshot', target, '--timeout=100s', ...options]);
const modeOf = (path: string) => statSync(path).mode & 0o777;
const ways = [[[]], [['--stale']], [['--keep=1']]];

it.each(ways)('`snapshot` with %j saves a private file that survives a power cut', async (way) => {
  const syncsOf = recordSyncs(folder);
  const { output, errors } = await snapshot([...way, '--json']);
  expect(errors).toBe('');
  const { file } = JSON.parse(output) as { file: string };
  expect(syncsOf(file)).toEqual(durable);
  expect(modeOf(file)).toBe(0o600);
});

it('`snapshot --keep` creates a private folder that survives a power cut', async () => {
  const syncsOf = recordSyncs(folder);
  await snapshot(['--keep=1']);
  expect(syncsOf(target).isNameSynced).toBe(true);
  expect(modeOf(target)).toBe(0o700);
});

it.each(['file', 'folder'])(
  '`snapshot --keep` fails and keeps the older backup if the sync of the %s fails',
  async (failing) => {
    await snapshot(['--keep=1']);
    const [older] = readdirSync(target);
    await quorateAt(url, ['set', 'a', '1']);
    spyOnSync('fsync').mockImplementation((fd) =>
      fstatSync(fd).isFile() === (failing === 'file')
        ? Promise.reject(new Error('EIO'))
        : Promise.resolve(),
    );
    expect(await snapshot(['--keep=1'])).toMatchObject({ code: 1, errors: containing('EIO') });
    expect(readdirSync(target)).toContain(older);
  },
);

it.each(ways)('`snapshot` with %j does not replace an existing file', async (way) => {
  writeFileSync(target, 'another backup');
  expect(await snapshot(way)).toMatchObject({ code: 1 });
  expect(readFileSync(target, 'utf8')).toBe('another backup');
});

it('`snapshot` does not replace a symbolic link to a disk that is not mounted', async () => {
  symlinkSync('missing/backup', target);
  expect(await snapshot([])).toMatchObject({ code: 1, errors: containing('EEXIST') });
  expect(readlinkSync(target)).toBe('missing/backup');
});

it('`snapshot` does not replace a file that appears during the download', async () => {
  const proxy = await serving((request, response) => {
    if (request.url!.startsWith('/backup')) writeFileSync(target, 'another backup');
    passOn(request, response, url);
  });
  expect(await snapshot([], proxy)).toMatchObject({ code: 1, errors: containing('EEXIST') });
  expect(readFileSync(target, 'utf8')).toBe('another backup');
  expect(readdirSync(folder)).toEqual(['backup']);
});
