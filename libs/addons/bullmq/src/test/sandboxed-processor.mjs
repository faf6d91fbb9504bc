import { createBackend } from '@quorate/bullmq';
import { connect } from '@quorate/client';
import { Queue, setDefaultBackendFactory } from 'bullmq';

const url = process.env.QUORATE_URL;
if (url) setDefaultBackendFactory(createBackend(connect(url)));

/** @param {import('bullmq').SandboxedJob<{ queueName: string, connection: {} }>} job */
export default async function addNextJob(job) {
  const queue = new Queue(job.data.queueName, { connection: job.data.connection });
  await queue.add('next', 'from the sandbox');
  await queue.close();
  return process.execArgv;
}
