import type {
  Consistency,
  RaftErrorCode,
  RaftMetrics,
  RaftNode,
  RaftStatus,
  SnapshotAttempt,
  StepDownReason,
  Tally,
} from '@quorate/raft';
import { Exposition } from './exposition.js';
import { toleratedFailures } from './tolerated-failures.js';

const roles = ['follower', 'pre-candidate', 'candidate', 'leader'] as const;
const faults = ['full', 'failed', 'stalled'] as const;
const consistencies = ['linearizable', 'lease', 'bounded', 'local'] satisfies Consistency[];
const stepDownReasons = [
  'higher-term',
  'lost-quorum',
  'removed',
  'storage-fault',
  'transferred',
] satisfies StepDownReason[];
const snapshotAttempts = [
  'take',
  'send',
  'receive',
  'restore',
  'compact',
] satisfies SnapshotAttempt[];
/** Errors of writes and of reads. */
const callErrors = [
  'aborted',
  'deadline',
  'invalid-argument',
  'leadership-lost',
  'no-leader',
  'not-bootstrapped',
  'not-leader',
  'overloaded',
  'removed',
  'stopped',
  'storage-fault',
  'transfer-in-progress',
] satisfies RaftErrorCode[];
const writeErrors = [
  ...callErrors,
  'command-failed',
  'key-reused',
  'session-expired',
  'session-sequence',
] satisfies RaftErrorCode[];
const readErrors = [...callErrors, 'stale'] satisfies RaftErrorCode[];

/** The metrics of a node in the format of Prometheus. */
export function raftExposition(node: RaftNode<unknown>, keys: number): string {
  const { status } = node;
  const metrics = node.metrics();
  const to = new Exposition();
  exposeStatus(to, status);
  exposeMembers(to, status, node.unreadiness === null);
  to.gauge('quorate_keys', 'Keys in the store.', keys);
  exposeCalls(to, metrics);
  exposeLog(to, metrics);
  exposeSnapshots(to, metrics);
  exposeCluster(to, metrics);
  if (metrics.transport !== null) exposeTransport(to, metrics.transport);
  return to.toString();
}

function exposeStatus(to: Exposition, status: RaftStatus): void {
  to.gauges(
    'quorate_role',
    '1 for the current role of this node.',
    'role',
    flags(roles, status.role),
  );
  to.gauge('quorate_term', 'The current term.', status.term);
  to.gauge(
    'quorate_has_leader',
    '1 while this node knows a leader.',
    Number(status.leader !== null),
  );
  to.gauge('quorate_last_index', 'Index of the last entry.', status.lastIndex);
  to.gauge('quorate_commit_index', 'Index of the last committed entry.', status.commitIndex);
  to.gauge('quorate_applied_index', 'Index of the last applied entry.', status.appliedIndex);
  const matches = Object.fromEntries(status.peers.map(({ id, match }) => [id, match]));
  to.gauges(
    'quorate_peer_match_index',
    'On the leader: index of the last entry that the peer has stored.',
    'peer',
    matches,
  );
  const fault = flags(faults, status.storageFault);
  to.gauges('quorate_storage_fault', '1 for the current disk fault.', 'fault', fault);
}

function exposeMembers(to: Exposition, status: RaftStatus, isReady: boolean): void {
  const { members } = status.configuration;
  to.gauge('quorate_members', 'Members of the cluster, as this node knows them.', members.length);
  to.gauge(
    'quorate_voters',
    'Members that vote.',
    members.filter(({ role }) => role === 'voter').length,
  );
  to.gauge(
    'quorate_connected_peers',
    'Other members to which this node is connected.',
    status.connections.filter(({ connected }) => connected).length,
  );
  to.gauge(
    'quorate_tolerated_failures',
    'Ready voters that may fail before writes stop. Only the leader sees lagging ones. Negative: too few.',
    toleratedFailures(status, isReady),
  );
}

function exposeCalls(to: Exposition, { proposals, reads, queues }: RaftMetrics): void {
  to.counter('quorate_proposals_total', 'Writes committed and applied.', proposals.accepted);
  to.counters(
    'quorate_proposals_failed_total',
    'Writes that ended with an error.',
    'code',
    withZeros(writeErrors, proposals.failed),
  );
  to.durations(
    'quorate_proposal_duration_seconds',
    'Time from a write to its result.',
    proposals.latency,
  );
  to.counters(
    'quorate_reads_total',
    'Successful reads.',
    'consistency',
    withZeros(consistencies, reads.served),
  );
  to.counters(
    'quorate_reads_failed_total',
    'Reads that ended with an error.',
    'code',
    withZeros(readErrors, reads.failed),
  );
  to.durations(
    'quorate_read_duration_seconds',
    'Duration of reads that had to wait.',
    reads.latency,
  );
  to.gauge('quorate_open_calls', 'Calls without an answer yet.', queues.openCalls);
}

