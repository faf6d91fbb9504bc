import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { textOf } from './shipped.js';

/** For `instance metric [labels]`: a constant, or `start+step` for each minute. */
type Series = Readonly<Record<string, string>>;

const healthy: Series = {
  'n1 up': '1',
  'n2 up': '1',
  'n1 quorate_has_leader': '1',
  'n2 quorate_has_leader': '0',
  'n1 quorate_role role="leader"': '1',
  'n2 quorate_role role="leader"': '0',
  'n1 quorate_voters': '3',
  'n1 quorate_tolerated_failures': '1',
  'n2 quorate_tolerated_failures': '0',
  'n1 quorate_leader_changes_total': '9',
  'n1 quorate_commit_index': '0+50000',
  'n1 quorate_applied_index': '0+50000',
  'n2 quorate_applied_index': '0+49999',
  'n1 quorate_storage_fault fault="full"': '0',
  'n1 quorate_log_write_duration_seconds_bucket le="0.1"': '0+100',
  'n1 quorate_log_write_duration_seconds_bucket le="1"': '0+100',
  'n1 quorate_log_write_duration_seconds_bucket le="+Inf"': '0+100',
  'n1 quorate_volume_size_bytes': '100',
  'n1 quorate_volume_free_bytes': '11',
  'n1 quorate_quota_used_bytes': '79',
  'n1 quorate_quota_limit_bytes': '100',
  'n1 quorate_prefix_used_bytes prefix="jobs/"': '79',
  'n1 quorate_prefix_limit_bytes prefix="jobs/"': '100',
  'n1 quorate_prefix_used_bytes prefix="cache/"': '790',
  'n1 quorate_prefix_limit_bytes prefix="cache/"': '1000',
  'n1 quorate_snapshots_failed_total attempt="take"': '1',
  'n1 quorate_http_requests_total route="/health/ready",status="5xx"': '0+60',
  'n1 quorate_last_backup_seconds': `${2 * 3600}`,
  'n2 quorate_last_backup_seconds': '0',
  'n1 quorate_build_info version="1"': '1',
  'n1 quorate_peer_tokens_differ peer="n2"': '0',
  'n1 quorate_tokens_file_invalid': '0',
  'n1 quorate_certificate_expiry_seconds certificate="https"': `${32 * 86_400}`,
};

/** The alerts that fire when these series differ from the healthy ones. */
const cases: [alerts: string[], changed: Series][] = [
  [[], {}],
  [['NodeDown'], { 'n2 up': '0' }],
  [['AllNodesDown', 'NodeDown'], { 'n1 up': '0', 'n2 up': '0' }],
  [['AllNodesDown'], { 'n1 up': 'absent', 'n2 up': 'absent' }],
  [['NoLeader'], { 'n1 quorate_has_leader': '0' }],
  [['StorageFault'], { 'n1 quorate_storage_fault fault="full"': '1' }],
  [['LeaderChanges'], { 'n1 quorate_leader_changes_total': '0+1' }],
  [['SlowDisk'], { 'n1 quorate_log_write_duration_seconds_bucket le="0.1"': '0+95' }],
  [['FollowerBehind'], { 'n2 quorate_applied_index': '7' }],
  [['NoFailureTolerated'], { 'n1 quorate_tolerated_failures': '0' }],
  [['NoFailureTolerated', 'WritesCannotCommit'], { 'n1 quorate_tolerated_failures': '-1' }],
  [['WritesCannotCommit'], { 'n1 quorate_tolerated_failures': '-1', 'n1 quorate_voters': '2' }],
  [['DiskAlmostFull'], { 'n1 quorate_volume_free_bytes': '9' }],
  [['StoreAlmostFull'], { 'n1 quorate_quota_used_bytes': '80' }],
  [[], { 'n1 quorate_quota_limit_bytes': '0' }],
  [['PrefixAlmostFull'], { 'n1 quorate_prefix_used_bytes prefix="jobs/"': '80' }],
  [[], { 'n1 quorate_prefix_limit_bytes prefix="jobs/"': '0' }],
  [[], { 'n1 quorate_prefix_limit_bytes prefix="jobs/"': 'absent' }],
  [['SnapshotsFail'], { 'n1 quorate_snapshots_failed_total attempt="take"': '0+1' }],
  [['BackupOld'], { 'n1 quorate_last_backup_seconds': '0' }],
  [['BackupOld'], { 'n1 quorate_last_backup_seconds': '60' }],
  [['BackupOld'], { 'n1 quorate_last_backup_seconds': `${365 * 86_400}` }],
  [['RequestsFail'], { 'n1 quorate_http_requests_total route="/kv/*",status="5xx"': '0+60' }],
  [['TokensDiffer'], { 'n1 quorate_peer_tokens_differ peer="n2"': '1' }],
  [['TokensFileInvalid'], { 'n1 quorate_tokens_file_invalid': '1' }],
  [['DifferentVersions'], { 'n2 quorate_build_info version="2"': '1' }],
  [
    ['CertificateExpires'],
    { 'n1 quorate_certificate_expiry_seconds certificate="https"': `${29 * 86_400}` },
  ],
];

