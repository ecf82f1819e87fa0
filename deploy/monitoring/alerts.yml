# Alert rules for Prometheus; see docs/operate/monitoring.md. Each ensemble needs its own scrape job, because the rules group by the label "job". Start
# the job name with "zookeeper", as in "zookeeper-orders". Targets of the Helm chart's ServiceMonitor match under any name.
groups:
  - name: zookeeper
    rules:
      - alert: ZooKeeperMemberDown
        expr: 'up{job=~"zookeeper.*|.*zookit.*"} == 0 or up{app_kubernetes_io_name="zookit"} == 0'
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer."
      - alert: ZooKeeperWithoutLeader
        expr: 'max by (job) (quorum_size) > 0 unless max by (job) (leader_uptime) >= 0'
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No member of {{ $labels.job }} leads, so nothing can be written."
      - alert: ZooKeeperFollowerMissing
        expr: 'synced_followers - synced_non_voting_followers < quorum_size - 1'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} leads, and not all members that vote have its history."
      - alert: ZooKeeperElectionsRepeat
        expr: 'increase(looking_count[1h]) > 3'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has lost its leader several times in an hour."
      - alert: ZooKeeperTreesDiffer
        expr: 'digest_mismatches_count > 0'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "The tree of {{ $labels.instance }} is another than its leader's."
      - alert: ZooKeeperDataUntrusted
        expr: 'data_untrusted > 0'
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} serves no clients, because its data is damaged, diverged or incomplete."
      - alert: ZooKeeperDataAtRisk
        expr: 'data_at_risk > 0'
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has a damaged file that a restart needs."
      - alert: ZooKeeperDataWasDamaged
        expr: 'data_damage_count + data_repair_count > 0'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has found damaged data since it started. Check its disk."
      - alert: ZooKeeperLogHangs
        expr: 'log_hangs_millis > 5000'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} does not answer."
      - alert: ZooKeeperDiskSlow
        expr: 'rate(fsynctime_sum[5m]) / rate(fsynctime_count[5m]) > 100'
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A sync takes {{ $value | humanize }} ms on {{ $labels.instance }}."
      - alert: ZooKeeperDiskNearlyFull
        expr: '(snapshot_bytes_before_free_space_floor or bytes_before_free_space_floor) < 2 * approximate_data_size'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} will soon have no room for a snapshot."
      - alert: ZooKeeperLogDiskNearlyFull
        expr: 'log_bytes_before_free_space_floor < 64 * 1024 * 1024'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} will soon have no room for its transaction log."
      - alert: ZooKeeperWritesRefused
        expr: 'increase(low_space_writes_rejected[5m]) > 0'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses writes, because its disk is full."
      - alert: ZooKeeperDataNearLimit
        expr: 'bytes_before_data_limit < data_heap_bytes / 4'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The data of {{ $labels.instance }} exceeds 80% of its limit. Delete znodes, or increase the heap of every voter."
      - alert: ZooKeeperDataLimitReached
        expr: 'increase(data_limit_rejected[5m]) > 0'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses writes, because the data has reached limits.dataBytes."
      - alert: ZooKeeperSnapshotsFail
        expr: 'increase(snapshot_error_count[1h]) > 0'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot write snapshots; its log says why."
      - alert: ZooKeeperWritesSlow
        expr: 'updatelatency{quantile="0.99"} > 1000'
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One write of a hundred takes more than a second on {{ $labels.instance }}."
      - alert: ZooKeeperRequestsPileUp
        expr: 'outstanding_requests > 500'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} writes in flight."
      - alert: ZooKeeperConnectionsRefused
        expr: 'increase(connection_rejected[5m]) > 0'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses connections, because a limit is reached."
      - alert: ZooKeeperFilesNearLimit
        expr: 'open_file_descriptor_count / max_file_descriptor_count > 0.85'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} will soon have no file descriptors for connections."
      - alert: ZooKeeperHeapNearlyFull
        expr: 'jvm_memory_bytes_used{area="heap"} / jvm_memory_bytes_max{area="heap"} > 0.9'
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The heap of {{ $labels.instance }} is nearly full."
      - alert: ZooKeeperQuorumCertificateExpired
        expr: 'quorum_certificate_days_left < 0'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "The quorum certificate of {{ $labels.instance }} has expired, so it cannot rejoin after an election."
      - alert: ZooKeeperCertificateEnds
        expr: 'certificate_days_left < 10'
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "A certificate of {{ $labels.instance }} ends in {{ $value | humanize }} days."
      # For the Helm chart's daily backup; needs kube-state-metrics. A job that has never succeeded counts from its creation.
      - alert: ZooKeeperBackupTooOld
        expr: 'time() - (kube_cronjob_status_last_successful_time{cronjob=~".+-zk-backup"} or kube_cronjob_created{cronjob=~".+-zk-backup"}) > 26 * 3600'
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.cronjob }} has not completed a backup for {{ $value | humanizeDuration }}."
  # For session gateways. Scrape them in a job whose name does not start with "zookeeper" or contain "zookit".
  - name: zookeeper-gateway
    rules:
      - alert: ZooKeeperGatewayWithoutMembers
        expr: 'gateway_members_available == 0'
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The gateway {{ $labels.instance }} reaches no member that serves clients."
      - alert: ZooKeeperGatewayPausesClients
        expr: 'gateway_longest_pause_seconds > 3'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "A client of the gateway {{ $labels.instance }} has waited {{ $value | humanizeDuration }} for a member."
      - alert: ZooKeeperGatewayCannotMoveSessions
        expr: 'gateway_unmovable_sessions > 0'
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A restart of a member would disconnect {{ $value }} clients of the gateway {{ $labels.instance }}."
      - alert: ZooKeeperGatewayDisconnectsClients
        expr: 'increase(gateway_disconnects_total{cause=~"memory_limit|connection_limit|not_movable"}[15m]) > 0'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "The gateway {{ $labels.instance }} has disconnected clients: {{ $labels.cause }}."
