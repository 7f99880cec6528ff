# What should wake somebody up, or be looked at on the same day. docs/operating/monitoring.md, "Alerts", says what to do about each.
# critical: clients are without an answer, or soon will be. warning: there is time until the next morning.
groups:
  - name: symbolon
    rules:
      - alert: SymbolonSigningStopped
        expr: symbolon_signing_stopped == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} signs nothing any more, because its ledger and that of the others differ"
          runbook: docs/operating/monitoring.md#symbolonsigningstopped

      - alert: SymbolonEvidence
        expr: symbolon_evidence > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has evidence that a node has lied"
          runbook: docs/operating/monitoring.md#symbolonevidence

      - alert: SymbolonLeaderLies
        expr: increase(symbolon_leader_lies_total[1d]) > 0
        labels: {severity: critical}
        annotations:
          summary: "A leader has sent {{ $labels.instance }} other entries than the other voters"
          runbook: docs/operating/monitoring.md#symbolonleaderlies

      - alert: SymbolonRemoved
        expr: symbolon_removed == 1
        labels: {severity: warning}
        annotations:
          summary: "The members have removed {{ $labels.instance }}, and it still runs"
          runbook: docs/operating/monitoring.md#symbolonremoved

      - alert: SymbolonNodeDown
        expr: up{job="symbolon"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The node {{ $labels.instance }} does not answer"
          runbook: docs/operating/monitoring.md#symbolonnodedown

      - alert: SymbolonDiskLow
        expr: symbolon_disk_low == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full: the node takes no submissions"
          runbook: docs/operating/monitoring.md#symbolondisklow

      # The voters sign every ten seconds, also when nothing happens.
      - alert: SymbolonNoNewHead
        expr: time() - symbolon_head_timestamp_seconds > 120
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has had no new final head for {{ $value | humanizeDuration }}: nobody gets receipts from it"
          runbook: docs/operating/monitoring.md#symbolonnonewhead

      # One or two voters never tolerate a failure.
      - alert: SymbolonNoFailureTolerable
        expr: symbolon_failures_tolerable == 0 and symbolon_voters > 2
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} reaches so few voters that the network stops when one more fails"
          runbook: docs/operating/monitoring.md#symbolonnofailuretolerable

      - alert: SymbolonPeerUnreachable
        expr: symbolon_peer_reachable == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not reach the node {{ $labels.peer }}"
          runbook: docs/operating/monitoring.md#symbolonpeerunreachable

      - alert: SymbolonRecovering
        expr: symbolon_recovering == 1
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} has lost entries, and the node gets them back"
          runbook: docs/operating/monitoring.md#symbolonrecovering

      # A new node lags far behind, but less and less.
      - alert: SymbolonPeerLags
        expr: symbolon_peer_lag_entries > 1000 and delta(symbolon_peer_lag_entries[10m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The node {{ $labels.peer }} lacks {{ $value }} entries, and falls further behind"
          runbook: docs/operating/monitoring.md#symbolonpeerlags

      - alert: SymbolonCertificateExpires
        expr: 14 <= (symbolon_certificate_expiry_timestamp_seconds{certificate!="http"} - time()) / 86400 < 90
        labels: {severity: warning}
        annotations:
          summary: "The certificate '{{ $labels.certificate }}' of {{ $labels.instance }} expires in {{ $value | printf `%.0f` }} days"
          runbook: docs/operating/monitoring.md#symboloncertificateexpires
      - alert: SymbolonCertificateExpires
        expr: (symbolon_certificate_expiry_timestamp_seconds - time()) / 86400 < 14
        labels: {severity: critical}
        annotations:
          summary: "The certificate '{{ $labels.certificate }}' of {{ $labels.instance }} expires in {{ $value | printf `%.0f` }} days"
          runbook: docs/operating/monitoring.md#symboloncertificateexpires

      - alert: SymbolonClockDiffers
        expr: symbolon_clock_differs == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} is wrong, or those of most other voters are"
          runbook: docs/operating/monitoring.md#symbolonclockdiffers

      # Within two weeks, if each day takes as much as the last.
      - alert: SymbolonDiskFills
        expr: symbolon_disk_free_bytes < 14 * (symbolon_disk_free_bytes offset 1d - symbolon_disk_free_bytes)
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "At the pace of the last day, the disk of {{ $labels.instance }} is full within two weeks"
          runbook: docs/operating/monitoring.md#symbolondiskfills

      - alert: SymbolonDiskSlow
        expr: histogram_quantile(0.99, rate(symbolon_log_sync_seconds_bucket[5m])) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One in a hundred writes to the disk of {{ $labels.instance }} takes {{ $value | humanizeDuration }} or more"
          runbook: docs/operating/monitoring.md#symbolondiskslow

      - alert: SymbolonManyRefusals
        expr: rate(symbolon_refusals_total[5m]) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses {{ $value | printf `%.0f` }} requests a second ({{ $labels.reason }})"
          runbook: docs/operating/monitoring.md#symbolonmanyrefusals

      # The warnings of `symbolon node status` that no rule above covers.
      - alert: SymbolonWarning
        expr: symbolon_warning{reason=~"witness_contradicts|witness_fails|old_copy|peer_old_copy|no_lookups|journal_shortened|peer_certificate|certificate_refused|unknown_authority|former_authority|link_refused|disk_unreadable|disk_fails|no_source|no_head|behind|voter_behind|voter_unfit|cannot_answer_leader|last_error"} == 1
        for: 10m
        labels: {severity: '{{ if eq $labels.urgent "true" }}critical{{ else }}warning{{ end }}'}
        annotations:
          summary: "The status of {{ $labels.instance }} warns of {{ $labels.reason }}"
          runbook: docs/operating/monitoring.md#symbolonwarning

      # From `symbolon doctor --prometheus FILE`.
      - alert: SymbolonDoctor
        expr: symbolon_doctor_fault == 1
        labels: {severity: '{{ if eq $labels.urgent "true" }}critical{{ else }}warning{{ end }}'}
        annotations:
          summary: "The {{ $labels.role }} of {{ $labels.agency }} on {{ $labels.instance }} has the fault {{ $labels.reason }}"
          runbook: docs/operating/monitoring.md#symbolondoctor
      - alert: SymbolonDoctor
        expr: time() - symbolon_doctor_timestamp_seconds > 2 * 86400
        labels: {severity: warning}
        annotations:
          summary: "Nothing has checked the {{ $labels.role }} of {{ $labels.agency }} on {{ $labels.instance }} for two days"
          runbook: docs/operating/monitoring.md#symbolondoctor

      # From desks and services. An ordinary failover is over within the minute that these rules wait.
      - alert: SymbolonOfficeDown
        expr: up{job="symbolon-office"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The desk or service {{ $labels.instance }} does not answer"
          runbook: docs/operating/monitoring.md#symbolonofficedown

      # Unlike the next rule, this one also fires if the reason keeps changing.
      - alert: SymbolonOfficeNotReady
        expr: avg_over_time(symbolon_office_ready[5m]) < 0.5
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} was not ready ({{ $labels.work }}) for most of the last five minutes"
          runbook: docs/operating/monitoring.md#symbolonofficenotready

      - alert: SymbolonOfficeFault
        expr: symbolon_office_fault == 1
        for: 1m
        labels: {severity: '{{ if eq $labels.urgent "true" }}critical{{ else }}warning{{ end }}'}
        annotations:
          summary: "The desk or service {{ $labels.instance }} has the fault {{ $labels.reason }}"
          runbook: docs/operating/monitoring.md#symbolonofficefault

      - alert: SymbolonChangeNotSent
        expr: symbolon_office_unsent_seconds > 300
        labels: {severity: critical}
        annotations:
          summary: "The office of {{ $labels.instance }} has a change that is not yet in effect"
          runbook: docs/operating/monitoring.md#symbolonchangenotsent

      - alert: SymbolonDatabaseFailover
        expr: increase(symbolon_office_failovers_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has changed to another primary database"
          runbook: docs/operating/monitoring.md#symbolondatabasefailover

      # A frozen server loses the turn within seconds, which is too soon for SymbolonOfficeFault.
      - alert: SymbolonOfficeTurnHeld
        expr: increase(symbolon_office_turns_held_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "A program has kept the turn to sign, so acts at {{ $labels.instance }} had to wait"
          runbook: docs/operating/monitoring.md#symbolonofficeturnheld

      # From `symbolon audit --prometheus FILE`, which symbolon-audit.timer runs every hour.
      - alert: SymbolonAuditFailed
        expr: symbolon_audit_sound == 0
        labels: {severity: critical}
        annotations:
          summary: "The audit on {{ $labels.instance }} has found that the ledger is not sound"
          runbook: docs/operating/monitoring.md#symbolonauditfailed
      # A bad link may cost an audit or two. The reason is left out, so that a changing one does not restart the wait.
      - alert: SymbolonAuditFailed
        expr: max without (reason) (symbolon_audit_error) == 1
        for: 3h
        labels: {severity: warning}
        annotations:
          summary: "For three hours, no audit on {{ $labels.instance }} has come to a result"
          runbook: docs/operating/monitoring.md#symbolonauditfailed

      - alert: SymbolonAuditOverdue
        expr: time() - (symbolon_audit_head_timestamp_seconds or symbolon_audit_timestamp_seconds) > 86400
        labels: {severity: warning}
        annotations:
          summary: "The audit on {{ $labels.instance }} is {{ $value | humanizeDuration }} behind"
          runbook: docs/operating/monitoring.md#symbolonauditoverdue
