# Prometheus rules. Scrape /metrics of each data node ([http] bind-address, 8086) and of each meta node
# ([meta] http-bind-address, such as 8092), in jobs whose names begin with annealdb. What each alert means and what to do: docs/monitoring.md.
groups:
  - name: annealdb
    rules:
      - alert: AnnealNodeDown
        expr: up{job=~"annealdb.*"} == 0
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: "On its machine: systemctl status anneal-data (or anneal-meta), then systemctl start of it. Until then writes for it are hinted, nothing is certified, and what was deleted is kept."
      - alert: AnnealNoMetaLeader
        expr: max(meta_leader) == 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "the meta nodes have no leader"
          description: "Most of them must run and reach each other: anneal nodes says which do not, systemctl start anneal-meta on those machines. Until then nothing can be created, moved or repaired; known databases are written and read."
      - alert: AnnealMetaNodeAway
        expr: max(meta_nodes_away * on (instance) meta_leader) > 0
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "{{ $value }} of the meta nodes do not answer their leader"
          description: "anneal nodes names them. On their machines: systemctl start anneal-meta. One that is lost for good: anneal meta remove NAME. Without most of them nothing can be created or repaired."
      - alert: AnnealReadOnly
        expr: storage_read_only > 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.instance }} is read-only: its disk is nearly full"
          description: "anneal status says how much is free, and how much it needs; df -h and du -sh of its data folder what takes the room. It goes on by itself once there is some. Writes to it are refused, those through other nodes are hinted."
      - alert: AnnealDiskTrouble
        expr: disk_stalled_seconds > 0 or max_over_time(disk_failing[1m]) > 0
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "The disk of {{ $labels.instance }} does not answer, or fails"
          description: "anneal status names the file and the error; journalctl -k on that machine has what the kernel says. Other nodes do its work meanwhile. It goes on by itself once the disk works; if that is lost: anneal node replace, or anneal meta remove."
      - alert: AnnealWritesFail
        expr: rate(http_write_failures_total[5m]) / rate(http_write_requests_total[5m]) > 0.01 or rate(write_error_total[5m]) / rate(write_req_total[5m]) > 0.01
        for: 5m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.instance }} refuses {{ $value | humanizePercentage }} of the writes"
          description: "anneal status says whether owners are away or read-only. If it finds nothing, the node may be overloaded, or clients may have a wrong password or name a database that is not there: journalctl -u anneal-data, and the answers that the clients get."
      - alert: AnnealWritesTimeOut
        expr: rate(write_timeouts_total[5m]) > 0
        for: 10m
        labels:
          severity: ticket
        annotations:
          summary: "owners do not answer writes of {{ $labels.instance }} in time"
          description: "anneal hints names the nodes that miss them: look at their disks, CPU and network. Writes that have reached their level are hinted, the others failed."
      - alert: AnnealDebts
        expr: debts_count > 0
        for: 15m
        labels:
          severity: ticket
        annotations:
          summary: "{{ $labels.instance }} knows of writes that another node has missed for good"
          description: "anneal debts names shard and node. The background repair pays them unless it is off or that node is away."
      - alert: AnnealHintQueueNearlyFull
        expr: hints_fullest_ratio > 0.8
        for: 5m
        labels:
          severity: page
        annotations:
          summary: "a hint queue on {{ $labels.instance }} is {{ $value | humanizePercentage }} full"
          description: "anneal hints names the peer: start it. What does not fit becomes a debt."
      - alert: AnnealHintsSetAside
        expr: hints_aside_points > 0
        for: 1m
        labels:
          severity: ticket
        annotations:
          summary: "hints on {{ $labels.instance }} were set aside"
          description: "anneal hints says on which node, for which. They come from an old disk, or from a node that was believed lost. Look at hh/NODE/aside, then remove it."
      - alert: AnnealCertificateOld
        expr: max(repair_certificates_oldest_seconds * on (instance) meta_leader) > 86400
        for: 15m
        labels:
          severity: ticket
        annotations:
          summary: "a shard was last certified a day ago or more"
          description: "anneal shards shows which. An owner is away, background repair is off, or R stands still."
      - alert: AnnealSettledStandsStill
        expr: max(repair_settled_lag_seconds * on (instance) meta_leader) > 3600 or min(repair_settled_lag_seconds * on (instance) (meta_leader == 1)) < 0
        for: 15m
        labels:
          severity: ticket
        annotations:
          summary: "R, up to which deletes may be forgotten, stands still"
          description: "anneal nodes shows a dead node, anneal hints a queue that is stuck. AnnealNodeHoldsSettled or AnnealNodeDown names the node that holds R."
      - alert: AnnealNodeHoldsSettled
        expr: closed_lag_seconds > 3600
        for: 15m
        labels:
          severity: ticket
        annotations:
          summary: "{{ $labels.instance }} holds R where it was {{ $value | humanizeDuration }} ago"
          description: "It has hints that it cannot deliver: anneal hints names the peer. Start that one."
      - alert: AnnealReplicasDiffer
        expr: max(antientropy_shards_differing) > 0
        for: 15m
        labels:
          severity: ticket
        annotations:
          summary: "the owners of {{ $value }} shards differ and are not repaired"
          description: "anneal check names them, anneal repair list says what was tried."
      - alert: AnnealCopyMissing
        expr: shards_missing > 0
        for: 15m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.instance }} lacks {{ $value }} of its shards"
          description: "The background repair copies them. If it cannot, anneal repair list says why."
      - alert: AnnealCopyDamaged
        expr: shards_damaged > 0
        for: 15m
        labels:
          severity: page
        annotations:
          summary: "{{ $value }} copies on {{ $labels.instance }} are damaged"
          description: "anneal check --verify says where. Look at the disk; a repair heals the copies from other owners."
      - alert: AnnealBoundMissed
        expr: max(repair_bounds_overdue * on (instance) meta_leader) > 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "replicas are not equal by the time that was promised"
          description: "anneal status names job or shard. Owners that stall, slow writes, or a rate too low for the shard."
      - alert: AnnealBoundWasMissed
        expr: max(delta(repair_bounds_missed[1h])) > 0
        labels:
          severity: ticket
        annotations:
          summary: "a repair took longer than it had promised"
          description: "anneal repair list, then anneal repair show ID: boundMissed, and what each hop took."
      - alert: AnnealClockOff
        expr: abs(clock_ahead_seconds) > 60
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "the clock of {{ $labels.instance }} is {{ $value | humanizeDuration }} off"
          description: "Look at its time server: timedatectl timesync-status, or chronyc tracking. Writes go on, by the time of the other nodes."
      - alert: AnnealClockRefused
        expr: clock_refused > 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "peers of an older release refuse writes of {{ $labels.instance }}"
          description: "Their clocks are behind: set them (timedatectl), or upgrade those nodes: anneal nodes shows versions."
      - alert: AnnealScrubDamage
        expr: increase(scrub_damaged_total[1h]) > 0
        labels:
          severity: page
        annotations:
          summary: "the disk of {{ $labels.instance }} has spoilt a file"
          description: "It lies in quarantine/, a repair heals the copy: anneal check --verify tells. Replace the disk if it happens again: journalctl -k has its errors."
      - alert: AnnealBackgroundRepairOff
        expr: max(antientropy_enabled) == 0
        for: 1h
        labels:
          severity: ticket
        annotations:
          summary: "background repair has been off for an hour"
          description: "anneal repair config --enabled true."
      - alert: AnnealChecksStandStill
        expr: max(antientropy_oldest_check_seconds) > 600 and max(antientropy_enabled) > 0
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: "some owners were last compared {{ $value | humanizeDuration }} ago"
          description: "anneal repair config shows check-interval: raise the limit of this alert if it is above 3 minutes. Else look at the log of the meta leader: journalctl -u anneal-meta."
      - alert: AnnealSeriesHeapNearlyFull
        expr: storage_series_heap_ratio > 0.75
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: "series take {{ $value | humanizePercentage }} of their heap on {{ $labels.instance }}"
          description: "anneal status names the tag that makes them: leave it out, shorten retention, or raise ANNEAL_HEAP. When it is full and series cannot go into files, rows of new ones are refused."
      - alert: AnnealHeapShort
        expr: avg_over_time(storage_heap_shortage[15m]) > 0.25
        labels:
          severity: ticket
        annotations:
          summary: "the heap of {{ $labels.instance }} is nearly full again and again"
          description: "anneal status says whether it refuses writes already. Raise ANNEAL_HEAP, or write fewer series to it. Until then it flushes early and merges few files, which makes writes and queries slower."
      - alert: AnnealBackupOld
        expr: max(backup_age_seconds) > 36 * 3600
        for: 10m
        labels:
          severity: ticket
        annotations:
          summary: "the last backup of everything is {{ $value | humanizeDuration }} old"
          description: "systemctl list-timers shows whether the timer ran that starts anneal backup, journalctl -u of its service what it said. A cluster that was never backed up tells no age, and raises no alert."
      - alert: AnnealBackupFailed
        expr: sum(increase(backup_failures_total[6h])) > 0
        for: 1m
        labels:
          severity: ticket
        annotations:
          summary: "a backup has failed within the last 6 hours"
          description: "journalctl -u of the service that runs anneal backup says why. Run it again: anneal backup TO copies only what is not there yet."
      - alert: AnnealDiskLow
        expr: disk_free_ratio < 0.1
        for: 5m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its disk left"
          description: "df -h and du -sh of its data folder say what takes the room. Make some before the node is read-only: a shorter retention policy, or another node and anneal rebalance."
