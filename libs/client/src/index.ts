export type {
  Consistency,
  Leader,
  Member,
  MemberChange,
  MemberList,
  NodeStatus,
  Removed,
  Written,
} from '@quorate/contract';
export type { Backup, Client } from './client.js';
export { connect, connectNode } from './connect.js';
export { QuorateError } from './error.js';
export type { Download } from './http/download.js';
export type { HttpRequest, Schema } from './http/endpoint.js';
export type { Entry } from './keys/entry.js';
export type { MemberStatus } from './member-statuses.js';
export type * from './options.js';
