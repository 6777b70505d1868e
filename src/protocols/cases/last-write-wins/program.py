# Replicas keep the write with the highest timestamp. | 副本保留时间戳最大的那次写入。
processes: assume = 3
links: assume = "reliable"
crashes: assume = 0

pass_timestamp: setting = False
wait_between: setting = False
A, B, CLIENT = 0, 1, 2

clock_ahead = None   # in milliseconds | 单位为毫秒
text = None
timestamp = None
received = set()

async def on_start():
    if me == A:
        clock_ahead = 500
    if me == CLIENT:
        time = await call(A, "put", "draft")
        if wait_between:
            await sleep(100)
        if pass_timestamp:
            send(B, "put_after", "final", time)
        else:
            send(B, "put", "final")

def clock():
    return now() + (clock_ahead or 0)

def on_put(sender, value):
    return accept(value, clock())

def on_put_after(sender, value, time):
    accept(value, max(clock(), time + 1))

def accept(value, time):
    on_copy(me, value, time)
    send(B if me == A else A, "copy", value, time)
    return time

def on_copy(sender, value, time):
    received.add(value)
    if text is None or time > timestamp:
        text = value
        timestamp = time
    else:
        ignore("older timestamp | 时间戳较旧")

def never_reverted(processes):
    """The later write wins | 后写入的值胜出"""
    return any("final" in p.received and p.text != "final" for p in processes)

title: show = "Last write wins | 最后写入者胜"
name: show = ["Replica A | 副本 A", "Replica B | 副本 B", "Client | 客户端"][me]
band: show = clock_ahead, text, timestamp
chinese: show = {
    "put": "写入", "put_after": "带时间戳写入", "copy": "复制", "draft": "草稿", "final": "定稿",
    "clock_ahead": "时钟快了", "text": "内容", "timestamp": "时间戳", "received": "已收到",
    "value": "值", "time": "时间戳",
}
