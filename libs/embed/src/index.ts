export { Client, QuorateError } from '@quorate/client';
export { type ActionOptions, RaftError, Replicated } from '@quorate/raft';
export { embed, type Embedded } from './embed.js';
export type { EmbedOptions, Logger, Server } from './options.js';
export { StartError } from './start-error.js';
