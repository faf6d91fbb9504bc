// The exports for job-admin. Browsers load this file, so it must not import BullMQ.
export { Layout, maxNameBytes } from './layout.js';
