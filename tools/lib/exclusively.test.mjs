import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, utimesSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { temporaryFolder } from '../test-kit/index.mjs';
import { exclusively } from './exclusively.mjs';

const withLock = (work) => work(join(temporaryFolder(after), 'lock'));

test('a task waits until the process that holds the lock has ended', () =>
  withLock(async (lock) => {
    const holder = spawn('sleep', ['60']);
    await once(holder, 'spawn');
    writeFileSync(lock, String(holder.pid));
    let ran = false;
    const task = exclusively(async () => (ran = true), lock);
    await new Promise((resolve) => setImmediate(resolve));
    assert.equal(ran, false);
    holder.kill();
    await task;
    assert.equal(ran, true);
    assert.equal(existsSync(lock), false);
  }));

test('a lock that is older than the last boot is stale, even if its pid is in use', () =>
  withLock(async (lock) => {
    writeFileSync(lock, String(process.pid));
    utimesSync(lock, 1, 1);
    assert.equal(await exclusively(async () => 'ran', lock), 'ran');
  }));

test('the lock is released after a failed task', () =>
  withLock(async (lock) => {
    await assert.rejects(
      exclusively(() => Promise.reject(new Error('no space')), lock),
      /no space/,
    );
    assert.equal(existsSync(lock), false);
  }));

test('of four processes that find a stale lock, only one at a time runs its task', () =>
  withLock(async (lock) => {
    const inside = `${lock}.inside`;
    const program = `
      import { mkdirSync, rmdirSync } from 'node:fs';
      import { createInterface } from 'node:readline';
      import { setTimeout as sleep } from 'node:timers/promises';
      import { exclusively } from '${new URL('./exclusively.mjs', import.meta.url)}';
      const task = async () => {
        mkdirSync('${inside}');
        await sleep(20);
        rmdirSync('${inside}');
      };
      for await (const _ of createInterface({ input: process.stdin })) {
        await exclusively(task, '${lock}').then(() => console.error('done'), console.error);
      }`;
    const processes = Array.from({ length: 4 }, () =>
      spawn(process.execPath, ['--no-warnings', '--input-type=module', '-e', program], {
        stdio: ['pipe', 'ignore', 'pipe'],
      }),
    );
    const outcomes = processes.map(({ stderr }) =>
      createInterface({ input: stderr })[Symbol.asyncIterator](),
    );
    try {
      const ended = spawn('true');
      await once(ended, 'exit');
      for (let round = 0; round < 15; round += 1) {
        writeFileSync(lock, String(ended.pid));
        for (const { stdin } of processes) stdin.write('\n');
        for (const outcome of outcomes) assert.equal((await outcome.next()).value, 'done');
      }
    } finally {
      for (const each of processes) each.kill();
    }
  }));
