import * as api from '@quorate/contract';
import type { z } from 'zod';
import type { RoutePermission } from '../requests/principal.js';

export interface Route {
  /** Method and path. `:id` is one part of a path, and `*` is all the rest. */
  readonly at: string;
  readonly users: RoutePermission;
  /** The schema of the parameters in the path. */
  readonly params?: z.ZodType;
  /** Default `NoQuery`. */
  readonly query?: z.ZodType;
  /** The schema of a JSON body. */
  readonly body?: z.ZodType;
  /** Missing unless each successful answer is JSON. */
  readonly answer?: z.ZodType;
  /** The status of a successful answer. Default 200. */
  readonly status?: number;
}

const anyone = { role: 'anyone' } as const;
const readers = { role: 'reader', limited: 'checked' } as const;
const allReaders = { role: 'reader', limited: 'allowed' } as const;
const unlimitedReaders = { role: 'reader', limited: 'refused' } as const;
const writers = { role: 'writer', limited: 'checked' } as const;
const operators = { role: 'operator' } as const;

/** All routes of a node, for its controllers and for the router. Each has the name of its controller's method. */
export const routes = {
  // Keys
  getKey: { at: 'GET /kv/*', users: readers, query: api.ReadQuery },
  setKey: { at: 'PUT /kv/*', users: writers, query: api.PutQuery, answer: api.Written },
  setKeyByPost: { at: 'POST /kv/*', users: writers, query: api.PutQuery, answer: api.Written },
  removeKey: { at: 'DELETE /kv/*', users: writers, query: api.DeleteQuery, answer: api.Removed },
  listKeys: { at: 'GET /kv', users: readers, query: api.KeysQuery },
  setNamedKey: { at: 'PUT /kv', users: writers, query: api.WriteKeyQuery, answer: api.Written },
  setNamedKeyByPost: {
    at: 'POST /kv',
    users: writers,
    query: api.WriteKeyQuery,
    answer: api.Written,
  },
  removeKeys: {
    at: 'DELETE /kv',
    users: writers,
    query: api.RemoveKeysQuery,
    answer: api.PrefixRemoved.or(api.Removed),
  },
  touchKey: { at: 'POST /touch/*', users: writers, query: api.TouchQuery, answer: api.Touched },
  touchNamedKey: {
    at: 'POST /touch',
    users: writers,
    query: api.TouchKeyQuery,
    answer: api.Touched,
  },
  getUsage: { at: 'GET /usage', users: readers, query: api.UsageQuery, answer: api.Usage },
  listFolders: {
    at: 'GET /folders',
    users: readers,
    query: api.FoldersQuery,
    answer: api.FolderPage,
  },
  watch: { at: 'GET /watch', users: readers, query: api.WatchQuery },

  // Limits on prefixes
  listLimits: {
    at: 'GET /limits',
    users: readers,
    query: api.LimitsQuery,
    answer: api.PrefixLimitList,
  },
  setLimit: { at: 'PUT /limits', users: operators, query: api.SetLimitQuery, answer: api.Written },
  removeLimit: {
    at: 'DELETE /limits',
    users: operators,
    query: api.RemoveLimitQuery,
    answer: api.Removed,
  },

  // Short forms
  setByPost: { at: 'POST /set', users: writers, query: api.SetQuery, answer: api.Written },
  setByGet: { at: 'GET /set', users: writers, query: api.SetQuery, answer: api.Written },
  getByPost: { at: 'POST /get', users: readers, query: api.GetQuery },
  getByGet: { at: 'GET /get', users: readers, query: api.GetQuery },
  removeByPost: { at: 'POST /remove', users: writers, query: api.RemoveQuery, answer: api.Removed },
  removeByGet: { at: 'GET /remove', users: writers, query: api.RemoveQuery, answer: api.Removed },
  removeByDelete: {
    at: 'DELETE /remove',
    users: writers,
    query: api.RemoveQuery,
    answer: api.Removed,
  },

  // Batches and transactions. Their services check the role for each write.
  runBatch: {
    at: 'POST /batch',
    users: readers,
    query: api.ReadQuery,
    body: api.BatchRequest,
    answer: api.BatchAnswer,
  },
  transact: {
    at: 'POST /txn',
    users: readers,
    query: api.WriteQuery,
    body: api.TxnRequest,
    answer: api.TxnAnswer,
  },
  openSession: {
    at: 'POST /sessions',
    users: writers,
    query: api.SessionQuery,
    answer: api.SessionOpened,
  },
  closeSession: {
    at: 'DELETE /sessions/:id',
    users: writers,
    params: api.SessionPath,
    query: api.WriteQuery,
    status: 204,
  },

  // Leases
  grantLease: {
    at: 'POST /leases',
    users: writers,
    query: api.GrantLeaseQuery,
    answer: api.LeaseGranted,
  },
  listLeases: { at: 'GET /leases', users: readers, query: api.LeasesQuery, answer: api.LeaseList },
  getLease: {
    at: 'GET /leases/:id',
    users: readers,
    params: api.LeasePath,
    query: api.ReadQuery,
    answer: api.LeaseDetails,
  },
  renewLease: {
    at: 'POST /leases/:id/renew',
    users: writers,
    params: api.LeasePath,
    query: api.WriteQuery,
    answer: api.LeaseGranted,
  },
  renewLeases: {
    at: 'POST /leases/renew',
    users: writers,
    query: api.WriteQuery,
    body: api.RenewalRequest,
    answer: api.RenewalList,
  },
  revokeLease: {
    at: 'DELETE /leases/:id',
    users: writers,
    params: api.LeasePath,
    query: api.WriteQuery,
    answer: api.Removed,
  },

  // Locks
  listLocks: { at: 'GET /locks', users: readers, query: api.LocksQuery, answer: api.LockList },
  getLock: { at: 'GET /locks/*', users: readers, query: api.ReadQuery, answer: api.Lock },
  acquireLock: {
    at: 'POST /locks/*',
    users: writers,
    query: api.AcquireQuery,
    answer: api.LockHolder,
  },
  setLockValue: {
    at: 'PUT /locks/*',
    users: writers,
    query: api.LockValueQuery,
    answer: api.Written,
  },
  releaseLock: {
    at: 'DELETE /locks/*',
    users: writers,
    query: api.ReleaseQuery,
    answer: api.LockReleased,
  },
  evictHolder: {
    at: 'DELETE /lock-holders/*',
    users: operators,
    query: api.EvictQuery,
    answer: api.Removed,
  },
  acquireNamedLock: {
    at: 'POST /locks',
    users: writers,
    query: api.NamedAcquireQuery,
    answer: api.LockHolder,
  },
  setNamedLockValue: {
    at: 'PUT /locks',
    users: writers,
    query: api.NamedLockValueQuery,
    answer: api.Written,
  },
  releaseNamedLock: {
    at: 'DELETE /locks',
    users: writers,
    query: api.NamedReleaseQuery,
    answer: api.LockReleased,
  },
  evictNamedHolder: {
    at: 'DELETE /lock-holders',
    users: operators,
    query: api.NamedEvictQuery,
    answer: api.Removed,
  },

  // Named states
  listStates: { at: 'GET /states', users: readers, query: api.ReadQuery, answer: api.StateList },
  getState: {
    at: 'GET /states/:name',
    users: readers,
    params: api.StatePath,
    query: api.StateQuery,
    answer: api.StateLevel,
  },
  getStateHistory: {
    at: 'GET /states/:name/history',
    users: readers,
    params: api.StatePath,
    query: api.StateHistoryQuery,
    answer: api.StateHistory,
  },

  // This node
  getAccess: { at: 'GET /access', users: allReaders, answer: api.Access },
  getStatus: { at: 'GET /status', users: allReaders, answer: api.NodeStatus },
  getVersion: { at: 'GET /version', users: allReaders, answer: api.NodeVersion },
  getMetrics: { at: 'GET /metrics', users: allReaders },
  getLog: { at: 'GET /log', users: unlimitedReaders, query: api.LogQuery, answer: api.LogPage },
  checkLive: { at: 'GET /health/live', users: anyone, answer: api.Healthy },
  checkReady: { at: 'GET /health/ready', users: anyone, answer: api.Healthy },
  compareTokens: {
    at: 'GET /tokens/comparison',
    users: anyone,
    query: api.TokenQuery,
    answer: api.TokenComparison,
  },

  // Members and leadership
  listMembers: { at: 'GET /members', users: allReaders, answer: api.MemberList },
  join: { at: 'POST /join', users: operators, query: api.JoinQuery, answer: api.Written },
  joinByGet: { at: 'GET /join', users: operators, query: api.JoinQuery, answer: api.Written },
  probe: { at: 'POST /probe', users: operators, body: api.ProbeRequest, answer: api.Probed },
  changeMembers: {
    at: 'POST /members/changes',
    users: operators,
    query: api.WriteQuery,
    body: api.MemberChanges,
    answer: api.Written,
  },
  removeMember: {
    at: 'DELETE /members/:id',
    users: operators,
    query: api.WriteQuery,
    answer: api.Written,
  },
  promoteMember: {
    at: 'POST /members/:id/promote',
    users: operators,
    query: api.WriteQuery,
    answer: api.Written,
  },
  demoteMember: {
    at: 'POST /members/:id/demote',
    users: operators,
    query: api.WriteQuery,
    answer: api.Written,
  },
  getAutopilot: { at: 'GET /autopilot', users: allReaders, answer: api.AutopilotStatus },
  bootstrap: { at: 'POST /bootstrap', users: operators, answer: api.NodeStatus },
  transferLeadership: {
    at: 'POST /leadership/transfer',
    users: operators,
    query: api.TransferQuery,
    answer: api.NodeStatus,
  },
  startElection: {
    at: 'POST /election',
    users: operators,
    answer: api.ElectionStarted,
    status: 202,
  },

  // Faults
  listFaults: { at: 'GET /faults', users: allReaders, answer: api.FaultList },
  injectFault: { at: 'POST /faults', users: operators, body: api.FaultRequest, answer: api.Fault },
  healFault: { at: 'DELETE /faults/:id', users: operators, answer: api.FaultList },
  healAllFaults: { at: 'DELETE /faults', users: operators, answer: api.FaultList },

  // Snapshots
  takeSnapshot: { at: 'POST /snapshot', users: operators, answer: api.SnapshotTaken },
  getSnapshot: { at: 'GET /snapshot', users: unlimitedReaders },
  getBackup: { at: 'GET /backup', users: unlimitedReaders, query: api.ReadQuery },

  // The description of the API
  getOpenApi: { at: 'GET /openapi.json', users: anyone },
  getDocsPage: { at: 'GET /docs', users: anyone },
  getDocsScript: { at: 'GET /docs/swagger-ui.js', users: anyone },
  getDocsStyle: { at: 'GET /docs/swagger-ui.css', users: anyone },
} satisfies Record<string, Route>;
