export * from './browser.js';
export { readBackup } from './node/snapshots/read-backup.js';
export {
  fileLog,
  type FileLogOptions,
  fileSnapshots,
  type FileSnapshotsOptions,
} from './storage/disk-stores.js';
export { forgetCluster, type ForgetOptions } from './storage/recovery/forget-cluster.js';
export { planRecovery, recoverVolume } from './storage/recovery/recover.js';
export type { RecoveryPlan } from './storage/recovery/plan.js';
export type {
  RecoverOptions,
  RecoveryOptions,
  RecoveryRecord,
} from './storage/recovery/recover-on.js';
export type { TcpLimits } from './transport/limits.js';
export {
  type TcpTransport,
  tcpTransport,
  type TcpTransportOptions,
} from './transport/tcp-transport.js';
export type { TcpTls } from './transport/tls/tls-identity.js';
