import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { afterAll, beforeAll, expect, it } from 'vitest';

// These tests need Python 3.15. They install their packages from PyPI into a temporary folder.

const dir = mkdtempSync(join(tmpdir(), 'quorate-openapi-'));
const fileOf = (name: string) => join(import.meta.dirname, 'python', name);

/** Runs a program, from the installed packages if they have it. Rejects with its output if it fails. */
function run(program: string, ...args: string[]): Promise<string> {
  const env = {
    ...process.env,
    PATH: `${join(dir, 'venv/bin')}:${process.env.PATH}`,
    PYTHONPATH: dir,
    NO_PROXY: `127.0.0.1,${process.env.NO_PROXY ?? ''}`,
  };
  return new Promise((resolve, reject) => {
    execFile(program, args, { cwd: dir, env }, (error, output) => {
      if (error === null) resolve(output);
      else reject(new Error(`${error.message}\n${output}`));
    });
  });
}

beforeAll(async () => {
  await run('python3', '-m', 'venv', 'venv');
  await run(
    'pip',
    'install',
    '--quiet',
    '--no-compile',
    '--requirement',
    fileOf('requirements.txt'),
  );
}, 600_000);

afterAll(() => rmSync(dir, { recursive: true }), 600_000);

it('schemathesis finds no 500 and no undocumented answer on the routes of keys, leases and locks', async () => {
  await using cluster = await Cluster.start(NodeProcess, 1);
  const { url } = cluster.nodes[0]!;
  const routes = '^/(kv|get|set|remove|batch|txn|leases|lock)';
  const report = await run(
    'schemathesis',
    '--config-file',
    fileOf('schemathesis.toml'),
    'run',
    `${url}/openapi.json`,
    '--url',
    url,
    '--include-path-regex',
    routes,
  );
  console.log(report);
  expect(Number(/(\d+) generated/.exec(report)?.[1])).toBeGreaterThan(1000);
});

it('a Python client that is generated from the document writes and reads', async () => {
  await using cluster = await Cluster.start(NodeProcess, 1);
  const node = cluster.nodes[0]!;
  await run(
    'openapi-python-client',
    'generate',
    '--url',
    `${node.url}/openapi.json`,
    '--meta',
    'none',
    '--fail-on-warning',
  );
  await run('python', fileOf('use_client.py'), node.url);
  expect(await (await node.fetch('/kv/users/zoë')).text()).toBe('héllo');
});
