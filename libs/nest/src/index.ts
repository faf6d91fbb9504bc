export { Client, QuorateError } from '@quorate/client';
export { RaftError } from '@quorate/raft';
export { type ActionOptions, plainCopy, Replicated } from '@quorate/typed';
export { httpExceptionOf } from './http-exceptions.js';
export { OncePerCluster } from './jobs/once-per-cluster.js';
export { QueueWorker, type QueueWorkerOptions } from './jobs/queue-workers.js';
export {
  type ApplicationOptions,
  type MachineOptions,
  RAFT_OPTIONS,
  type ServerOptions,
  type StateClass,
  type StateOptions,
  type StoreOptions,
  type UrlOptions,
} from './options.js';
export { RaftModule, type RaftModuleOptions, type WithState } from './raft.module.js';
export { type NodeSource, RaftService } from './raft.service.js';
