import { openQueue, type QueueAddress } from '../load/queues.js';

// One worker process, whose handler does nothing. It answers each message with the number of its jobs so far.

const [system, address, name] = process.argv.slice(2) as QueueAddress;
const jobs = openQueue([system, address, name]);
let handled = 0;
process.once('message', () => jobs.work(() => handled++));
process.on('message', () => process.send?.(handled));
process.on('disconnect', () => process.exit(0));
process.send?.(handled);
