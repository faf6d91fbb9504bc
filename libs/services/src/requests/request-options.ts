import type { Fence, WrittenLifetime } from '@quorate/contract';
import type { Condition, KvResult } from '@quorate/kv';
import type { ProposeOptions } from '@quorate/raft';
import type { Room } from '../budget/request-memory.js';
import type { Caller } from './caller.js';
import { type WriteLists } from './write-lists.js';

export interface RequestOptions {
  /** Whether this node may forward the request to the leader. */
  readonly forward: boolean;
  /** undefined on a node without tokens, and for the client in the node's process. */
  readonly caller?: Caller | undefined;
  /** Where the request reserves what it reads. Without room, it fails before it has changed anything. */
  readonly memory?: Room | undefined;
}

export interface WriteOptions extends RequestOptions, WrittenLifetime {
  /** Idempotency key: repeated requests with the same key are applied once. */
  readonly key?: string | undefined;
  /** Instead of `key`: repeated requests with the same number in this session are applied once. */
  readonly session?: ProposeOptions['session'];
  /** Lets the write share its log entry with others of its batch. */
  readonly lists?: WriteLists<KvResult> | undefined;
  /** Name of the write in the trace. */
  readonly trace?: string | undefined;
  /** Nothing is changed unless this condition is true. */
  readonly condition?: Condition | undefined;
  /** Nothing is changed unless this grant holds its lock. */
  readonly fence?: Fence | undefined;
}
