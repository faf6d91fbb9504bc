// A worker process whose handlers never fail by their own fault. It stops at SIGTERM.
import { setTimeout as pause } from 'node:timers/promises';
import { connect } from '@quorate/client';
import { queue } from '@quorate/queue';

const db = connect(process.argv[2]);
const stop = new AbortController();
process.on('SIGTERM', () => stop.abort());

async function handle(job) {
  const { number, blocksMs = 0 } = job.data;
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, blocksMs);
  await pause(Math.random() * 1000);
  if (number % 3 === 1) await db.get('any');
  if (number % 3 === 2) await db.get('any', { signal: job.signal });
  // Without a call that can fail, a job has no reason to run twice.
  if (number % 3 === 0) console.log(number);
  return { writes: [{ type: 'increment', key: `done/${number}` }] };
}

await queue(db, 'q').work(handle, { concurrency: 8, attempts: 1, signal: stop.signal });
await db.close();
