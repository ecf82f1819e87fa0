# Alert rules for Prometheus; see docs/operate/monitoring.md. Each ensemble needs its own scrape job, because the rules group by the label "job". Start
# the job name with "zookeeper", as in "zookeeper-orders". Targets of the Helm chart's ServiceMonitor match under any name.
# The annotation "runbook" is a path in the distribution.
groups:
  - name: zookeeper
    rules:
      - alert: ZooKeeperMemberDown
        expr: 'up{job=~"zookeeper.*|.*zookit.*"} == 0 or up{app_kubernetes_io_name="zookit"} == 0'
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is down."
          runbook: "docs/runbook.md#leader-lost"
      - alert: ZooKeeperWithoutLeader
        expr: 'max by (job) (quorum_size) > 0 unless max by (job) (leader_uptime) >= 0'
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has no leader, so writes fail."
          runbook: "docs/runbook.md#quorum-lost"
      - alert: ZooKeeperFollowerMissing
        expr: 'synced_followers - synced_non_voting_followers < quorum_size - 1'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Not all voters are synchronized with the leader {{ $labels.instance }}."
          runbook: "docs/runbook.md#leader-lost"
      - alert: ZooKeeperElectionsRepeat
        expr: 'increase(looking_count[1h]) > 3'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} had more than three leader elections in the last hour."
          runbook: "docs/runbook.md#leader-lost"
      # Apache ZooKeeper has only the counter.
      - alert: ZooKeeperTreesDiffer
        expr: 'digest_differs > 0 or (digest_mismatches_count > 0 unless digest_differs)'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has a digest mismatch. Run zkTool.sh status to see which member is wrong."
          runbook: "docs/runbook.md#digest-mismatch"
      - alert: ZooKeeperDataUntrusted
        expr: 'data_untrusted > 0'
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} serves no clients, because its data is corrupt, diverged or incomplete."
          runbook: "docs/runbook.md#corruption"
      - alert: ZooKeeperDataAtRisk
        expr: 'data_at_risk > 0'
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has a corrupt file that a restart needs."
          runbook: "docs/runbook.md#corruption"
      - alert: ZooKeeperDataWasDamaged
        expr: 'data_damage_count + data_repair_count > 0 and (uptime < 86400000 or increase(data_damage_count[1d]) + increase(data_repair_count[1d]) > 0)'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has found corrupt data in the last day. Check its disk."
          runbook: "docs/runbook.md#corruption"
      - alert: ZooKeeperLogHangs
        expr: 'log_hangs_millis > 5000'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "The transaction log of {{ $labels.instance }} has been stalled for more than 5 s."
          runbook: "docs/runbook.md#slow-requests"
      - alert: ZooKeeperDiskSlow
        expr: 'rate(fsynctime_sum[5m]) / rate(fsynctime_count[5m]) > 100'
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Mean fsync latency on {{ $labels.instance }} is {{ $value | humanize }} ms."
          runbook: "docs/runbook.md#slow-requests"
      - alert: ZooKeeperDiskNearlyFull
        expr: '(snapshot_bytes_before_free_space_floor or bytes_before_free_space_floor) < 2 * approximate_data_size'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is running out of disk space for snapshots."
          runbook: "docs/runbook.md#disk-full"
      - alert: ZooKeeperLogDiskNearlyFull
        expr: 'log_bytes_before_free_space_floor < 64 * 1024 * 1024'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is running out of disk space for its transaction log."
          runbook: "docs/runbook.md#disk-full"
      - alert: ZooKeeperWritesRefused
        expr: 'increase(low_space_writes_rejected[5m]) > 0'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} rejects writes because its disk is full."
          runbook: "docs/runbook.md#disk-full"
      - alert: ZooKeeperDataNearLimit
        expr: 'bytes_before_data_limit < data_heap_bytes / 4'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The data of {{ $labels.instance }} exceeds 80% of the data limit."
          runbook: "docs/runbook.md#heap-full"
      - alert: ZooKeeperDataLimitReached
        expr: 'increase(data_limit_rejected[5m]) > 0'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} rejects writes because the data has reached limits.dataBytes."
          runbook: "docs/runbook.md#heap-full"
      - alert: ZooKeeperSnapshotsFail
        expr: 'increase(snapshot_error_count[1h]) > 0'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "Snapshots are failing on {{ $labels.instance }}. See its log."
          runbook: "docs/runbook.md#disk-full"
      - alert: ZooKeeperWritesSlow
        expr: 'updatelatency{quantile="0.99"} > 1000'
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "p99 write latency on {{ $labels.instance }} exceeds 1 s."
          runbook: "docs/runbook.md#slow-requests"
      - alert: ZooKeeperRequestsPileUp
        expr: 'outstanding_requests > 500'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} outstanding requests."
          runbook: "docs/runbook.md#high-load"
      - alert: ZooKeeperConnectionsRefused
        expr: 'increase(connection_rejected[5m]) > 0'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejects connections because a limit is reached."
          runbook: "docs/runbook.md#too-many-connections"
      - alert: ZooKeeperFilesNearLimit
        expr: 'open_file_descriptor_count / max_file_descriptor_count > 0.85'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses more than 85% of its file descriptors."
          runbook: "docs/runbook.md#too-many-connections"
      - alert: ZooKeeperHeapNearlyFull
        expr: 'jvm_memory_bytes_used{area="heap"} / jvm_memory_bytes_max{area="heap"} > 0.9'
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Heap usage on {{ $labels.instance }} exceeds 90%."
          runbook: "docs/runbook.md#heap-full"
      - alert: ZooKeeperQuorumCertificateExpired
        expr: 'quorum_certificate_days_left < 0'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "The quorum certificate of {{ $labels.instance }} has expired, so it cannot rejoin after an election."
          runbook: "docs/runbook.md#certificate-expired"
      - alert: ZooKeeperCertificateProblem
        expr: 'certificate_problems > 0'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A certificate of {{ $labels.instance }} fails its self-check, or changed TLS files were not loaded."
          runbook: "docs/runbook.md#certificate-problem"
      - alert: ZooKeeperQuorumCertificateRejected
        expr: 'quorum_certificate_rejected > 0'
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Other members reject the certificate of {{ $labels.instance }}, so it cannot rejoin after an election."
          runbook: "docs/runbook.md#certificate-problem"
      - alert: ZooKeeperCertificateEnds
        expr: 'certificate_days_left < 10'
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "A certificate, CA or revocation list of {{ $labels.instance }} expires in {{ $value | humanize }} days."
          runbook: "docs/runbook.md#certificate-expired"
      # For the Helm chart's daily backup; needs kube-state-metrics. A job that has never succeeded counts from its creation.
      - alert: ZooKeeperBackupTooOld
        expr: 'time() - (kube_cronjob_status_last_successful_time{cronjob=~".+-zk-backup"} or kube_cronjob_created{cronjob=~".+-zk-backup"}) > 26 * 3600'
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.cronjob }} has not completed a backup for {{ $value | humanizeDuration }}."
          runbook: "docs/runbook.md#backup-too-old"
  # For session gateways. Scrape them in a job whose name does not start with "zookeeper" or contain "zookit".
  - name: zookeeper-gateway
    rules:
      - alert: ZooKeeperGatewayWithoutMembers
        expr: 'gateway_members_available == 0'
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The gateway {{ $labels.instance }} cannot reach any serving member."
          runbook: "docs/runbook.md#gateway"
      - alert: ZooKeeperGatewayPausesClients
        expr: 'gateway_longest_pause_seconds > 3'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "A client of the gateway {{ $labels.instance }} has waited {{ $value | humanizeDuration }} for a member."
          runbook: "docs/runbook.md#gateway"
      - alert: ZooKeeperGatewayCannotMoveSessions
        expr: 'gateway_unmovable_sessions > 0'
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A restart of a member would disconnect {{ $value }} clients of the gateway {{ $labels.instance }}."
          runbook: "docs/runbook.md#gateway"
      - alert: ZooKeeperGatewayDisconnectsClients
        expr: 'increase(gateway_disconnects_total{cause=~"memory_limit|connection_limit|not_movable"}[15m]) > 0'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "The gateway {{ $labels.instance }} has disconnected clients: {{ $labels.cause }}."
          runbook: "docs/runbook.md#gateway"
