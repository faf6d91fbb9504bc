/** A rule that a correct cluster never breaks, and the source of the rule. */
export interface Rule {
  readonly name: string;
  readonly source: string;
}

function rule(name: string, source: string): Rule {
  return { name, source };
}

const guarantees = 'docs/applications/guarantees.md';

export const rules = {
  oneCluster: rule('a cluster is bootstrapped once', 'cluster/bootstrap/rule.ts'),
  oneServes: rule(
    'after a recovery, only the right cluster serves',
    'cluster/bootstrap/takeover.ts',
  ),
  noCopies: rule('no member accepts a copy of another', 'cluster/address-book.ts'),
  trueRollbacks: rule('only a rolled-back volume is reported as one', 'core/rollback.ts'),
  electionSafety: rule('election safety: one leader a term', 'paper §5.2, figure 3'),
  oneVote: rule('one vote a term, restarts included', 'paper §5.2'),
  termsRise: rule('a term never falls', 'paper §5.1'),
  leaderAppendOnly: rule('a leader only appends, in its own term', 'paper §5.3, figure 3'),
  logMatching: rule(
    'log matching: logs with the same index and term are equal up to it',
    'paper §5.3, figure 3',
  ),
  leaderCompleteness: rule('a leader has every committed entry', 'paper §5.4, figure 3'),
  stateMachineSafety: rule(
    'state machine safety: only one entry is ever applied at an index',
    'paper §5.4.3, figure 3',
  ),
  commitRises: rule(
    'the commit index never falls, skips no entry and stays within the log',
    'paper figure 2',
  ),
  durableFirst: rule('an answer is sent only after its data is durable', 'paper figure 2'),
  majorityCommit: rule('a committed entry is durable at a majority', 'paper §5.3'),
  ownTermCommit: rule('only entries of its own term are committed by counting', 'paper §5.4.2'),
  oneChange: rule(
    'a change starts only after the previous one and an entry of the own term are committed',
    'thesis §4.1; raft-dev 2015',
  ),
  majoritiesOverlap: rule('majorities of successive configurations share a voter', 'thesis §4.1'),
  jointConsensus: rule(
    'joint consensus contains the old and the new configuration unchanged',
    'thesis §4.3',
  ),
  lastConfiguration: rule('a node uses the last configuration in its log', 'thesis §4.1'),
  featuresOfAll: rule(
    'a feature is only switched on when all members have it',
    'cluster/features.ts',
  ),
  appliedInOrder: rule('every node applies the same entries, in order, without gaps', 'paper §2'),
  appliedOnce: rule('a command is applied once, however often it is sent', 'paper §8, thesis §6.3'),
  firstResult: rule('a command that is sent again gets its first result', 'thesis §6.3'),
  acknowledged: rule('an acknowledged write is the one that was applied', 'paper §8'),
  notApplied: rule(
    'a write reported as "not-applied" is never applied',
    'the outcome of a RaftError',
  ),
  linearizable: rule('every call takes effect between its start and its end', 'thesis §6.4'),
  boundedStaleness: rule('a bounded read sees all writes older than its limit', 'maxStaleMs'),
  readsFromIndex: rule('a read sees the entry that it asked for', 'minIndex'),
  everyCallEnds: rule('every call ends in bounded time', 'the deadline of a call'),
  noTimeouts: rule('without faults, no call reaches its time limit', guarantees),
  quickHandover: rule('without faults, no hand-over takes an election timeout', 'thesis §3.10'),
  staysAvailable: rule(
    'without a further failure, the cluster remains available',
    'core/quorum-check.ts',
  ),
  goodMessages: rule('no correct node sends a bad message', 'the event bad-message'),
  wireForm: rule('a message is decoded as it was encoded', 'codec/message.ts'),
  nodesKeepRunning: rule('no node stops by itself', 'the event failed'),
  recovery: rule('a volume opens with all acknowledged writes', 'paper §5, §8: crash recovery'),
  damageReported: rule(
    'damage is reported with file and byte, and never removed',
    'storage/segments/torn-tail.ts',
  ),
  sameState: rule('the same commands lead to the same state and results', 'paper §2'),
  snapshotRestores: rule('a snapshot restores the same state', 'paper §7'),
  invariant: rule('the invariant holds after each entry', 'the option invariant'),
  transactions: rule('conditions and one whole branch take effect at one index', guarantees),
  watches: rule('a watch gets every change once and in order, or a reset', guarantees),
  neverEarly: rule('nothing expires before its TTL has passed', guarantees),
  expiresInTime: rule('with a stable leader, expiry is at most one second late', guarantees),
  leases: rule('a lease ends once, with all its keys and locks', guarantees),
  locks: rule('a lock has one holder, in log order, and only its token is accepted', guarantees),
  limits: rule('a limited prefix counts its keys, and never grows above its limit', guarantees),
  toleratesMinority: rule(
    'a write commits in bounded time while a healthy quorum is fully connected',
    'core/replication-stall.ts',
  ),
  toleratesSlowDisks: rule('a leader is elected while all disks are slow', 'core/slow-votes.ts'),
  fewTerms: rule('a failover takes few terms', 'core/election.ts'),
  fewBytes: rule('a follower gets little more than the bytes that it lacks', 'core/progress.ts'),
  oneEntry: rule(
    'a write that is retried at one node is appended once',
    'driver/calls/appended-commands.ts',
  ),
  promotion: rule('a distant learner is promoted while clients read and write', 'thesis §4.2.1'),
  liveness: rule('a cluster works again after all faults are healed', 'paper §5.6'),
} as const;

export type RuleName = keyof typeof rules;
