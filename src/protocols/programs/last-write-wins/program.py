# Replicas keep the write with the highest timestamp. | 副本保留时间戳最大的那次写入。
processes: assume = 3
links: assume = "reliable"
crashes: assume = 0

wait_between: setting = False
pass_timestamp: setting = False
A, B, CLIENT = 0, 1, 2

text = None
timestamp = None
wrote = None
latest = None
received = set()

def on_start():
    if me == CLIENT:
        put(A, "draft")

def put(replica, value):
    if pass_timestamp and latest is not None:
        send(replica, "put_after", value, latest)
    else:
        send(replica, "put", value)

def on_put(sender, value):
    accept(value, now())

def on_put_after(sender, value, time):
    accept(value, max(now(), time + 1))

def accept(value, time):
    on_copy(me, value, time)
    send(B if me == A else A, "copy", value, time)
    send(CLIENT, "ok", value, time)

def on_copy(sender, value, time):
    received.add(value)
    if text is None or time > timestamp:
        text = value
        timestamp = time
    else:
        ignore("older timestamp | 时间戳较旧")

def on_ok(sender, value, time):
    wrote = value
    latest = time
    if value == "draft":
        if wait_between:
            set_timer("wait", 100)
        else:
            on_wait()

def on_wait():
    put(B, "final")

def never_reverted(processes):
    """The later write wins | 后写入的值胜出"""
    return any("final" in p.received and p.text != "final" for p in processes)

title: show = "Last write wins | 最后写入者胜"
name: show = ["Replica A | 副本 A", "Replica B | 副本 B", "Client | 客户端"][me]
band: show = text, timestamp, wrote
