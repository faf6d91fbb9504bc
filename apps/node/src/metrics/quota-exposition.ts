import type { KvStateMachine } from '@quorate/kv';
import { Exposition } from './exposition.js';

export function quotaExposition({ quota, counts }: KvStateMachine, memberBytes: number): string {
  const out = new Exposition();
  out.gauge(
    'quorate_quota_used_bytes',
    'What the store counts towards its quota.',
    quota.usedBytes,
  );
  out.gauge(
    'quorate_quota_limit_bytes',
    'The quota of the cluster; 0 while it has none.',
    quota.limitBytes ?? 0,
  );
  out.gauge('quorate_quota_member_bytes', 'The quota that this node allows.', memberBytes);
  out.counter('quorate_quota_refusals_total', 'Writes that did not fit.', counts.quotaRefusals);
  return out.toString();
}
