import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { Program, temporaryFolder } from '../test-kit/index.mjs';
import { exclusively } from './exclusively.mjs';

const withLock = (work) => work(join(temporaryFolder(after), 'lock'));

/** A process that keeps the lock until it is killed. */
function holder(lock) {
  const program = `import { exclusively } from '${new URL('./exclusively.mjs', import.meta.url)}';
    await exclusively(() => new Promise(() => setInterval(console.log, 10, 'acquired')), '${lock}');`;
  const started = Program.node(['--input-type=module', '-e', program]);
  after(() => started.stop());
  return started;
}

test('a task waits until the holder of the lock has ended, and names the holder and the lock file', () =>
  withLock(async (lock) => {
    const first = holder(lock);
    await first.printed('acquired');
    const second = holder(lock);
    await second.printed(lock);
    assert.match(second.output, new RegExp(`^Waiting for process ${first.pid} .*\n?$`));
    await first.end('SIGKILL');
    await second.printed('acquired');
  }));

test(
  'a lock is stale if another process has got the pid of its holder',
  { skip: process.platform !== 'linux' },
  () =>
    withLock(async (lock) => {
      const killed = holder(lock);
      await killed.printed('acquired');
      await killed.end('SIGKILL');
      writeFileSync(lock, readFileSync(lock, 'utf8').replace(killed.pid, process.pid));
      await holder(lock).printed('acquired');
    }),
);

test('a lock that is older than the last boot is stale, even if its pid is in use', () =>
  withLock(async (lock) => {
    await holder(lock).printed('acquired');
    utimesSync(lock, 1, 1);
    assert.equal(await exclusively(async () => 'ran', lock), 'ran');
    assert.equal(existsSync(lock), false);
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
