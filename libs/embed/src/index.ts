export { Client, QuorateError } from '@quorate/client';
export { RaftError } from '@quorate/raft';
export { type ActionOptions, plainCopy, Replicated } from '@quorate/typed';
// The package also exports the types of the client and the library here. These have the same name in both.
export type {
  CallOptions as RaftCallOptions,
  Consistency as RaftConsistency,
  Entry as RaftEntry,
  Member as RaftMember,
  ReadOptions as RaftReadOptions,
} from '@quorate/raft';
export { embed, type Embedded } from './embed.js';
export type {
  CloseOptions,
  EmbedOptions,
  Logger,
  ReadyOptions,
  RunningServer,
  ServeOptions,
  Server,
  State,
} from './options.js';
export { StartError } from './start-error.js';
