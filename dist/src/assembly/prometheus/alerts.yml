# Prometheus alert rules for one PolarJ cluster: the states that need a person.
# The label "database" names an instance other than db. A sleeping one has no series of nodes.
# See docs/operators/MONITORING.md.
groups:
  - name: polarj
    rules:
      - alert: PolarJControlPlaneDown
        expr: absent(polarj_ctrl_chunks)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No PolarCtrl instance answers"
          description: "Reads and writes continue, but failover and repairs wait. Run polarj status."

      - alert: PolarJNotWritable
        expr: >-
          max by (database) (polarj_db_writable) == 0
          unless count(polarj_db_role{role="standby"} and on (database, node) polarj_db_up)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ with $labels.database }}{{ . }}: {{ end }}No node takes writes"
          description: "Run polarj status{{ with $labels.database }} --instance {{ . }}{{ end }} for the cause."

      - alert: PolarJInstanceFailing
        expr: polarj_db_instance_failing == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.database }}: The instance takes no writes, or a host cannot run it"
          description: "Run polarj instance list for the cause."

      - alert: PolarJNodeDown
        expr: polarj_db_up == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.database }}{{ . }}: {{ end }}Node {{ $labels.node }} does not answer"
          description: "Check its host and its log. The cluster may have no node left to fail over to."

      - alert: PolarJReplicaLagging
        expr: polarj_db_replica_lag_millis > 10000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.database }}{{ . }}: {{ end }}Replica {{ $labels.node }} is more than 10 s behind"
          description: "Check its CPU and its connection to the primary."

      - alert: PolarJRedoNotApplied
        expr: polarj_db_lag_bytes > 2 ^ 30 unless on (database, node) polarj_db_up == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.database }}{{ . }}: {{ end }}{{ $labels.node }} has over 1 GiB of unapplied redo"
          description: "A standby that stays behind needs a new copy. Check the link between the sites."

      - alert: PolarJVolumeAlmostFull
        expr: polarj_db_volume_used_bytes / polarj_db_volume_bytes > 0.9
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ with $labels.database }}{{ . }}: {{ end }}The database volume is {{ $value | humanizePercentage }} full"
          description: "Raise volume.size.max, or run polarj ctl volume grow."

      - alert: PolarJPurgeBlocked
        expr: polarj_db_purge_held_seconds > 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.database }}{{ . }}: {{ end }}A snapshot has blocked purge for over an hour"
          description: "Undo grows meanwhile. polarj status{{ with $labels.database }} --instance {{ . }}{{ end }} names the holder."

      - alert: PolarJConnectionLimitReached
        expr: polarj_db_connection_limit_reached == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.database }}{{ . }}: {{ end }}{{ $labels.node }} refuses new clients"
          description: "End sessions in the console, or raise max.connections."

      - alert: PolarJAuditLogFailing
        expr: polarj_db_audit_failing == 1 or increase(polarj_db_audit_lost_records_total[10m]) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ with $labels.database }}{{ . }}: {{ end }}{{ $labels.node }} cannot write its audit log, or has lost records"
          description: "Free space on the log's disk, or set audit.directory to a faster one."

      - alert: PolarJArchiveFailing
        expr: polarj_db_archive_failing == 1
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ with $labels.database }}{{ . }}: {{ end }}Redo archiving fails or has a gap"
          description: "Recent commits cannot be restored. polarj status{{ with $labels.database }} --instance {{ . }}{{ end }} shows the error."

      - alert: PolarJBackupFailed
        expr: polarj_db_backup_failed == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.database }}{{ . }}: {{ end }}The latest backup has failed"
          description: "The console's event log shows the error."

      - alert: PolarJBackupOverdue
        expr: polarj_db_backup_age_seconds and polarj_db_backup_overdue == 1
        for: 1h
        labels: {severity: critical}
        annotations:
          summary: "{{ with $labels.database }}{{ . }}: {{ end }}The last backup is {{ $value | humanizeDuration }} old"
          description: "+Inf means that no backup is known. polarj status{{ with $labels.database }} --instance {{ . }}{{ end }} shows the cause."

      - alert: PolarJBackupScheduleFailing
        expr: polarj_db_backup_schedule_failing == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.database }}{{ . }}: {{ end }}Scheduled backups or prunes fail"
          description: "polarj status{{ with $labels.database }} --instance {{ . }}{{ end }} shows the error."

      - alert: PolarJBackupVerificationFailed
        expr: polarj_db_backup_verify_failed == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ with $labels.database }}{{ . }}: {{ end }}The backup target failed its verification"
          description: "polarj backup verify{{ with $labels.database }} --instance {{ . }}{{ end }} names the damaged or missing objects."

      - alert: PolarJCertificateExpiring
        expr: polarj_db_certificate_days < 14
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ with $labels.database }}{{ . }}: {{ end }}A certificate of {{ $labels.node }} expires in {{ $value }} days"
          description: "Renew it with polarj certs, or replace tls.certificate."

      - alert: PolarJChunksUnavailable
        expr: polarj_ctrl_chunks{state="unavailable"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} chunks lack a majority"
          description: "Bring their ChunkServers back. polarj ctl chunks lists them."

      - alert: PolarJRedundancyReduced
        expr: sum(polarj_ctrl_chunks{state=~"degraded|under_replicated"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} chunks have had too few copies for 30 minutes"
          description: "Check polarj ctl nodes and polarj ctl plans."

      - alert: PolarJRepairsBlocked
        expr: polarj_ctrl_moves_waiting{begins="no"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} replicas cannot be rebuilt or moved"
          description: "Add a ChunkServer or free space. polarj ctl plans shows the cause."

      - alert: PolarJChunkServerDown
        expr: polarj_node_up == 0 and polarj_node_replicas > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "ChunkServer {{ $labels.node }} on {{ $labels.domain }} is down"
          description: "Check its host and its disk."

      - alert: PolarJDiskFailing
        expr: >-
          polarj_disk_state{state=~"failed|failing|full"} == 1
          and on (node) polarj_node_lost == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The disk of ChunkServer {{ $labels.node }} is {{ $labels.state }}"
          description: "polarj ctl nodes shows the cause. Replace the disk or free space."

      - alert: PolarJDiskAlmostFull
        expr: polarj_node_disk_free_bytes / polarj_node_disk_bytes < 0.1 and polarj_node_up == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The disk of ChunkServer {{ $labels.node }} is over 90% full"
          description: "Add a disk, or delete snapshots and branches."

      - alert: PolarJDataDamaged
        expr: polarj_disk_damage_open > 0 or polarj_disk_divergent_blocks > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "ChunkServer {{ $labels.node }} has damage that was not repaired"
          description: "Run polarj ctl chunks, and see docs/operators/OPERATING.md."

      - alert: PolarJControlStoreFailing
        expr: polarj_ctrl_store_failing == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "PolarCtrl cannot write to its store"
          description: "Failover and repairs wait. Check the free space, or ctrl.database."

      - alert: PolarJControlStoreMemberDown
        expr: polarj_ctrl_store_member_up == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "PolarCtrl on {{ $labels.host }} does not replicate the store"
          description: "One more loss may stop failover and repairs. Run polarj ctl store."

      - alert: PolarJUnknownChunks
        expr: polarj_ctrl_chunks_unknown > 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "ChunkServers hold chunks that PolarCtrl does not know"
          description: "Its store was lost. Run polarj ctl recover."
