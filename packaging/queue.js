// `quorate/queue` joins two add-ons, because the metrics also cover the queues of BullMQ.
export { queueMetrics } from '@quorate/job-admin';
export * from '@quorate/queue';
