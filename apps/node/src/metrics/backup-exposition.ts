import { lastBackupKey } from '@quorate/contract';
import { bytesOf, type KvStateMachine } from '@quorate/kv';
import { Exposition } from './exposition.js';

/** The time of the last backup in the format of Prometheus. It is a key, so all nodes know it, also after a restart. */
export function backupExposition({ keys }: KvStateMachine): string {
  const stored = keys.get(lastBackupKey);
  const time = stored === undefined ? 0 : Date.parse(bytesOf(stored.value).toString());
  const to = new Exposition();
  to.gauge(
    'quorate_last_backup_seconds',
    'Time of the last backup that was verified and recorded, in seconds since 1970; 0 for none.',
    Number.isNaN(time) ? 0 : time / 1000,
  );
  return to.toString();
}
