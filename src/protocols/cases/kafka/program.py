# A restarted follower truncates its log to its high watermark. | 跟随者重启后，把日志截断到自己的高水位。
processes: assume = 4
links: assume = "fifo", "reliable"
crashes: assume = 2, "recover"
correct: assume = 0, 3

ask_leader: setting = False
skip_restarted: setting = False
PRODUCER, A, B, CONTROLLER = 0, 1, 2, 3
records: disk = []
watermark: disk = 0
leader: disk = A
has_started: disk = False
acknowledged = []

def on_start():
    if me == PRODUCER:
        send(A, "produce", "m1")
    if me == CONTROLLER:
        set_timer("failover", 1000)
    if me == B and has_started and leader != me:
        if skip_restarted:
            send(CONTROLLER, "restarted")
        records = records if ask_leader else records[:watermark]
        send(leader, "ask_log_end" if ask_leader else "fetch", len(records))
    has_started = True

def on_produce(sender, record):
    if leader == me:
        records.append(record)
        send(B, "records", records, watermark)

def on_records(sender, entries, mark):
    if sender == leader:
        is_new = len(entries) > len(records)
        records, watermark = entries, min(mark, len(entries))
        if is_new:
            send(leader, "fetch", len(records))

def on_fetch(sender, offset):
    if leader == me:
        for record in records[watermark:offset]:
            send(PRODUCER, "ack", record)
        watermark = max(watermark, offset)
        send(sender, "records", records, watermark)

def on_ask_log_end(sender, offset):
    on_fetch(sender, offset)

def on_ack(sender, record):
    acknowledged.append(record)

def on_restarted(sender):
    cancel_timer("failover")

def on_failover():
    send([A, B], "elect", B)

def on_elect(sender, broker):
    leader = broker

def never_loses_acknowledged(processes):
    """An acknowledged record is kept | 已确认的记录不会丢失"""
    b = processes[B]
    return b.leader == B and any(r not in b.records for r in processes[PRODUCER].acknowledged)

title: show = "Kafka's log truncation | Kafka 日志截断"
name: show = ["Producer | 生产者", "Broker A", "Broker B", "Controller | 控制器"][me]
leader: show = leader == me
band: show = records, watermark, acknowledged
chinese: show = {
    "produce": "写入", "records": "记录", "fetch": "拉取", "ask_log_end": "询问日志末尾",
    "ack": "确认", "restarted": "已重启", "elect": "选为领导者", "failover": "故障转移",
    "watermark": "高水位", "leader": "领导者", "has_started": "启动过", "acknowledged": "已确认",
    "record": "记录", "entries": "记录", "mark": "高水位", "offset": "偏移量",
}
