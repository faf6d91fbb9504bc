import { fork, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { fakeNode } from '../../test/fixtures.js';
import { writeJson } from './data-directory.js';
import { endLeftovers, identify, isAlive, PidFile } from './pid-file.js';

/** A process that runs until it gets a signal. */
function sleeper(): ChildProcess & { pid: number } {
  const child = spawn('sleep', ['600'], { stdio: 'ignore' });
  onTestFinished(() => void child.kill('SIGKILL'));
  if (child.pid === undefined) throw new Error('sleep could not be started');
  return child as ChildProcess & { pid: number };
}

async function deadProcess() {
  const child = sleeper();
  const identity = identify(child.pid);
  child.kill('SIGKILL');
  await once(child, 'exit');
  return identity;
}

function leave(dataDir: string, contents: object): void {
  writeJson(join(dataDir, 'processes.json'), { port: 8080, nodes: [], ...contents });
}

async function acquire(dataDir: string): Promise<PidFile> {
  const pids = await PidFile.acquire(dataDir, 8080);
  onTestFinished(() => pids.release());
  return pids;
}

function pretendWindows(): void {
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  onTestFinished(() => platform.mockRestore());
}

it('refuses a second supervisor, and names the first one and its dashboard', async () => {
  const directory = temporaryFolder(onTestFinished);
  const pids = await PidFile.acquire(directory, 8080);
  const second = () => PidFile.acquire(directory, 8081);
  await expect(second).rejects.toThrow(`pid ${process.pid}`);
  await expect(second).rejects.toThrow('http://127.0.0.1:8080');
  pids.release();
  expect(readdirSync(directory)).toEqual([]);
  (await second()).release();
});

it('does not end the nodes of a running supervisor', async () => {
  const directory = temporaryFolder(onTestFinished);
  const node = sleeper();
  (await acquire(directory)).record([{ id: 'n1', pid: node.pid }]);
  expect(await endLeftovers(directory)).toEqual([]);
  expect(isAlive(identify(node.pid))).toBe(true);
});

it('resumes a paused node of a dead supervisor, so that it can shut down', async () => {
  const directory = temporaryFolder(onTestFinished);
  const env = { ...process.env, HTTP_SERVER_PORT: '0', RAFT_VOLUME_DIR: directory };
  const node = fork(fakeNode, { env, silent: true });
  onTestFinished(() => void node.kill('SIGKILL'));
  const left = once(node, 'exit');
  await once(node.stdout!, 'data');
  node.kill('SIGSTOP');
  node.disconnect();
  const leftover = { id: 'n1', pid: node.pid! };
  leave(directory, {
    supervisor: await deadProcess(),
    nodes: [{ ...leftover, ...identify(leftover.pid) }],
  });
  expect(await endLeftovers(directory)).toEqual([leftover]);
  expect(await left).toEqual([0, null]);
});

it('kills a node of a dead supervisor that does not end by itself', async () => {
  const directory = temporaryFolder(onTestFinished);
  const node = sleeper();
  const left = once(node, 'exit');
  leave(directory, {
    supervisor: await deadProcess(),
    nodes: [{ id: 'n1', ...identify(node.pid) }],
  });
  const ending = endLeftovers(directory);
  vi.setSystemTime(Date.now() + 5000);
  onTestFinished(() => void vi.useRealTimers());
  await ending;
  expect(await left).toEqual([null, 'SIGKILL']);
  expect(readdirSync(directory)).toEqual([]);
});

it('never ends another process that has got the pid of a node', async () => {
  const directory = temporaryFolder(onTestFinished);
  const other = sleeper();
  leave(directory, {
    supervisor: await deadProcess(),
    nodes: [{ id: 'n1', pid: other.pid, startTime: '1' }],
  });
  expect(await endLeftovers(directory)).toEqual([]);
  expect(isAlive(identify(other.pid))).toBe(true);
  expect(existsSync(join(directory, 'processes.json'))).toBe(false);
});

it('tells a running process from an ended one on a system without /proc', async () => {
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('darwin');
  onTestFinished(() => platform.mockRestore());
  const running = identify(sleeper().pid);
  expect(running.startTime).toMatch(/\d:\d\d/);
  expect(isAlive(running)).toBe(true);
  expect(isAlive(await deadProcess())).toBe(false);
});

it('keeps the directory of a running supervisor whose pid is from another container', async () => {
  const directory = temporaryFolder(onTestFinished);
  await acquire(directory);
  const contents = JSON.parse(readFileSync(join(directory, 'processes.json'), 'utf8')) as object;
  leave(directory, { ...contents, supervisor: { pid: 1, startTime: 'another container' } });
  await endLeftovers(directory);
  await expect(PidFile.acquire(directory, 8081)).rejects.toThrow('already runs');
});

it('removes the socket of a killed supervisor', async () => {
  const directory = temporaryFolder(onTestFinished);
  writeFileSync(join(directory, 'supervisor.0'), '');
  leave(directory, { supervisor: await deadProcess(), socket: 'supervisor.0' });
  await endLeftovers(directory);
  expect(readdirSync(directory)).toEqual([]);
});

// On Linux, the address of a named pipe is a socket file in the current folder.
it('on Windows, keeps the directory of a running supervisor', async () => {
  pretendWindows();
  const directory = temporaryFolder(onTestFinished);
  await acquire(directory);
  await endLeftovers(directory);
  await expect(PidFile.acquire(directory, 8081)).rejects.toThrow('already runs');
});

it('on Windows, a reused pid neither blocks the start nor ends another process', async () => {
  const other = identify(sleeper().pid);
  pretendWindows();
  const directory = temporaryFolder(onTestFinished);
  leave(directory, { supervisor: other, socket: 'supervisor.0', nodes: [{ id: 'n1', ...other }] });
  expect(await endLeftovers(directory)).toEqual([]);
  expect(process.kill(other.pid, 0)).toBe(true);
  await acquire(directory);
});

it('ends nothing in a new directory', async () => {
  expect(await endLeftovers(temporaryFolder(onTestFinished))).toEqual([]);
});
