export { queueMetrics } from '@quorate/job-admin';
export * from '@quorate/queue';
