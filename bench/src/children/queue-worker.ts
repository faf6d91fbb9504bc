import { openQueue, type QueueSetup } from '../load/queues.js';

// One worker process, whose handler does nothing. It answers each message with the number of its jobs so far.

const jobs = await openQueue(JSON.parse(process.argv[2] ?? '') as QueueSetup);
let handled = 0;
process.once('message', () => jobs.work(() => handled++));
process.on('message', () => process.send?.(handled));
process.on('disconnect', () => process.exit(0));
process.send?.(handled);
