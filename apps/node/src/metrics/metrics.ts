import { failureToleranceOf, type TokenCheck } from '@quorate/contract';
import type { Certificates } from '@quorate/embed/internals';
import type { RaftService } from '@quorate/nest';
import type {
  Consistency,
  RaftErrorCode,
  SnapshotAttempt,
  StepDownReason,
  Tally,
} from '@quorate/raft';
import type { NodeBudget, Principal } from '@quorate/services';
import type { ClusterService } from '../cluster/cluster.service.js';
import type { ConnectionLimit } from '../http/connection-limit.js';
import { versions } from '../version.js';
import { by, counter, durations, gauge, histogram, labelled, type Metric } from './exposition.js';
import type { RequestCounter } from './request-counter.js';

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

const startedAt = Date.now() / 1000 - process.uptime();

interface Sources {
  readonly raft: RaftService;
  readonly budget: NodeBudget;
  readonly cluster: ClusterService;
  readonly certificates: Certificates;
  readonly requests: RequestCounter;
  readonly connections: ConnectionLimit;
  /** A scoped token must not see the names of other tokens. */
  readonly caller: Principal | undefined;
}

/** The metrics of any node with their present values, in the order of `/metrics`. */
export function metricsOf(sources: Sources): Metric[] {
  const { budget, cluster, certificates, requests, connections } = sources;
  const { node } = sources.raft;
  const { status } = node;
  const { members } = status.configuration;
  const { proposals, reads, queues, log, storage, snapshots, ...rest } = node.metrics();
  const { messages, elections, replication, transport } = rest;
  const cpu = process.cpuUsage();
  const own = cluster.status;
  const { tokenChecks = [], isTokensFileInvalid = false, ignoredTokenLines = [], disk } = own;
  return [
    // The state of this node
    gauge(
      'quorate_role',
      '1 for the current role of this node.',
      by('role', flags(roles, status.role)),
    ),
    gauge('quorate_term', 'The current term.', status.term),
    gauge(
      'quorate_has_leader',
      '1 while this node knows a leader.',
      Number(status.leader !== null),
    ),
    gauge('quorate_ready', '1 while /health/ready succeeds.', Number(cluster.unreadiness === null)),
    gauge('quorate_last_index', 'Index of the last entry.', status.lastIndex),
    gauge('quorate_commit_index', 'Index of the last committed entry.', status.commitIndex),
    gauge('quorate_applied_index', 'Index of the last applied entry.', status.appliedIndex),
    gauge(
      'quorate_peer_match_index',
      'On the leader: index of the last entry that the peer has stored.',
      by('peer', Object.fromEntries(status.peers.map(({ id, match }) => [id, match]))),
    ),
    gauge(
      'quorate_storage_fault',
      '1 for the current disk fault.',
      by('fault', flags(faults, status.storageFault)),
    ),
    gauge('quorate_members', 'Members of the cluster, as this node knows them.', members.length),
    gauge(
      'quorate_voters',
      'Voting members.',
      members.filter(({ role }) => role === 'voter').length,
    ),
    gauge(
      'quorate_connected_peers',
      'Other members to which this node is connected.',
      status.connections.filter(({ connected }) => connected).length,
    ),
    gauge(
      'quorate_tolerated_failures',
      'Ready voters that can fail before writes stop; negative if too few are ready. Only the leader sees lagging and stalled voters.',
      failureToleranceOf(own, [own]).tolerance,
    ),
    gauge(
      'quorate_features_waiting',
      'Cluster features that are not enabled yet, for example until all members are upgraded.',
      node.features.status.waiting.length,
    ),

    // Writes and reads
    counter('quorate_proposals_total', 'Writes committed and applied.', proposals.accepted),
    counter(
      'quorate_proposals_failed_total',
      'Failed writes.',
      by('code', withZeros(writeErrors, proposals.failed)),
    ),
    durations(
      'quorate_proposal_duration_seconds',
      'Write latency, from proposal to result.',
      proposals.latency,
    ),
    counter(
      'quorate_reads_total',
      'Successful reads.',
      by('consistency', withZeros(consistencies, reads.served)),
    ),
    counter(
      'quorate_reads_failed_total',
      'Failed reads.',
      by('code', withZeros(readErrors, reads.failed)),
    ),
    durations('quorate_read_duration_seconds', 'Latency of reads that had to wait.', reads.latency),
    gauge('quorate_open_calls', 'Calls in flight.', queues.openCalls),

    // The log
    counter('quorate_entries_committed_total', 'Committed entries.', log.committed),
    counter('quorate_entries_applied_total', 'Applied entries.', log.applied),
    counter('quorate_applied_bytes_total', 'Bytes of applied commands.', log.appliedBytes),
    counter('quorate_log_written_bytes_total', 'Bytes of durable entries.', log.writtenBytes),
    durations(
      'quorate_log_write_duration_seconds',
      'Duration of writing and syncing a batch of entries.',
      log.writeDuration,
    ),
    histogram('quorate_log_batch_entries', 'Entries per fsync.', log.batch),
    counter('quorate_log_write_failures_total', 'Failed disk writes.', storage.failedWrites),
    counter(
      'quorate_disk_stalls_total',
      'Disk writes that exceeded the stall timeout.',
      storage.stalls,
    ),
    durations(
      'quorate_disk_stall_duration_seconds',
      'Duration of disk writes that exceeded the stall timeout.',
      storage.stallDuration,
    ),
    gauge('quorate_held_messages', 'Messages waiting for a disk write.', queues.heldMessages),
    gauge(
      'quorate_unapplied_entries',
      'Committed entries that are not applied yet.',
      queues.unapplied,
    ),

    // Snapshots
    counter(
      'quorate_snapshots_taken_total',
      'Snapshots that this node has taken.',
      snapshots.taken,
    ),
    durations(
      'quorate_snapshot_take_duration_seconds',
      'Duration of taking a snapshot.',
      snapshots.takeDuration,
    ),
    counter('quorate_snapshots_sent_total', 'Snapshots sent to followers.', snapshots.sent),
    counter(
      'quorate_snapshots_installed_total',
      'Snapshots installed from a leader.',
      snapshots.installed,
    ),
    durations(
      'quorate_snapshot_install_duration_seconds',
      'Duration of installing a snapshot.',
      snapshots.installDuration,
    ),
    counter(
      'quorate_snapshots_failed_total',
      'Failed snapshot operations.',
      by('attempt', withZeros(snapshotAttempts, snapshots.failed)),
    ),

    // Peers and elections
    counter('quorate_messages_sent_total', 'Messages to peers.', by('type', messages.sent)),
    counter(
      'quorate_messages_received_total',
      'Messages from peers.',
      by('type', messages.received),
    ),
    counter(
      'quorate_elections_started_total',
      'Elections that this node has started.',
      elections.started,
    ),
    counter('quorate_elections_won_total', 'Elections that this node has won.', elections.won),
    counter(
      'quorate_leader_changes_total',
      'Leader changes seen by this node.',
      elections.leaderChanges,
    ),
    counter(
      'quorate_step_downs_total',
      'Times that this node stepped down as leader.',
      by('reason', withZeros(stepDownReasons, elections.stepDowns)),
    ),
    counter(
      'quorate_appends_rejected_total',
      'AppendEntries requests rejected by a follower.',
      replication.rejected,
    ),
    counter('quorate_peer_sent_bytes_total', 'Bytes to peers.', transport?.bytesSent),
    counter('quorate_peer_received_bytes_total', 'Bytes from peers.', transport?.bytesReceived),
    counter(
      'quorate_peer_dropped_messages_total',
      'Messages to peers that were not sent.',
      transport?.dropped,
    ),
    counter(
      'quorate_peer_refused_connections_total',
      'Rejected peer connections.',
      transport?.refused,
    ),
    counter(
      'quorate_peer_broken_frames_total',
      'Invalid frames received on peer connections.',
      transport?.brokenFrames,
    ),

    // The budget
    gauge('quorate_budget_used_bytes', 'Usage of the memory budget for clients.', budget.usedBytes),
    gauge(
      'quorate_budget_limit_bytes',
      'Size of the memory budget for clients.',
      budget.limitBytes,
    ),
    counter(
      'quorate_budget_refusals_total',
      'Reservations rejected by the memory budget.',
      budget.refusals,
    ),
    gauge('quorate_client_connections', 'Open client connections.', connections.size),
    gauge(
      'quorate_client_connections_limit',
      'Maximum number of client connections.',
      connections.limit,
    ),

    // The process and its disk. Every client of Prometheus has the names with `process_`.
    gauge('quorate_build_info', 'Versions of this node.', [labelled(versions, 1)]),
    counter('process_cpu_seconds_total', 'CPU time.', (cpu.user + cpu.system) / 1e6),
    gauge('process_resident_memory_bytes', 'Resident memory (RSS).', process.memoryUsage.rss()),
    gauge('process_start_time_seconds', 'Unix time of the process start, in seconds.', startedAt),
    durations(
      'quorate_process_pause_duration_seconds',
      'Process pauses and event loop delays that were long enough to cause an election.',
      node.internals.meters.pauses.read(),
    ),
    gauge('quorate_volume_free_bytes', 'Free space on the disk of the volume.', disk?.freeBytes),
    gauge('quorate_volume_size_bytes', 'Size of the disk of the volume.', disk?.sizeBytes),

    // Requests
    counter(
      'quorate_http_requests_total',
      'Completed requests, over HTTP and on channels.',
      requests.samples,
    ),
    counter(
      'quorate_token_requests_total',
      'Completed requests, by the name of their access token.',
      sources.caller?.scope ? undefined : requests.tokenSamples,
    ),

    // Certificates and tokens
    gauge(
      'quorate_certificate_expiry_seconds',
      'Unix time at which a certificate of this node expires, in seconds.',
      by('certificate', expirySeconds(certificates)),
    ),
    gauge(
      'quorate_certificate_file_invalid',
      '1 while this node cannot use its changed certificate files, and keeps its previous certificate.',
      Number(certificates.isFileInvalid),
    ),
    gauge(
      'quorate_peer_tokens_differ',
      '1 if the peer has different access tokens from this node, or none. Absent while unknown.',
      by('peer', differingTokens(tokenChecks)),
    ),
    gauge(
      'quorate_tokens_file_invalid',
      '1 while this node cannot use its changed tokens file, and accepts no new tokens.',
      Number(isTokensFileInvalid),
    ),
    gauge(
      'quorate_tokens_line_ignored',
      '1 while a line of the tokens file grants no access because of a mistake.',
      Number(ignoredTokenLines.length > 0),
    ),
  ];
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

function expirySeconds({ https, peers }: Certificates): Record<string, number> {
  return {
    ...(https !== null && { https: https.expiresAt.getTime() / 1000 }),
    ...(peers !== null && { peers: peers.expiresAt.getTime() / 1000 }),
  };
}

function differingTokens(checks: readonly TokenCheck[]): Record<string, number> {
  const known = checks.filter(({ tokens }) => tokens !== 'unknown');
  return Object.fromEntries(known.map(({ id, tokens }) => [id, Number(tokens !== 'same')]));
}
