import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { expect, it, onTestFinished } from 'vitest';
import type { Client } from '../client.js';
import { connectNode } from '../connect.js';

/** Accepts each write. At a message, it closes its connections and then wakes the test. */
const server = `
  const { parentPort, workerData: flag } = require('node:worker_threads');
  const answer = JSON.stringify({ index: 1, term: 1, removed: 1, more: false });
  const server = require('node:http').createServer((_, response) => response.end(answer));
  server.keepAliveTimeout = 600000;
  server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));
  parentPort.on('message', () => {
    server.closeAllConnections();
    Atomics.store(flag, 0, 1);
    Atomics.notify(flag, 0);
  });`;

it.each([
  ['set', (db: Client) => db.set('a', '1')],
  ['removePrefix', (db: Client) => db.removePrefix('a')],
])(
  '%s without a session succeeds after its connections were closed during a block',
  async (_, write) => {
    const flag = new Int32Array(new SharedArrayBuffer(4));
    const worker = new Worker(server, { eval: true, workerData: flag });
    onTestFinished(() => worker.terminate().then(() => undefined));
    const [port] = (await once(worker, 'message')) as [number];
    const db = connectNode(`http://127.0.0.1:${port}`);
    await Promise.all([write(db), write(db), write(db)]);
    worker.postMessage('close');
    Atomics.wait(flag, 0, 0);
    await expect(write(db)).resolves.toBeDefined();
  },
);
