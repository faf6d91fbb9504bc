import { parentPort } from 'node:worker_threads';

/** A thread that answers each message at the time that the message names. `setTimeout` can be wrong by 1 ms. */
const neverChanged = new Int32Array(new SharedArrayBuffer(4));
parentPort?.on('message', (dueNs: bigint) => {
  Atomics.wait(neverChanged, 0, 0, Number(dueNs - process.hrtime.bigint()) / 1e6);
  parentPort?.postMessage('due');
});