function exposeLog(to: Exposition, { log, storage, queues }: RaftMetrics): void {
  to.counter('quorate_entries_committed_total', 'Committed entries.', log.committed);
  to.counter('quorate_entries_applied_total', 'Applied entries.', log.applied);
  to.counter('quorate_applied_bytes_total', 'Bytes of applied commands.', log.appliedBytes);
  to.counter('quorate_log_written_bytes_total', 'Bytes of durable entries.', log.writtenBytes);
  to.durations(
    'quorate_log_write_duration_seconds',
    'Duration of writing and syncing a batch of entries.',
    log.writeDuration,
  );
  to.histogram('quorate_log_batch_entries', 'Entries per sync.', log.batch);
  to.counter('quorate_log_write_failures_total', 'Failed disk writes.', storage.failedWrites);
  to.counter(
    'quorate_disk_stalls_total',
    'Disk writes that exceeded the time limit.',
    storage.stalls,
  );
  to.durations(
    'quorate_disk_stall_duration_seconds',
    'Duration of these writes.',
    storage.stallDuration,
  );
  to.gauge('quorate_held_messages', 'Messages that wait for the disk.', queues.heldMessages);
  to.gauge(
    'quorate_unapplied_entries',
    'Committed entries that are not applied yet.',
    queues.unapplied,
  );
}

function exposeSnapshots(to: Exposition, { snapshots }: RaftMetrics): void {
  const { taken, takeDuration, sent, installed, installDuration, failed } = snapshots;
  to.counter('quorate_snapshots_taken_total', 'Snapshots that this node has taken.', taken);
  to.durations(
    'quorate_snapshot_take_duration_seconds',
    'Duration of taking a snapshot.',
    takeDuration,
  );
  to.counter('quorate_snapshots_sent_total', 'Snapshots sent to followers.', sent);
  to.counter('quorate_snapshots_installed_total', 'Installed snapshots from a leader.', installed);
  to.durations(
    'quorate_snapshot_install_duration_seconds',
    'Duration of installing a snapshot.',
    installDuration,
  );
  to.counters(
    'quorate_snapshots_failed_total',
    'Failed snapshot operations.',
    'attempt',
    withZeros(snapshotAttempts, failed),
  );
}

function exposeCluster(to: Exposition, { messages, elections, replication }: RaftMetrics): void {
  to.counters('quorate_messages_sent_total', 'Messages to peers.', 'type', messages.sent);
  to.counters('quorate_messages_received_total', 'Messages from peers.', 'type', messages.received);
  to.counter(
    'quorate_elections_started_total',
    'Elections that this node has started.',
    elections.started,
  );
  to.counter('quorate_elections_won_total', 'Elections that this node has won.', elections.won);
  to.counter(
    'quorate_leader_changes_total',
    'Changes of the known leader.',
    elections.leaderChanges,
  );
  to.counters(
    'quorate_step_downs_total',
    'Losses of leadership.',
    'reason',
    withZeros(stepDownReasons, elections.stepDowns),
  );
  to.counter(
    'quorate_appends_rejected_total',
    'Append requests that a follower has rejected.',
    replication.rejected,
  );
}

function exposeTransport(to: Exposition, counted: NonNullable<RaftMetrics['transport']>): void {
  to.counter('quorate_peer_sent_bytes_total', 'Bytes to peers.', counted.bytesSent);
  to.counter('quorate_peer_received_bytes_total', 'Bytes from peers.', counted.bytesReceived);
  to.counter(
    'quorate_peer_dropped_messages_total',
    'Messages to peers that were not sent.',
    counted.dropped,
  );
  to.counter('quorate_peer_refused_connections_total', 'Refused connections.', counted.refused);
  to.counter(
    'quorate_peer_broken_frames_total',
    'Invalid data from connections.',
    counted.brokenFrames,
  );
}

/** A counter that appears only with its first event hides this event from `increase()`. */
function withZeros<Name extends string>(
  names: readonly Name[],
  counts: Tally<Name>,
): Record<string, number> {
  return { ...Object.fromEntries(names.map((name) => [name, 0])), ...counts };
}

/** 1 for the current name, 0 for all others. */
function flags(names: readonly string[], current: string | null): Record<string, number> {
  return Object.fromEntries(names.map((name) => [name, Number(name === current)]));
}
