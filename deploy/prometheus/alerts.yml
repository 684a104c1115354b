# Alert rules of 共治, for Prometheus 2.40 or later (rule_files). Gauges that are read from the database are shown by every program
# with the same value: max, not sum. A test checks that every measure and label named here exists (test/system/incidents),
# another one that the limits are those of the page 系统健康 (internal/ops/limits.go).
groups:
  - name: gongzhi
    rules:
      - alert: 程序不在
        expr: up{job="gongzhi"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} 的指标读不到"
          description: 进程没有运行，或网络不通。看 systemd 或 Compose 的日志。

      - alert: 读不到数据
        expr: min by (source) (gongzhi_source_up{source=~"database|engine"}) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.source }} 答不上来（database 数据库，engine 流程引擎）"
          description: 至少一个程序读不到。数据库：看 PostgreSQL；引擎：看 Temporal。

      - alert: 附件存储不通
        expr: gongzhi_source_up{source="files"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} 不能读写附件"
          description: 看 GONGZHI_BLOB_URL 指的目录或对象存储。不带附件的事照常办理。

      - alert: 磁盘快满了
        expr: gongzhi_disk_free_bytes < 5368709120 and gongzhi_disk_free_bytes * 100 < gongzhi_disk_size_bytes * 10
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} 的 {{ $labels.place }} 只剩 {{ $value | humanize1024 }}B（data 数据，files 附件，backup 备份）"
          description: 清理或扩容。磁盘满了以后，操作都办不成。

      - alert: 很久没有备份
        expr: max(gongzhi_backup_overdue) == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 超过 GONGZHI_BACKUP_ALERT_HOURS 没有通过核验的备份
          description: 手工备份一次，看它怎么说。上一份是多久以前的，见「系统健康」。

      - alert: 定时备份失败
        expr: max(gongzhi_backup_failed) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 上一次备份没有成功
          description: 单机在日志里找 backup failed，程序每小时再试一次；集群看备份命令的输出。

      - alert: 后台任务不正常
        expr: gongzhi_job_unhealthy == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} 的后台任务 {{ $labels.name }} 一直失败，或者很久没有做完"
          description: 日志里找 job failed。找不到的是没有做完，重启这个程序。

      - alert: 操作没有确认
        expr: max(gongzhi_commands_oldest_seconds) > 300
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "最早的一项操作已等 {{ $value | humanizeDuration }}"
          description: 程序会自动重送。先看办理程序在不在，再看 Temporal。

      - alert: 没有办理程序
        expr: max by (queue) (gongzhi_queue_workers) == 0 or max by (queue) (gongzhi_queue_polled_age_seconds) > 75
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "队列 {{ $labels.queue }} 没有程序来领"
          description: 启动 gongzhi-worker（单机：重启 gongzhi）。期限不丢，恢复后立即触发。

      - alert: 队列积压
        expr: max by (queue) (gongzhi_queue_oldest_seconds) > 20
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "队列 {{ $labels.queue }} 最早的一项已等 {{ $value | humanizeDuration }}"
          description: 办理程序太少或太慢，加一个。

      - alert: 检测停了
        expr: max by (kind) (gongzhi_detector_age_seconds) > 300
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "「{{ $labels.kind }}」已 {{ $value | humanizeDuration }} 没有检测，运行监控的清单是旧的"
          description: 定时任务 sweep 没有运行，或这个检测一直失败。

      - alert: 检测出错
        expr: max by (kind) (gongzhi_detector_failed) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "「{{ $labels.kind }}」的检测出错"
          description: 运行监控里「检测出错」一行写着原因。

      - alert: 程序出错
        expr: max(gongzhi_incidents{kind="code"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} 种程序错误让办件停住"
          description: 多半是代码与历史不符：退回旧版程序，或在运行监控里让它重做出错的一步。

      - alert: 记录与引擎不一致
        expr: max(gongzhi_incidents{kind="disagree"}) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} 件记录与引擎不一致"
          description: 在运行监控里校正；件数多的，执行 recover 命令按记录重建。

      - alert: 办件无法读取
        expr: max(gongzhi_incidents{kind="unreadable"}) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} 件办件的数据无法读取"
          description: 在运行监控里校正，或者放弃并终止。

      - alert: 消息没有分发
        expr: max(gongzhi_outbox_age_seconds) > 120
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "消息已 {{ $value | humanizeDuration }} 没有分发"
          description: 定时任务 messages 没有运行：看办理程序和引擎。

      - alert: 通知发不出去
        expr: max(gongzhi_deliveries{state="retrying"}) > 100
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} 条通知在反复重试"
          description: 邮件服务器或机器人不通。24 小时后放弃，列为「提醒未送达」。

      - alert: 请求出错
        expr: |
          sum(rate(gongzhi_http_failures_total[5m]))
            / sum(rate(gongzhi_http_requests_total[5m])) > 0.01
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value | humanizePercentage }} 的请求出错"
          description: 日志里找 request failed，编号与用户看到的相同。

      - alert: 页面慢
        expr: |
          histogram_quantile(0.95,
            sum by (le) (rate(gongzhi_http_request_duration_seconds_bucket{method="GET"}[5m]))) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "查询的 P95 为 {{ $value | humanizeDuration }}"
          description: 看面板「最慢的接口」、数据库连接是否用满。

      - alert: 数据库连接用满
        expr: |
          max by (instance, db_name) (go_sql_in_use_connections) >= max by (instance, db_name) (go_sql_max_open_connections)
            and max by (instance, db_name) (rate(go_sql_wait_duration_seconds_total[5m])) > 0.5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} 等数据库连接"
          description: SQLite 只有一个写连接，短时用满是正常的；持续等待说明写得太多或有慢语句。

      - alert: 日志里有错误
        expr: sum by (instance) (increase(gongzhi_log_lines_total{level="error"}[15m])) > 10
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} 一刻钟里记了 {{ $value | printf "%.0f" }} 个错误'
          description: 看日志。