it('each rule has a case', () => {
  const rules = textOf('prometheus-rules.yaml').match(/(?<=alert: Quorate)\w+/g);
  expect(new Set(cases.flatMap(([alerts]) => alerts))).toEqual(new Set(rules));
});

it.each(cases)('exactly the alerts %j fire after a day of %j', (alerts, changed) => {
  const names = alerts.map((name) => `Quorate${name}`);
  expectAlerts(textOf('prometheus-rules.yaml'), { ...healthy, ...changed }, names);
});

const busyQueue: Series = {
  'app quorate_queue_jobs state="failed"': '0',
  'app quorate_queue_jobs state="running"': '1',
  'app quorate_queue_workers': '1',
  'app quorate_queue_oldest_due_seconds': '5',
};

it.each<(typeof cases)[number]>([
  [[], {}],
  [['JobsHaveFailed'], { 'app quorate_queue_jobs state="failed"': '1' }],
  [['JobsAreStuck'], { 'app quorate_queue_oldest_due_seconds': '301' }],
  [['JobsAreStuck'], { 'app quorate_queue_workers': '0' }],
])('of the alerts for queues in the docs, exactly %j fire with %j', (alerts, changed) => {
  const [rules] = /(?<=```yaml\n)[^`]+/.exec(textOf('../docs/applications/queue.md'))!;
  const file = `groups:\n- name: queues\n  rules:\n${rules.replaceAll(/^/gm, '  ')}`;
  expectAlerts(file, { ...busyQueue, ...changed }, alerts);
});

function expectAlerts(rules: string, series: Series, alerts: string[]): void {
  const test = {
    interval: '1m',
    input_series: Object.entries(series).map(inputOf),
    promql_expr_test: [
      {
        expr: 'group by (alertname) (ALERTS{alertstate="firing"})',
        eval_time: '27h',
        exp_samples: alerts.map((name) => ({ labels: `{alertname="${name}"}`, value: 1 })),
      },
    ],
  };
  const dir = temporaryFolder(onTestFinished);
  const file = join(dir, 'test.json');
  writeFileSync(join(dir, 'rules.yaml'), rules);
  const rule_files = ['rules.yaml'];
  writeFileSync(file, JSON.stringify({ rule_files, evaluation_interval: '30m', tests: [test] }));
  const { status, output } = spawnSync('promtool', ['test', 'rules', file], { encoding: 'utf8' });
  expect(status, output.join('')).toBe(0);
}

function inputOf([name, value]: [string, string]) {
  const [instance, metric, labels = ''] = name.split(' ');
  return {
    series: `${metric}{job="quorate",instance="${instance}",${labels}}`,
    values: value === 'absent' ? '_' : `${value}x1620`,
  };
}
