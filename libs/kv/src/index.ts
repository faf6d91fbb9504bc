export { byKind } from './requests/member-changes.js';
export { encodeKeyList, type Reply, sendValue } from './requests/kv-answers.js';
export {
  type KeyQuery,
  listParameters,
  queryOf,
  rangeOf,
  readOptions,
  readParameters,
  requestOptions,
  writeOptions,
} from './requests/kv-options.js';
export { KvService, type ReadOptions, type WriteOptions } from './requests/kv-service.js';
export { urlOf } from './requests/member-url.js';
export { leaderOf, raftHttpError, storageHttpError } from './requests/raft-http-error.js';
export { decodeCommand, encodeCommand, KvCommandError } from './store/kv-command.js';
export { SnapshotReader } from './store/kv-snapshot.js';
export { type KeyWatcher, type KvResult, KvStateMachine } from './store/kv-state-machine.js';
export type { Range } from './store/queries/list-keys.js';
