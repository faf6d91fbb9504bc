# Alerts for a cluster whose nodes Prometheus scrapes at /metrics with the job name `quorate`.
groups:
  - name: quorate
    rules:
      - alert: QuorateNodeDown
        expr: up{job="quorate"} == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: 'The node at {{ $labels.instance }} does not respond.'
          description: Start it again before another node fails. If its disk is lost, empty the volume and start it.
      - alert: QuorateAllNodesDown
        # Also fires when service discovery finds no node.
        expr: absent(up{job="quorate"} == 1)
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: No node in the cluster responds.
          description: Start the nodes. If they are running, check the token and the CA certificate that Prometheus uses.
      - alert: QuorateNoLeader
        expr: max(quorate_has_leader{job="quorate"}) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: The cluster has no leader and accepts no writes.
          description: Check that a majority of the nodes run and can reach each other at their Raft addresses.
      - alert: QuorateStorageFault
        expr: max by (instance, fault) (quorate_storage_fault{job="quorate"}) == 1
        for: 10s
        labels: { severity: critical }
        annotations:
          summary: 'The disk of {{ $labels.instance }} has the fault "{{ $labels.fault }}".'
          description: The node stores nothing until the disk works again. It continues without a restart.
      - alert: QuorateLeaderChanges
        expr: max(increase(quorate_leader_changes_total{job="quorate"}[15m])) > 5
        labels: { severity: warning }
        annotations:
          summary: The leader changed more than five times in 15 minutes.
          description: Look for slow disks, paused processes (count and sum of quorate_process_pause_duration_seconds) or lost connections. RAFT_ELECTION_MS may be too short.
      - alert: QuorateSlowDisk
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(quorate_log_write_duration_seconds_bucket{job="quorate"}[5m]))) > 0.25
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'The 99th percentile of log write latency exceeds 250 ms at {{ $labels.instance }}.'
          description: Every write to the cluster waits for the disks of a majority.
      - alert: QuorateFollowerBehind
        expr: scalar(max(quorate_commit_index{job="quorate"})) - min by (instance) (quorate_applied_index{job="quorate"}) > 100000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'The state of {{ $labels.instance }} is more than 100,000 entries behind.'
          description: The node may be too slow for the load, or may be receiving a snapshot.
      - alert: QuorateNoFailureTolerated
        expr: max(quorate_tolerated_failures{job="quorate"} and ignoring (role) quorate_role{job="quorate",role="leader"} == 1) <= 0 and max(quorate_voters{job="quorate"}) > 2
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The cluster tolerates no further failure.
          description: Start the nodes that are down, or replace them. `quorate status` names the voters that do not count, and why.
      - alert: QuorateWritesCannotCommit
        expr: max(quorate_tolerated_failures{job="quorate"} and ignoring (role) quorate_role{job="quorate",role="leader"} == 1) < 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: The cluster has a leader, but too few voters store its entries, so no write commits.
          description: '`quorate health --writes` and the log of the leader name the voters. Check their disks, and the MTU of their links.'
      - alert: QuorateDiskAlmostFull
        expr: quorate_volume_free_bytes{job="quorate"} / quorate_volume_size_bytes < 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'The disk of {{ $labels.instance }} has less than 10 % of free space.'
          description: A node with a full disk accepts no writes. Free some space, or enlarge the disk.
      - alert: QuorateStoreAlmostFull
        expr: max(quorate_quota_used_bytes{job="quorate"} / (quorate_quota_limit_bytes > 0)) >= 0.8
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: 'The store uses {{ $value | humanizePercentage }} of its quota.'
          description: A full store rejects writes that add data. `quorate usage` shows the largest folders. Remove keys, limit a prefix with `quorate limit set`, or give every member more memory or a higher QUORATE_QUOTA.
      - alert: QuoratePrefixAlmostFull
        # A limit of 0 is meant to reject all growth.
        expr: max by (prefix) (quorate_prefix_used_bytes{job="quorate"} / (quorate_prefix_limit_bytes > 0)) >= 0.8
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: 'The prefix "{{ $labels.prefix }}" uses {{ $value | humanizePercentage }} of its limit.'
          description: A full prefix rejects writes that add data. `quorate usage PREFIX` shows what fills it. Remove keys, or raise the limit with `quorate limit set PREFIX SIZE`.
      - alert: QuorateSnapshotsFail
        expr: sum by (instance, attempt) (increase(quorate_snapshots_failed_total{job="quorate"}[15m])) > 0
        labels: { severity: warning }
        annotations:
          summary: 'A snapshot failed at {{ $labels.instance }} ({{ $labels.attempt }}).'
          description: The node retries. Until it succeeds, the Raft log grows without compaction. The node logs the cause.
      - alert: QuorateBackupOld
        # Also fires if there has never been one, or if a wrong clock has dated it far ahead.
        expr: abs(time() - max(quorate_last_backup_seconds{job="quorate"})) > 26 * 3600
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: No verified backup was recorded in the last 26 hours.
          description: Read the log of the job that runs `quorate snapshot --record`, or set that job up.
      - alert: QuorateRequestsFail
        expr: sum by (route) (rate(quorate_http_requests_total{job="quorate",status="5xx",route!="/health/ready"}[5m])) > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'Requests to {{ $labels.route }} fail.'
          description: The errors in quorate_proposals_failed_total, quorate_quota_refusals_total, quorate_prefix_refusals_total and quorate_reads_failed_total say why.
      - alert: QuorateDifferentVersions
        expr: count(count by (version) (quorate_build_info{job="quorate"})) > 1
        for: 1d
        labels: { severity: warning }
        annotations:
          summary: The nodes have had different versions for a day.
          description: Complete the upgrade.
      - alert: QuorateTokensDiffer
        expr: max(quorate_peer_tokens_differ{job="quorate"}) == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The members have different tokens, so a revoked token may still work.
          description: '`quorate status` names the members. Copy the right tokens file to all of them.'
      - alert: QuorateTokensFileInvalid
        expr: quorate_tokens_file_invalid{job="quorate"} == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} cannot use its tokens file. A revoked token may still work, and the next start will fail.'
          description: Its log has the reason. Correct the file. The node reads it without a restart.
      - alert: QuorateCertificateExpires
        expr: quorate_certificate_expiry_seconds{job="quorate"} - time() < 30 * 86400
        labels: { severity: warning }
        annotations:
          summary: 'The {{ $labels.certificate }} certificate of {{ $labels.instance }} expires in less than 30 days.'
          description: Replace its files. The node reads them without a restart.
